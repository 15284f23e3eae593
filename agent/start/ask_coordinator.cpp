#include "agent/start/ask_coordinator.hpp"

#include <utility>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/ports.hpp"
#include "common/http/envelope.hpp"
#include "common/tls/context.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {

std::string coordinator_address(const NodeFolder& folders, const std::string& known) {
    const auto text = read_file(folders.nodes());
    const auto cluster = text ? parse_cluster_nodes(*text) : std::unexpected(text.error());
    return cluster ? cluster->coordinator : known;
}

boost::asio::awaitable<Result<Json::Value>> ask_coordinator(NodeFolder folders, std::string address,
                                                            http::ClientRequest question,
                                                            std::chrono::milliseconds limit) {
    CO_TRY(const auto context, tls::client_context(tls::files_of(folders)));
    CO_TRY(const auto response,
           co_await http::request({.address = std::move(address), .port = ports::kCoordinatorTls},
                                  context, std::move(question), limit));
    if (response.status != 200) {
        co_return std::unexpected(http::to_error(response));
    }
    co_return parse_json(response.body);
}

}  // namespace ballast::agent
