#include "coordinator/state/replication_choice.hpp"

#include <algorithm>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast {
namespace {

constexpr mode_t kPrivate = 0600;
constexpr const char* kTemporary = ".replication.password.tmp";
constexpr const char* kReadAgain = "# made anew when the broker starts\n";

std::filesystem::path server_properties(const NodeFolder& node) {
    return node.config() / file_name::kServerProperties;
}

// A broker that has started keeps to what it then had.
bool keeps_to_plaintext(const NodeFolder& node) {
    const auto last = read_file(server_properties(node)).value_or("");
    return last.contains("REPLICATION:PLAINTEXT") || last.contains("REPLICATION2:PLAINTEXT");
}

Result<std::vector<NodeFolder>> brokers_of(const ClusterFolder& folder) {
    TRY(const auto nodes, read_nodes(folder));
    return to_vector_if(
        nodes, [](const auto& node) { return node.role == Role::kafka; },
        [&](const auto& node) { return folder.node(node.name); });
}

// One file is the choice, empty as long as it is plaintext, and each node has a link to it: so they
// change together.
Result<void> link_to(const std::filesystem::path& choice, const NodeFolder& node,
                     FileCalls& calls) {
    const auto link = replication_password(node);
    std::error_code error;
    if (std::filesystem::read_symlink(link, error) == choice) {
        return {};
    }
    const auto made = node.pki() / kTemporary;
    std::filesystem::remove(made, error);
    std::filesystem::create_symlink(choice, made, error);
    if (error) {
        return std::unexpected(system_error("cannot create " + made.string(), error.value()));
    }
    return rename_durably(made, link, calls);
}

}  // namespace

Result<void> choose_replication(const ClusterFolder& folder, bool lost_jvm, FileCalls& calls) {
    TRY(const auto brokers, brokers_of(folder));
    const auto choice = folder.pki() / kReplicationPassword;
    const auto password = read_file(choice);
    const bool chosen = password && !password->empty();
    if (!password) {
        TRY_VOID(make_folders(folder.pki(), 0700));
        TRY_VOID(write_file_durably(choice, "", kPrivate, calls));
    }
    TRY(const auto nodes, read_nodes(folder));
    for (const auto& node : nodes) {
        TRY_VOID(link_to(choice, folder.node(node.name), calls));
    }
    if (lost_jvm || (chosen && std::ranges::none_of(brokers, keeps_to_plaintext))) {
        return {};
    }
    // systemd may start one at any moment.
    std::vector<FileLock> nobody_starts;
    for (const auto& broker : brokers) {
        auto lock = FileLock::take(broker.init_lock());
        if (!lock) {
            return lock.error().kind == ErrorKind::refused
                       ? Result<void>{}
                       : std::unexpected(std::move(lock).error());
        }
        nobody_starts.push_back(*std::move(lock));
    }
    // Killed from here on, no broker logs in until the next `up`: some may wait for it.
    if (chosen) {
        TRY_VOID(write_file_durably(choice, "", kPrivate, calls));
    }
    for (const auto& broker : brokers) {
        if (is_present(server_properties(broker))) {
            TRY_VOID(write_file_durably(server_properties(broker), kReadAgain, kPrivate, calls));
        }
    }
    return write_file_durably(choice, random_hex(32) + "\n", kPrivate, calls);
}

std::string authorizer_warning(const ClusterFolder& folder, const document::Document& document) {
    const auto entry = document.kafka.config.find("authorizer.class.name");
    const auto authorizer = entry == document.kafka.config.end() ? "" : trim(entry->second);
    if (authorizer == "org.apache.kafka.metadata.authorizer.StandardAuthorizer") {
        return "StandardAuthorizer requires KRaft metadata, so a broker in ZooKeeper mode would "
               "never open its listeners: set authorizer.class.name: "
               "kafka.security.authorizer.AclAuthorizer";
    }
    const auto brokers = brokers_of(folder);
    const bool matters = (!authorizer.empty() || document.authorization.is_on) && brokers &&
                         std::ranges::any_of(*brokers, keeps_to_plaintext);
    return matters ? "with an authorizer, this cluster's brokers may deny each other's requests "
                     "because they all connect as User:ANONYMOUS: run `ballast down` and then "
                     "`ballast up` to enable inter-broker authentication"
                   : "";
}

}  // namespace ballast
