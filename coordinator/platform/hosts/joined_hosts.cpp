#include "coordinator/platform/hosts/joined_hosts.hpp"

#include <fcntl.h>
#include <json/value.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>

#include "common/agent_api/members.hpp"
#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/net/address.hpp"
#include "coordinator/model/recent_time.hpp"
#include "coordinator/platform/hosts/hosts_file.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kSilentAfter{60};
constexpr std::size_t kMostReportEntries = 64;
constexpr std::size_t kLongestProblem = 4096;
constexpr std::int64_t kHighestJava = 1000;

std::filesystem::path record_file(const ClusterFolder& folder, const std::string& name) {
    return folder.root / "hosts" / (name + ".json");
}

// The time at which this file was last modified is the time of the last contact.
std::filesystem::path report_file(const ClusterFolder& folder, const std::string& name) {
    return folder.coordinator().run() / "hosts" / (name + ".json");
}

auto by_node(RequestsByNode& requests) {
    const auto entry_members = [](auto& json, std::string& node, NodeRequests& one) {
        json.required("node", node);
        // It becomes part of paths and unit names.
        json.check(is_host_name(node), "node", "a request has an invalid node name");
        json("state", one.state);
        json("state_id", one.state_id);
        json("purge", one.purge);
        json("loss_id", one.loss_id);
        json("renewal_id", one.renewal_id);
        json.if_any("new_names", one.new_names);
    };
    return agent_api::Entries{requests, entry_members};
}

// It has the lines "HOST DIGEST", and goes wherever the password does.
constexpr const char* kRemovedHosts = "removed-hosts.txt";

std::set<std::string> password_digests(const ClusterFolder& folder) {
    const auto all = parse_replication_passwords(find_replication_password(folder).value_or(""));
    std::set passwords{all.current, all.next, all.previous};
    passwords.erase("");
    return to_set(passwords, [](const std::string& one) { return sha256_hex(one); });
}

}  // namespace

void members(auto& json, HostPrograms& programs) {
    json("running", programs.running);
    json("installed", programs.installed);
    json("agent", programs.agent);
    json("agent_sha256", programs.agent_sha256);
    json("service_outdated", programs.is_service_outdated);
    json("coordinator_sha256", programs.coordinator_sha256);
}

// Unknown members are ignored, because a host can be upgraded before the coordinator.
void members(auto& json, HostReport& report) {
    json("kafka_versions", report.kafka_versions);
    json("java_version", report.java_version);
    json("done", by_node(report.done));
    json("running", report.running);
    json("problem", report.problem);
    json("ballast", report.ballast);
}

void members(auto& json, JoinedHost& host) {
    json.required("address", host.address);
    json.required("rack", host.rack);
    json.required("subject", host.subject);
    json.required("issuer", host.issuer);
    json("requests", by_node(host.requests));
    json.if_any("certificate", host.certificate);
    json.if_any("unused", host.is_unused);
}

Json::Value to_json_value(RequestsByNode requests) {
    return agent_api::to_object(by_node(requests));
}

Result<RequestsByNode> requests_in(const Json::Value& object, const char* key) {
    RequestsByNode requests;
    TRY_VOID(agent_api::MemberReader::read(object, "",
                                           [&](auto& json) { json(key, by_node(requests)); }));
    return requests;
}

Json::Value to_json_value(const HostReport& report) {
    return agent_api::to_object(report);
}

Result<HostReport> parse_host_report(const Json::Value& json) {
    TRY(auto report, agent_api::from_object<HostReport>(json, "/report"));
    if (report.java_version < 0 || report.java_version > kHighestJava ||
        report.problem.size() > kLongestProblem ||
        std::max({report.kafka_versions.size(), report.done.size(), report.running.size()}) >
            kMostReportEntries) {
        return fail(ErrorKind::invalid, "the host's report has a value that is out of range");
    }
    return report;
}

Result<JoinedHost> parse_joined_host(const std::string& name, const std::string& text) {
    TRY(auto host, agent_api::read_message<JoinedHost>(text));
    host.name = name;
    return host;
}

std::string to_json(const JoinedHost& host) {
    return to_json(agent_api::to_object(host), true) + "\n";
}

bool JoinedHost::has_done(const std::string& node) const {
    const auto wanted = requests.find(node);
    const auto done = report.done.find(node);
    return wanted == requests.end() || wanted->second.state_id.empty() ||
           (done != report.done.end() && done->second.state_id == wanted->second.state_id);
}

bool JoinedHost::is_responding(WallTime now) const {
    return last_contact && coordinator::is_recent(*last_contact, now, kSilentAfter);
}

Result<FileLock> lock_hosts(const ClusterFolder& folder) {
    TRY_VOID(make_folders(folder.coordinator().run(), kPrivateFolder));
    return FileLock::wait(folder.coordinator().run() / "hosts.lock");
}

Result<JoinedHost> read_host(const ClusterFolder& folder, const std::string& name) {
    const auto file = record_file(folder, name);
    if (!is_host_name(name) || !is_present(file)) {
        return fail(ErrorKind::not_found,
                    "no host named " + name + " has joined; `ballast hosts` lists the hosts");
    }
    TRY(const auto text, read_file(file));
    return in_context(parse_joined_host(name, text), file.string());
}

void add_report(const ClusterFolder& folder, JoinedHost& host) {
    const auto file = report_file(folder, host.name);
    const auto root = parse_json(read_file(file).value_or(""));
    struct stat status{};
    if (!root || ::stat(file.c_str(), &status) != 0) {
        return;
    }
    if (auto report = parse_host_report(*root)) {
        host.report = *std::move(report);
        host.last_contact = std::chrono::system_clock::from_time_t(status.st_mtime);
    }
}

Result<std::vector<JoinedHost>> read_joined_hosts(const ClusterFolder& folder) {
    std::vector<JoinedHost> hosts;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder.root / "hosts", error)) {
        if (entry.path().extension() != ".json") {
            continue;
        }
        auto host = read_host(folder, entry.path().stem().string());
        if (host) {
            add_report(folder, *host);
            hosts.push_back(*std::move(host));
        } else if (host.error().kind != ErrorKind::not_found) {
            return std::unexpected(host.error());
        }
    }
    if (error && error != std::errc::no_such_file_or_directory) {
        return std::unexpected(system_error("cannot list the joined hosts", error.value()));
    }
    std::ranges::sort(hosts, {}, &JoinedHost::name);
    return hosts;
}

Result<void> save_host(const ClusterFolder& folder, const JoinedHost& host) {
    return store_private_file(record_file(folder, host.name), to_json(host));
}

Result<void> forget_host(const ClusterFolder& folder, const std::string& name) {
    // Unlike a plain removal, the rename is durable.
    const auto file = record_file(folder, name);
    const auto aside = file.parent_path() / ".removed.tmp";
    TRY_VOID(rename_durably(file, aside));
    std::error_code ignored;
    std::filesystem::remove(aside, ignored);
    std::filesystem::remove(report_file(folder, name), ignored);
    return {};
}

Result<void> note_password_holder(const ClusterFolder& folder, const std::string& host) {
    auto stored = read_file(folder.pki() / kRemovedHosts);
    if (!stored && stored.error().kind != ErrorKind::not_found) {
        return std::unexpected(stored.error());
    }
    auto text = stored.value_or("");
    for (const auto& digest : password_digests(folder)) {
        text.append(host).append(" ").append(digest).append("\n");
    }
    TRY_VOID(make_folders(folder.pki(), kPrivateFolder));
    return write_file_durably(folder.pki() / kRemovedHosts, text, kPrivateFile);
}

std::vector<std::string> read_password_holders(const ClusterFolder& folder) {
    const auto text = read_file(folder.pki() / kRemovedHosts).value_or("");
    std::set<std::string> hosts;
    for (const auto line : split(text, '\n')) {
        hosts.emplace(line.substr(0, line.find(' ')));
    }
    hosts.erase("");
    return {hosts.begin(), hosts.end()};
}

Result<void> forget_replaced_passwords(const ClusterFolder& folder) {
    const auto digests = password_digests(folder);
    if (digests.empty() || read_password_holders(folder).empty()) {
        return {};
    }
    TRY(const auto lock, lock_hosts(folder));
    TRY(const auto text, read_file(folder.pki() / kRemovedHosts));
    std::string kept;
    for (const auto line : split(text, '\n')) {
        if (digests.contains(std::string(line.substr(line.find(' ') + 1)))) {
            kept += std::string(line) + "\n";
        }
    }
    return write_file_durably(folder.pki() / kRemovedHosts, kept, kPrivateFile);
}

Result<void> save_report(const ClusterFolder& folder, const std::string& name,
                         const HostReport& report) {
    const auto file = report_file(folder, name);
    TRY_VOID(store_private_file(file, to_json(to_json_value(report))));
    if (::utimensat(AT_FDCWD, file.c_str(), nullptr, 0) != 0) {
        return std::unexpected(system_error("cannot update " + file.string(), errno));
    }
    return {};
}

Result<ClusterNodes> read_members(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.root / file_name::kNodes));
    return parse_cluster_nodes(text);
}

std::vector<std::string> members_at(const ClusterNodes& members, const std::string& address) {
    return to_vector_if(
        members.nodes, [&](const auto& node) { return node.address == address; },
        &ClusterNode::name);
}

bool has_same_placement(const ClusterNodes& one, const ClusterNodes& other) {
    return one.nodes.size() == other.nodes.size() &&
           std::ranges::all_of(one.nodes, [&](const ClusterNode& node) {
               const auto* const same = other.named(node.name);
               return same != nullptr && same->address == node.address;
           });
}

Result<std::string> find_replication_password(const ClusterFolder& folder) {
    if (auto imported = read_file(folder.pki() / kReplicationPassword)) {
        return imported;
    }
    std::error_code error;
    for (const auto& keys : std::filesystem::directory_iterator(folder.root / "keys", error)) {
        if (auto installed = read_file(keys.path() / kReplicationPassword)) {
            return installed;
        }
    }
    return fail(ErrorKind::refused,
                "the coordinator does not have the replication password that new nodes need; run "
                "`ballast secrets import` where you created the host bundles");
}

std::string new_request_id() {
    constexpr std::size_t kIdBytes = 8;
    return random_hex(kIdBytes);
}

std::string new_host_subject() {
    constexpr std::size_t kSubjectBytes = 16;
    return "host-" + random_hex(kSubjectBytes);
}

std::string coordinator_url(const std::string& address) {
    return "https://" + with_port(address, ports::kCoordinatorTls);
}

Result<void> point_to_coordinator(const ClusterFolder& folder, const std::string& address) {
    std::error_code absent;
    std::vector<std::filesystem::path> directories(
        std::filesystem::directory_iterator(folder.nodes(), absent), {});
    directories.push_back(folder.root);
    for (const auto& directory : directories) {
        if (auto members = read_members({directory})) {
            members->coordinator = address;
            TRY_VOID(update_file_durably(directory / file_name::kNodes, to_json(*members),
                                         kPrivateFile));
        }
    }
    return {};
}

CoordinatorPlacement newest_placement(const ClusterFolder& folder) {
    auto newest = load_placement(folder.root);
    std::error_code absent;
    for (const auto& node : std::filesystem::directory_iterator(folder.nodes(), absent)) {
        newest = std::ranges::max(newest, load_placement(NodeFolder{node.path()}.state()), {},
                                  &CoordinatorPlacement::number);
    }
    return newest;
}

}  // namespace ballast
