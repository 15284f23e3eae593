#include "coordinator/plan/health/client_errors.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "common/agent_api/symptoms.hpp"
#include "common/base/collect.hpp"
#include "common/base/first_few.hpp"
#include "common/base/plural.hpp"
#include "common/base/shell_word.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::ClientError;
using agent_api::ErrorClass;
using namespace std::chrono_literals;

constexpr std::size_t kMostClientFindings = 20;  // of errors, and again of throttled clients

constexpr std::string_view kDenied = "_AUTHORIZATION_FAILED";

// The brokers count a transient error for Ballast's own requests and for followers too, so it must
// be frequent as well.
bool lasts(const ClientError& error, ErrorClass kind, bool is_calm) {
    if (kind == ErrorClass::transient) {
        return is_calm && error.lasted >= 3min && error.quiet <= 30s &&
               error.streak_count >= error.lasted / 2s &&
               error.streak_readings >= error.lasted / 10s;
    }
    if (kind == ErrorClass::sporadic) {
        return is_calm && error.lasted >= 3min && error.quiet <= 1min &&
               error.streak_readings >= error.lasted / 30s;
    }
    // It has ended after three of its usual gaps.
    return kind != ErrorClass::routine && error.streak_readings >= 3 && error.lasted >= 20s &&
           error.quiet <= std::clamp<std::chrono::seconds>(
                              3 * error.lasted / (error.streak_readings - 1), 30s, 2min);
}

bool is_without_restarts(const ClusterView& view) {
    return std::ranges::all_of(nodes_of(view, Role::kafka), [&](const NodeView* node) {
        return node->intent == "stopped" ||
               (node->ready && view.now - node->serves_from.value_or(SteadyTime{}) >= 2min);
    });
}

std::string some_of(const std::set<std::string>& names) {
    constexpr std::size_t kShown = 5;
    return first_few(names, kShown);
}

std::vector<std::string> first_named(const std::set<std::string>& names) {
    return {names.begin(),
            std::next(names.begin(), std::min<std::ptrdiff_t>(std::ssize(names), kMostNamed))};
}

// One error on all brokers, or the failed logins of one listener.
struct LastingError {
    std::set<std::string> nodes, requests, topics, groups;
    std::map<std::string, std::string> details;  // with what else is known of each
    std::int64_t count = 0;
    WallTime since = WallTime::max();

    void add(const NodeView& node, const ClientError& error, const agent_api::ClientErrors& all) {
        nodes.insert(node.name);
        requests.insert(error.request);
        count += error.streak_count;
        since = std::min(since, error.since);
        for (const auto& other : all.errors) {
            if (counts_error(other, error) && other.quiet <= error.quiet + 30s) {
                add_detail(other);
            }
        }
    }

    void add_detail(const ClientError& detail) {
        auto& text = details[describe_detail(detail)];
        text = detail.limit ? fmt::format(" (max.message.bytes={})", *detail.limit) : text;
        const auto who = detail.rejection.value_or(
            agent_api::Rejection{.resource = "TOPIC", .name = detail.topic});
        if (who.resource == "TOPIC" || who.resource == "GROUP") {
            (who.resource == "TOPIC" ? topics : groups).insert(who.name);
        }
    }

    std::string describe(const std::string& error, const std::string& listener) const {
        const auto when = fmt::format("on {} since {} ({})", some_of(nodes), to_rfc3339(since),
                                      counted(count, "time"));
        std::set<std::string> texts;
        for (const auto& [detail, more] : details) {
            texts.insert(detail + more);
        }
        const auto* const lead = details.empty()                    ? ""
                                 : error == agent_api::kLoginFailed ? "; failed logins came from "
                                 : error.ends_with(kDenied)         ? "; Kafka has denied "
                                                            : "; Kafka has rejected writes to ";
        return (error == agent_api::kLoginFailed
                    ? fmt::format("logins to the listener {} fail", listener)
                    : fmt::format("{} requests fail with {}", some_of(requests), error)) +
               fmt::format(" {}{}{}", when, lead, some_of(texts));
    }
};

void add_lasting_errors(const ClusterView& view, std::vector<Finding>& findings) {
    const bool is_calm = is_without_restarts(view);
    std::map<std::pair<std::string, std::string>, LastingError> lasting;
    for (const auto& node : view.nodes) {
        const auto* const clients = client_errors_of(view, node);
        for (const auto& error :
             clients == nullptr ? std::span<const ClientError>() : clients->errors) {
            const std::pair key(error.error, error.listener);
            if (!error.is_detail() && lasts(error, class_of(error, clients->errors), is_calm) &&

                (lasting.contains(key) || lasting.size() < kMostClientFindings)) {
                lasting[key].add(node, error, *clients);
            }
        }
    }
    for (const auto& [key, found] : lasting) {
        const auto& [error, listener] = key;
        findings.push_back(
            {.code = error == agent_api::kLoginFailed ? "LOGINS_FAILING" : "CLIENT_ERRORS",
             .message = found.describe(error, listener),
             .next_step = fmt::format(
                 fmt::runtime(agent_api::advice_for_error(error)),
                 fmt::arg("node", *found.nodes.begin()),
                 fmt::arg("topic",
                          found.topics.size() == 1 ? shell_word(*found.topics.begin()) : "TOPIC")),
             .nodes = {found.nodes.begin(), found.nodes.end()},
             .application = Application{first_named(found.topics), first_named(found.groups)}});
    }
}

Finding throttling_finding(const agent_api::ThrottledClient& client,
                           const std::set<std::string>& nodes) {
    std::vector<std::string> who;
    std::string options;
    for (const auto& [name, noun, option] : {std::tuple(client.user, "user", "user"),
                                             std::tuple(client.client_id, "client ID", "client")}) {
        if (!name.empty()) {
            who.push_back(fmt::format("the {} {:?}", noun, name));
            options += fmt::format(" --{} {}", option, shell_word(name));
        }
    }
    return {
        .code = "CLIENTS_THROTTLED",
        .message = fmt::format(
            "the quota {} throttles {} on {} since {}, by {} ms for each request; a producer "
            "loses the records that wait for longer than its delivery.timeout.ms",
            client.quota, fmt::join(who, " with "), some_of(nodes), to_rfc3339(client.since),
            client.delay.count()),
        .next_step = fmt::format(
            "if that is not intended, look the quota up with `ballast quota list`, and raise it "
            "with `ballast quota set{} {}=VALUE`",
            options, client.quota),
        .nodes = {nodes.begin(), nodes.end()},
        .application = Application{}};
}

void add_throttled_clients(const ClusterView& view, std::vector<Finding>& findings) {
    // Kafka's average keeps a single delay for up to a minute.
    constexpr auto kThrottlingLasts = 70s;
    using Client = agent_api::ThrottledClient;
    std::map<std::tuple<std::string, std::string, std::string>,
             std::pair<Client, std::set<std::string>>>
        throttled;
    for (const auto& node : view.nodes) {
        const auto* const clients = client_errors_of(view, node);
        for (const auto& client :
             clients == nullptr ? std::span<const Client>() : clients->throttled) {
            if (client.lasted >= kThrottlingLasts) {
                auto& [worst, nodes] = throttled[{client.quota, client.user, client.client_id}];
                worst = client.delay > worst.delay ? client : worst;
                nodes.insert(node.name);
            }
        }
    }
    auto ordered = to_vector(throttled, [](const auto& entry) { return &entry.second; });
    std::ranges::sort(ordered, std::greater(), [](const auto* one) { return one->first.delay; });
    ordered.resize(std::min(ordered.size(), kMostClientFindings));
    for (const auto* const one : ordered) {
        findings.push_back(throttling_finding(one->first, one->second));
    }
}

}  // namespace

const agent_api::ClientErrors* client_errors_of(const ClusterView& view, const NodeView& node) {
    return node.symptoms && node.symptoms->clients && is_fresh(view, node.heard)
               ? &*node.symptoms->clients
               : nullptr;
}

std::string describe_detail(const ClientError& error) {
    const auto& who = error.rejection;
    return !who ? error.topic
           : who->principal.empty()
               ? who->host
               : fmt::format("{} for {} on {}", who->principal, who->operation, who->name);
}

std::string error_key(const ClientError& error) {
    const auto subject = describe_detail(error) + error.listener;
    return fmt::format("{} {}{}{}", error.request, error.error, subject.empty() ? "" : " ",
                       subject);
}

// Kafka counts a batch that is too large as rejected bytes, and not as a failed request. It counts
// some other errors for no topic (ReplicaManager.appendToLocalLog).
bool counts_error(const ClientError& detail, const ClientError& of_request) {
    const auto& error = of_request.error;
    if (!detail.is_detail() || of_request.is_detail()) {
        return false;
    }
    if (detail.rejection || of_request.request != "Produce") {
        return detail.error == error;
    }
    if (error == "MESSAGE_TOO_LARGE" || detail.error == agent_api::kBatchTooLarge) {
        return error == "MESSAGE_TOO_LARGE" && detail.error == agent_api::kBatchTooLarge;
    }
    return !error.ends_with(kDenied) && !error.starts_with("NOT_LEADER") &&
           !error.starts_with("UNKNOWN_TOPIC") && error != "RECORD_LIST_TOO_LARGE" &&
           error != "CORRUPT_MESSAGE" && error != "KAFKA_STORAGE_ERROR";
}

// Kafka also returns NOT_ENOUGH_REPLICAS while a transaction coordinator moves or loads, but then
// counts no failed write for a topic (ReplicaManager.handleProduceAppend).
ErrorClass class_of(const ClientError& error, std::span<const ClientError> all) {
    const auto explains = [&](const ClientError& detail) {
        return counts_error(detail, error) && detail.quiet <= error.quiet + 30s;
    };
    return error.error == "NOT_ENOUGH_REPLICAS" && error.request == "Produce" &&
                   std::ranges::none_of(all, explains)
               ? ErrorClass::transient
               : agent_api::classify_error(error.request, error.error);
}

std::vector<Finding> find_client_errors(const ClusterView& view) {
    std::vector<Finding> findings;
    add_lasting_errors(view, findings);
    add_throttled_clients(view, findings);
    return findings;
}

}  // namespace ballast::coordinator
