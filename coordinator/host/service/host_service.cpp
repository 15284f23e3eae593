#include "coordinator/host/service/host_service.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/document.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kAfterFailure{5};
constexpr std::chrono::seconds kSoftwareScan{10};
constexpr std::int64_t kShortestPullMs = 200;
constexpr std::int64_t kLongestPullMs = 30'000;
constexpr std::size_t kReportedProblem = 2000;

// A node whose directory is lost starts with the host's copy of the configuration, and cannot reach
// the others if `tls.replication` has changed since.
bool uses_other_ports(const std::string& stored, const std::string& current) {
    const auto before = document::read_accepted(stored, "");
    const auto now = document::read_accepted(current, "");
    const auto ports = [](const document::Security& security) {
        return std::tie(security.replication_tls, security.replication_moves,
                        security.controller_port);
    };
    return before && now && ports(before->security) != ports(now->security);
}

// Tool output can be long and need not be UTF-8.
std::string for_report(std::string text) {
    text.resize(std::min(text.size(), kReportedProblem));
    std::ranges::replace_if(text, [](unsigned char c) { return c < ' ' || c > '~'; }, ' ');
    return text;
}

// The request has no client certificate, because the handshake would fail with an expired one.
Result<std::string> fetch_renewed(const ClusterFolder& folder, const std::string& host) {
    const HostServiceFiles files(folder.root);
    TRY(const auto url, read_file(files.url()));
    TRY(const auto endpoint, parse_coordinator_url(std::string(trim(url))));
    TRY(auto context, tls::client_context({.ca = files.trusted(), .certificate = {}, .key = {}}));
    TRY(const auto answer,
        ask_over_tls(endpoint, std::move(context), "/v1/certificates/renewed/" + host, {}));
    return JsonView(answer).string("certificate");
}

}  // namespace

AskAsHost ask_as_host(const ClusterFolder& folder) {
    return [folder](const std::string& path, Json::Value body) -> Result<Json::Value> {
        const HostServiceFiles files(folder.root);
        TRY(const auto record, read_machine_record(folder.root));
        TRY(const auto url, read_file(files.url()));
        TRY(const auto endpoint, parse_coordinator_url(std::string(trim(url))));
        TRY(auto context, tls::client_context({.ca = files.trusted(),
                                               .certificate = files.credentials(),
                                               .key = files.credentials()}));
        body["host"] = record.machine;
        auto answer = ask_over_tls(endpoint, std::move(context), path, body);
        if (!answer && answer.error().code == "TLS_FAILED") {
            answer.error().message += fmt::format(
                "; if this lasts, the host was away during a CA rotation: run `ballast join-token "
                "create --replace {}` on a workstation, and the "
                "command that it prints on this host",
                record.machine);
        }
        return answer;
    };
}

HostService::HostService(ClusterFolder folder, HostNodeControl& nodes, AskAsHost ask, Log log)
    : folder_(std::move(folder)), nodes_(nodes), ask_(std::move(ask)), log_(std::move(log)) {
    record_ = read_machine_record(folder_.root).value_or(MachineRecord{});
    if (const auto root =
            parse_json(read_file(HostServiceFiles(folder_.root).done()).value_or(""))) {
        done_ = requests_in(*root, "done").value_or(RequestsByNode{});
    }
    for (const auto& node : record_.nodes) {
        if (const auto finished = finish_renewal(folder_, node); !finished) {
            log_(fmt::format("{}: {}", node, finished.error().message));
        }
    }
}

void HostService::start_installed() {
    const auto start = [&](const std::string& name, const MachineRecord& part) {
        if (const auto started = nodes_.start(part); !started) {
            log_(fmt::format("cannot start {}: {}", name, started.error().message));
        }
    };
    for (const auto& node : record_.nodes) {
        const auto done = done_.find(node);
        const bool should_run =
            done == done_.end() || done->second.state.empty() || done->second.state == kWantRunning;
        if (should_run && is_present(folder_.node(node).identity())) {
            start(node, {.cluster = record_.cluster, .nodes = {node}});
        }
    }
    // The nodes start in any case, because clients need them.
    if (const auto current = check_not_downgraded(folder_, "update"); !current) {
        log_((record_.coordinator ? "the coordinator is not started: " : "warning: ") +
             current.error().message);
    } else if (record_.coordinator) {
        start("the coordinator", {.cluster = record_.cluster, .coordinator = true});
    }
}

Result<HostService::Assignment> HostService::parse_assignment(const Json::Value& json) {
    const JsonView view(json, "/assignment");
    Assignment read;
    TRY(read.trust.trusted, view.string("trusted_cas"));
    TRY(read.trust.signing, view.string("signing_ca"));
    if (view.has("replication_password")) {
        TRY(read.trust.replication_password, view.string("replication_password"));
    }
    TRY(read.requests, requests_in(json, "requests"));
    TRY(read.members, view.string_or("members", ""));
    TRY(read.configuration, view.string_or("configuration", ""));
    TRY(read.members_changed, view.boolean_or("members_changed", false));
    TRY(const auto nodes, view.objects("nodes"));
    for (const auto& node : nodes) {
        TRY(const auto name, node.string("name"));
        if (!is_host_name(name)) {
            return fail(ErrorKind::invalid, "the assignment has an invalid node name");
        }
        TRY(read.nodes[name], node.strings("certificate_names"));
    }
    return read;
}

// A coordinator on a new host calls the agents, which store its placement.
Result<void> HostService::follow_coordinator() {
    const auto placement = newest_placement(folder_);
    const HostServiceFiles files(folder_.root);
    if (placement.number <= load_placement(files.root).number) {
        return {};
    }
    if (record_.coordinator &&
        read_members(folder_).value_or(ClusterNodes{}).coordinator != placement.address) {
        record_.coordinator = false;
        TRY_VOID(write_file_durably(folder_.root / file_name::kMachine, to_json_text(record_),
                                    kPrivateFile));
    }
    TRY_VOID(store_placement(folder_.root, placement));
    TRY_VOID(point_to_coordinator(folder_, placement.address));
    TRY_VOID(write_file_durably(files.url(), coordinator_url(placement.address), kPrivateFile));
    log_("the coordinator has moved to " + placement.address);
    return store_placement(files.root, placement);
}

Result<std::chrono::milliseconds> HostService::pull() {
    update_ = {};  // Only the coordinator knows whether the request has expired.
    const auto now = SystemClock().steady();
    if (now >= next_scan_) {
        report_software(recorded_homes(folder_.root), report_);
        next_scan_ = now + kSoftwareScan;
    }
    TRY(record_, read_machine_record(folder_.root));
    TRY_VOID(follow_coordinator());
    const auto revived = revive_host_key(
        folder_, [this] { return fetch_renewed(folder_, record_.machine); }, SystemClock().wall());
    if (!revived) {
        return fail(
            revived.error().kind,
            fmt::format(
                "this host's certificate has expired, and it cannot get a new one ({}); if this "
                "lasts while the coordinator runs, run `ballast join-token create --replace {}` on "
                "a workstation, and the command that it prints on this host",
                revived.error().message, record_.machine));
    }
    if (*revived) {
        log_("this host's certificate had expired, and was replaced");
        next_review_ = now;
    }
    std::set<std::string> known(record_.nodes.begin(), record_.nodes.end());
    for (const auto& entry : assignment_.requests) {
        known.insert(entry.first);
    }
    for (const auto& entry : done_) {
        known.insert(entry.first);
    }
    report_.running.clear();
    for (const auto& node : known) {
        // A process that was started a moment ago may not hold its lock yet.
        if (std::ranges::count(just_started_, node) != 0 || nodes_.is_running(node)) {
            report_.running.push_back(node);
        }
    }
    just_started_.clear();
    report_.ballast = programs_.look();
    report_.done = done_;
    for (const auto& [node, id] : failed_starts_) {
        report_.done[node].state_id = id;
    }
    const auto body = json_object({{"version", version_}, {"report", to_json_value(report_)}});
    TRY(const auto answer, ask_("/v1/host/assignment", body));
    const JsonView view(answer);
    TRY(update_.version, view.string_or("update_to", ""));
    TRY(update_.allows_downgrade, view.boolean_or("allow_downgrade", false));
    TRY(update_.coordinator_sha256, view.string_or("coordinator_sha256", ""));
    TRY(update_.id, view.string_or("update_id", ""));
    if (view.has("assignment")) {
        TRY_VOID(view.object("assignment"));
        TRY(assignment_, parse_assignment(answer["assignment"]));
        TRY(version_, view.string("version"));
        has_work_ = true;
    }
    has_work_ |= now >= next_review_;
    TRY(const auto interval, view.integer("interval_ms"));
    return std::chrono::milliseconds(std::clamp(interval, kShortestPullMs, kLongestPullMs));
}

// Until the coordinator changes the members, a bundle on this host can be newer than its list. The
// list is then taken only to start a node.
Result<void> HostService::store_members() {
    const bool starts_node = std::ranges::any_of(assignment_.requests, [&](const auto& entry) {
        return entry.second.state == kWantRunning &&
               entry.second.state_id != done_[entry.first].state_id;
    });
    if (assignment_.members.empty()) {
        return {};
    }
    if (!assignment_.members_changed && !starts_node) {
        const auto stored = read_file(folder_.document()).value_or("");
        if (!record_.coordinator && uses_other_ports(stored, assignment_.configuration)) {
            TRY_VOID(
                update_file_durably(folder_.document(), assignment_.configuration, kPrivateFile));
        }
        return {};
    }
    // On the coordinator's host, these files are the originals.
    if (!record_.coordinator) {
        TRY_VOID(update_file_durably(folder_.document(), assignment_.configuration, kPrivateFile));
        TRY_VOID(update_file_durably(folder_.root / file_name::kNodes, assignment_.members,
                                     kPrivateFile));
        if (assignment_.members_changed) {
            TRY_VOID(update_file_durably(folder_.root / kMembersChanged, "", kPrivateFile));
        }
    }
    TRY(const auto members, parse_cluster_nodes(assignment_.members));
    record_.nodes = to_vector_if(
        members.nodes, [&](const auto& node) { return assignment_.nodes.contains(node.name); },
        &ClusterNode::name);
    TRY_VOID(update_file_durably(folder_.root / file_name::kMachine, to_json_text(record_),
                                 kPrivateFile));
    return {};
}

Result<bool> HostService::reach_state(const std::string& node, const NodeRequests& wanted) {
    const bool is_member = assignment_.nodes.contains(node);
    if (wanted.state == kWantStopped) {
        return nodes_.stop(record_.cluster, node);
    }
    if (wanted.state == kWantRemoved && !is_member) {
        return nodes_.remove(record_.cluster, node, wanted.purge);
    }
    if (wanted.state != kWantRunning || !is_member) {
        return fail(ErrorKind::invalid,
                    fmt::format("the request for the state '{}' cannot be carried out; check that "
                                "this host has the coordinator's version of Ballast",
                                wanted.state));
    }
    if (auto started = nodes_.start({.cluster = record_.cluster, .nodes = {node}}); !started) {
        failed_starts_[node] = wanted.state_id;
        return std::unexpected(started.error());
    }
    just_started_.push_back(node);
    return true;
}

Result<void> HostService::work_on(const std::string& node) {
    const auto found = assignment_.requests.find(node);
    const auto wanted = found == assignment_.requests.end() ? NodeRequests{} : found->second;
    auto& done = done_[node];
    if (const auto names = assignment_.nodes.find(node); names != assignment_.nodes.end()) {
        const bool renew = !wanted.renewal_id.empty() && wanted.renewal_id != done.renewal_id;
        TRY(const bool is_new,
            keep_node_key(folder_, node, names->second, renew, assignment_.trust, ask_));
        if (is_new) {
            log_(node + " has a new key and certificate");
        }
        done.renewal_id = wanted.renewal_id;
    }
    if (!wanted.loss_id.empty() && wanted.loss_id != done.loss_id) {
        TRY_VOID(write_file_durably(folder_.node(node).accepted_loss(), ""));
        log_(node + " may start although it has lost records");
        done.loss_id = wanted.loss_id;
    }
    if (wanted.state_id.empty() || wanted.state_id == done.state_id) {
        return {};
    }
    TRY(const bool is_reached, reach_state(node, wanted));
    if (is_reached) {
        log_(fmt::format("{} is {}", node, wanted.state));
        done.state = wanted.state;
        done.state_id = wanted.state_id;
    }
    has_work_ |= !is_reached;
    return {};
}

Result<void> HostService::save_done() {
    const auto text = to_json(json_object({{"done", to_json_value(done_)}}), true) + "\n";
    TRY_VOID(update_file_durably(HostServiceFiles(folder_.root).done(), text, kPrivateFile));
    return {};
}

// A failure of one node does not hold up the others.
Result<void> HostService::work() {
    failed_starts_.clear();
    TRY_VOID(keep_host_key(folder_, assignment_.trust, ask_));
    TRY_VOID(store_members());
    auto names = to_set(assignment_.nodes, [](const auto& entry) { return entry.first; });
    for (const auto& entry : assignment_.requests) {
        names.insert(entry.first);
    }
    std::erase_if(done_, [&](const auto& entry) { return !names.contains(entry.first); });
    std::vector<std::string> problems;
    for (const auto& node : names) {
        if (const auto worked = work_on(node); !worked) {
            problems.push_back(fmt::format("{}: {}", node, worked.error().message));
        }
        TRY_VOID(save_done());
    }
    return problems.empty() ? Result<void>() : fail(ErrorKind::refused, join(problems, "; "));
}

void HostService::log_problem(const std::string& problem) {
    if (problem != logged_) {
        log_(problem.empty() ? "the problem is resolved" : problem);
        logged_ = problem;
    }
}

void HostService::follow_update(const JoinOutcome& site) {
    if (const auto followed = programs_.follow(update_, site); !followed) {
        log_(fmt::format("cannot restart with Ballast {}: {}", update_.version,
                         followed.error().message));
    }
}

std::chrono::milliseconds HostService::step() {
    const auto pause = pull();
    if (!pause) {
        log_problem("cannot get the assignment, so the nodes stay as they are: " +
                    pause.error().message);
        return kAfterFailure;
    }
    if (std::exchange(has_work_, false)) {
        const auto worked = work();
        has_work_ |= !worked;
        next_review_ = SystemClock().steady() + certificate_review_period(folder_);
        report_.problem = worked ? "" : for_report(worked.error().message);
    }
    log_problem(report_.problem);
    return report_.problem.empty() ? *pause
                                   : std::max<std::chrono::milliseconds>(*pause, kAfterFailure);
}

}  // namespace ballast
