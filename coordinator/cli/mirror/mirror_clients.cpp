#include "coordinator/cli/mirror/mirror_clients.hpp"

#include <fmt/format.h>

#include "common/base/core_dumps.hpp"
#include "common/base/text.hpp"
#include "common/net/address.hpp"

namespace ballast::cli {

Result<std::shared_ptr<coordinator::DirectCluster>> open_java_client(
    coordinator::DirectCluster::Options options) {
    forbid_core_dumps();
    std::error_code error;
    options.directory = std::filesystem::current_path(error);
    TRY(auto cluster, coordinator::DirectCluster::open(options));
    if (!cluster->connector().properties().is_java_style()) {
        return fail(ErrorKind::invalid,
                    fmt::format("{} has keys of librdkafka, but MirrorMaker reads only those of "
                                "the Java client, such as sasl.jaas.config and "
                                "ssl.truststore.location",
                                options.properties.string()));
    }
    return cluster;
}

Result<std::shared_ptr<coordinator::DirectCluster>> open_mirror_source(
    const Reader& read, const mirror::Definition& definition) {
    return open_java_client({.bootstrap = definition.bootstrap,
                             .properties = read.text("command-config").value_or(""),
                             .directory = {},
                             .cluster_id = definition.cluster_id});
}

std::string bootstrap_text(const coordinator::DirectCluster& cluster) {
    std::vector<std::string> servers;
    for (const auto& server : cluster.servers()) {
        servers.push_back(with_port(server.address, server.port));
    }
    return join(servers, ",");
}

}  // namespace ballast::cli
