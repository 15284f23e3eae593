#include "common/net/transport_error.hpp"

#include <fmt/format.h>

#include <boost/asio/error.hpp>

namespace ballast {

namespace net = boost::asio;

Error transport_error(const boost::system::error_code& code, const std::string& where) {
    if (code == net::error::connection_refused) {
        return {ErrorKind::unreachable, fmt::format("nothing is listening on {}", where),
                "CONNECTION_REFUSED"};
    }
    if (code == net::error::eof || code == net::error::connection_reset ||
        code == net::error::broken_pipe) {
        return {ErrorKind::unreachable, fmt::format("{} closed the connection", where),
                "CONNECTION_CLOSED"};
    }
    return {ErrorKind::unreachable, fmt::format("{}: {}", where, code.message()), "UNREACHABLE"};
}

}  // namespace ballast
