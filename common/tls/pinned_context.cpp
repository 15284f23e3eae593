#include "common/tls/pinned_context.hpp"

#include <boost/asio/ssl/context.hpp>

namespace ballast::tls {

Context unverified_context() {
    using boost::asio::ssl::context;
    auto made = std::make_shared<context>(context::tls_client);
    SSL_CTX_set_min_proto_version(made->native_handle(), TLS1_2_VERSION);
    return made;
}

Result<Context> pinned_context(const std::string& trusted) {
    auto made = unverified_context();
    SSL_CTX_set_verify(made->native_handle(), SSL_VERIFY_PEER, nullptr);
    boost::system::error_code code;
    made->add_certificate_authority(boost::asio::buffer(trusted), code);
    if (code) {
        return fail(ErrorKind::invalid, "cannot use the server's CA: " + code.message());
    }
    return made;
}

}  // namespace ballast::tls
