#include "agent/archive/scratch_node.hpp"

#include <fmt/format.h>
#include <stdlib.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <string_view>

#include "agent/node/accepted_document.hpp"
#include "agent/node/preparation.hpp"
#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {

namespace {

constexpr std::string_view kPrefix = ".making-";

// What was broken off leaves its folder; none is in use for as long as that.
void remove_leftovers(const std::filesystem::path& parent) {
    std::error_code ignored;
    const auto old = std::filesystem::file_time_type::clock::now() - std::chrono::hours{1};
    for (const auto& entry : std::filesystem::directory_iterator(parent, ignored)) {
        if (entry.path().filename().string().starts_with(kPrefix) &&
            entry.last_write_time(ignored) < old) {
            std::filesystem::remove_all(entry.path(), ignored);
        }
    }
}

}  // namespace

Result<ScratchFolder> ScratchFolder::make(const std::filesystem::path& parent) {
    remove_leftovers(parent);
    auto pattern = (parent / fmt::format("{}XXXXXX", kPrefix)).string();
    if (::mkdtemp(pattern.data()) == nullptr) {
        return std::unexpected(system_error("cannot create " + pattern, errno));
    }
    return ScratchFolder(pattern);
}

ScratchFolder::~ScratchFolder() {
    if (!path_.empty()) {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }
}

NodeIdentity scratch_identity(const ArchiveOrder& order, Role role) {
    NodeIdentity out;
    out.cluster = "archive";
    out.role = role;
    out.id = kRoles[role].first_id;
    out.name = fmt::format("{}-{}", to_string(role), out.id);
    out.address = order.address;
    out.kafka_home = order.kafka_home;
    out.java_home = order.java_home;
    if (document::knows_zookeeper(order.kafka_version)) {
        out.zookeepers = {{1, order.address}};
    } else {
        out.quorum = {.cluster_id = "ballast-archive",
                      .controllers = {{out.id, order.address}},
                      .brokers = {{out.id, order.address}}};
    }
    out.birth = true;
    return out;
}

Result<std::unique_ptr<ShortProcess>> start_scratch_node(
    boost::asio::any_io_executor executor, const ArchiveOrder& order, Role role,
    const ScratchPlace& place, const std::vector<std::string>& more_options) {
    PreparationInputs inputs{.folders = {place.folder / std::string(to_string(role))},
                             .identity = scratch_identity(order, role),
                             .environment = order.environment,
                             .more_options = more_options,
                             .use_archive = false};
    inputs.identity.secrets_dir = place.secrets;
    inputs.environment.erase("JMX_PORT");  // the two JVMs share an address
    auto document = document::new_document(order.kafka_version);
    document.name = "archive";
    document.kafka.replicas = 1;
    document.zookeeper.replicas = std::min(document.zookeeper.replicas, 1);
    TRY_VOID(make_folders(inputs.folders.state(), 0700));
    if (inputs.identity.quorum.is_used()) {  // controllers always log in
        TRY_VOID(make_folders(inputs.folders.pki(), 0700));
        TRY_VOID(write_file_durably(replication_password(inputs.folders), random_hex(32), 0600));
    }
    TRY_VOID(write_file_durably(inputs.folders.accepted(), document::to_yaml(document), 0600));
    auto prepared = prepare_start(inputs);
    if (!prepared) {
        return std::unexpected(prepared.error());
    }
    return ShortProcess::start(std::move(executor), prepared->argv, prepared->environment,
                               inputs.folders.log() / "jvm.out");
}

}  // namespace ballast::agent
