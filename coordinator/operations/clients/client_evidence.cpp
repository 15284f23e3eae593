#include "coordinator/operations/clients/client_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/error_table.hpp"
#include "common/base/first_few.hpp"
#include "common/base/plural.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/operations/clients/client_readings.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::ClientError;
using agent_api::ErrorClass;
using Rise = ClientWatch::Rise;

// An error that clients retry counts only if it goes on for this long.
constexpr std::chrono::seconds kErrorLasts{10};
constexpr int kLastingReadings = 3;
constexpr std::chrono::seconds kRetryPause{3};
// An agent reads its counters every 5 s until it learns that a change is judged.
constexpr std::chrono::seconds kLongestBetweenReadings{6};
constexpr std::int64_t kLeastToolFailures = 3;
// An old error counts as new only if it is this many times as frequent as in the ten minutes
// before.
constexpr std::int64_t kTimesMore = 10;
constexpr std::int64_t kLeastOfOldError = 100;
constexpr std::size_t kMostEarlierErrors = 500;
// With this key among the earlier errors, not all topics and rejections are known.
constexpr const char* kTooManyDetails = "*";
// A silence is no chance once this much is missing. Java's producer sends a whole batch.size of
// records without keys to one partition, so more is needed unless several brokers get writes at
// once.
constexpr double kLeastMissedRequests = 15;
constexpr double kLeastMissedBytes = 128 * 1024;
constexpr double kLeastWritesTogether = 15;
constexpr double kLeastMissedAlone = 8 * 1024 * 1024;
constexpr std::chrono::duration<double> kSilenceShowsWithin{20};

bool has_change(const ClientWatch& watch, const NodeView& node) {
    const auto seen = watch.brokers.find(node.name);
    return seen != watch.brokers.end() && seen->second.changed;
}

// A listener at its limit accepts nobody, and Kafka counts nothing.
bool refuses_connections(const NodeView& node) {
    const auto* const limit = find_symptom(node, agent_api::kConnectionLimitReached);
    return limit != nullptr && limit->severity == agent_api::kCritical;
}

bool is_of_canary(const ClientError& detail) {
    return (detail.rejection ? detail.rejection->name : detail.topic) == kafka::kCanaryTopic;
}

std::string describe_failure(const NodeView& node, const ClientError& error, std::int64_t count,
                             const std::vector<std::string>& details) {
    constexpr std::size_t kShownDetails = 5;
    return fmt::format("{} on {} ({}{}{})",
                       error.request == agent_api::kLogin
                           ? fmt::format("logins to the listener {} fail", error.listener)
                           : fmt::format("{} requests fail with {}", error.request, error.error),
                       node.name, counted(count, "time"), details.empty() ? "" : ": ",
                       first_few(details, kShownDetails));
}

// Compares the changed brokers with the past and with the unchanged ones.
class ClientComparison {
  public:
    ClientComparison(const ClientCheck& check, const ClientWatch& watch, const ClusterView& view,
                     SteadyTime now, ProofTimes times)
        : check_(check), watch_(watch), now_(now), times_(times) {
        ErrorCounts recent;
        for (const auto& node : view.nodes) {
            const auto seen = watch.brokers.find(node.name);
            if (seen == watch.brokers.end() || seen->second.changed) {
                continue;
            }
            compared_ = std::min(compared_, seen->second.read);
            if (refuses_connections(node)) {
                rises_elsewhere_.insert(agent_api::kConnectionLimitReached);
            }
            for (const auto& error : errors_of(view, node)) {
                const auto key = error_key(error);
                if ((recent[key] += error.recent) > earlier(key) ||
                    seen->second.rises.contains(key)) {
                    rises_elsewhere_.insert(key);
                }
            }
        }
    }

    void weigh_errors(const NodeView& node, std::span<const ClientError> errors,
                      ClientEvidence& evidence) const {
        const auto& seen = watch_.brokers.at(node.name);
        for (const auto& error : errors) {
            const auto rise = seen.rises.find(error_key(error));
            if (error.is_detail() || rise == seen.rises.end() ||
                check_.accepted.contains(rise->first) || !could_count(error, errors)) {
                continue;
            }
            // An error that another topic or client has had before is new for this one.
            std::vector<std::string> details;
            ErrorKeys keys{rise->first};
            auto novelty = is_new(error, rise->second) ? std::optional(rise->second) : std::nullopt;
            std::int64_t of_canary = 0;
            bool is_excused = false;
            for (const auto& other : errors) {
                const auto of_detail = seen.rises.find(error_key(other));
                if (!counts_error(other, error) || of_detail == seen.rises.end()) {
                    continue;
                }
                if (is_of_canary(other)) {
                    of_canary += of_detail->second.readings;
                } else if (is_accepted_denial(other)) {
                    is_excused = true;
                } else if (is_new(other, of_detail->second) &&
                           (novelty || is_own_error(other, error, of_detail->second))) {
                    details.push_back(describe_detail(other));
                    keys.insert(of_detail->first);
                    novelty = novelty.value_or(of_detail->second);
                }
            }
            if (!novelty || ((of_canary > 0 || is_excused) && details.empty())) {
                continue;
            }
            auto words = describe_failure(node, error, rise->second.count, details);
            if (can_be_caused(error) && is_proven(error, *novelty, seen, evidence)) {
                evidence.blamed.merge(keys);
                evidence.failures.push_back(std::move(words));
            } else if (class_of(error, errors) != ErrorClass::transient) {
                evidence.remarks.push_back(std::move(words));
            }
        }
    }

    void weigh_connections(const NodeView& node, ClientEvidence& evidence) const {
        const std::string key = agent_api::kConnectionLimitReached;
        if (refuses_connections(node) && !check_.earlier.contains(key) &&
            !check_.accepted.contains(key) && !rises_elsewhere_.contains(key) &&
            can_be_caused({.error = agent_api::kTooManyConnections})) {
            evidence.blamed.insert(key);
            evidence.failures.push_back(node.name + " has reached a connection limit");
        }
    }

    // The writes to the other brokers tell how many this one should have had.
    void weigh_silences(const NodeView& node, ClientEvidence& evidence) const {
        const auto& seen = watch_.brokers.at(node.name);
        for (const auto& [topic, awaited] : seen.awaited) {
            const auto written = watch_.written.find(topic);
            const auto own = seen.usual->at(topic).rate;
            const auto others = usual_rate(topic) - own;
            if (awaited.since == SteadyTime{} || written == watch_.written.end() ||
                others < own / 100 || is_accepted_silence(seen, topic)) {
                continue;
            }
            const auto& all = written->second;
            const auto silence = seen.read - awaited.since;
            if (all.last - awaited.since <= silence / 2) {
                continue;  // The application has stopped everywhere.
            }
            const auto requests =
                static_cast<double>(all.requests - awaited.before.requests) * own / others;
            const auto bytes = static_cast<double>(all.bytes - awaited.before.bytes) * own / others;
            const auto together = static_cast<double>(all.together - awaited.before.together);
            const auto proof = std::min(
                requests / kLeastMissedRequests,
                std::max(std::min(bytes / kLeastMissedBytes, together / kLeastWritesTogether),
                         bytes / kLeastMissedAlone));
            if (proof >= 1 && silence >= times_.silence) {
                evidence.blamed.insert(silence_key(topic));
                evidence.failures.push_back(
                    fmt::format("{} no longer gets writes to {}, which go on at the other brokers",
                                node.name, topic));
            } else if (proof >= 1) {
                evidence.is_pending = true;
            } else if (proof > 0 && silence / proof < kSilenceShowsWithin) {
                evidence.is_undecided = true;
            }
        }
    }

  private:
    const ClientCheck& check_;
    const ClientWatch& watch_;
    SteadyTime now_;
    ProofTimes times_;
    ErrorKeys rises_elsewhere_;
    SteadyTime compared_ = SteadyTime::max();  // Each unchanged broker has been read since then.

    bool is_accepted_denial(const ClientError& error) const {
        return error.rejection && !error.rejection->principal.empty() &&
               (check_.accepted.contains(denial_key("*")) ||
                check_.accepted.contains(denial_key(error.rejection->principal)));
    }

    bool is_accepted_silence(const ClientWatch::Broker& seen, const std::string& topic) const {
        return check_.accepted.contains(silence_key(topic)) ||
               check_.accepted.contains(silence_key("*")) ||
               (seen.last &&
                std::ranges::any_of(seen.last->clients->errors, [&](const ClientError& error) {
                    return is_accepted_denial(error) && error.rejection->name == topic;
                }));
    }

    std::int64_t earlier(const std::string& key) const {
        const auto found = check_.earlier.find(key);
        return found == check_.earlier.end() ? 0 : found->second;
    }

    // It is 0 if a broker was changed before this coordinator saw its traffic.
    double usual_rate(const std::string& topic) const {
        double rate = 0;
        for (const auto& [name, broker] : watch_.brokers) {
            if (broker.changed && !broker.usual) {
                return 0;
            }
            rate +=
                broker.usual && broker.usual->contains(topic) ? broker.usual->at(topic).rate : 0;
        }
        return rate;
    }

    static bool could_count(const ClientError& error, std::span<const ClientError> errors) {
        const auto kind = class_of(error, errors);
        // A coordinator may load for minutes, and then the client finds it.
        return kind == ErrorClass::failure || kind == ErrorClass::retriable ||
               (kind == ErrorClass::transient && agent_api::is_commit(error.request) &&
                error.error != "COORDINATOR_LOAD_IN_PROGRESS" && error.error != "NOT_COORDINATOR");
    }

    // Kafka's count of a topic's failed writes includes the retries after a leader change.
    static bool is_own_error(const ClientError& detail, const ClientError& error,
                             const Rise& rise) {
        return detail.error != agent_api::kRequestFailed ||
               (rise.readings >= kLastingReadings && error.quiet <= kRetryPause);
    }

    bool can_be_caused(const ClientError& error) const {
        return !watch_.settings || watch_.settings->empty() ||
               std::ranges::any_of(*watch_.settings, [&](const std::string& setting) {
                   return agent_api::can_setting_cause(setting, error.error);
               });
    }

    bool is_new(const ClientError& error, const Rise& rise) const {
        const auto key = error_key(error);
        if (check_.suspects.contains(key)) {
            return true;
        }
        if (rises_elsewhere_.contains(key)) {
            return false;
        }
        if (error.is_detail()) {
            return !check_.accepted.contains(key) && !check_.earlier.contains(key) &&
                   !check_.earlier.contains(kTooManyDetails);
        }
        const auto count = std::min(rise.count, error.recent);
        // Every restart causes a few of these.
        if (agent_api::classify_error(error.request, error.error) == ErrorClass::transient) {
            return count > earlier(key);
        }
        return !check_.earlier.contains(key) ||
               (count >= kLeastOfOldError && count > kTimesMore * earlier(key));
    }

    bool is_proven(const ClientError& error, const Rise& rise, const ClientWatch::Broker& seen,
                   ClientEvidence& evidence) const {
        const auto kind = agent_api::classify_error(error.request, error.error);
        if (kind == ErrorClass::failure) {
            // An application may exit at its first error, whereas a person's tool fails by itself.
            if (!agent_api::is_of_application(error.request) && rise.count < kLeastToolFailures) {
                return false;
            }
            const auto age = now_ - rise.first;
            const bool is_compared =
                age >= times_.error && (compared_ > rise.first || age >= kLongestBetweenReadings);
            evidence.is_pending = evidence.is_pending || !is_compared;
            return is_compared;
        }
        // The restart of another broker can cause all of these but a failed login or connection.
        const bool is_of_connection =
            error.request == agent_api::kLogin || error.request == agent_api::kConnect;
        auto from =
            is_of_connection ? rise.first : std::max(rise.first, watch_.since.value_or(now_));
        if (kind == ErrorClass::transient) {
            if (!seen.last->clients->traffic) {
                return false;
            }
            from = std::max(from, seen.committed);
        }
        if (rise.readings >= kLastingReadings && rise.last - from >= kErrorLasts) {
            return true;
        }
        evidence.is_undecided = evidence.is_undecided ||
                                (error.quiet <= kRetryPause &&
                                 (kind != ErrorClass::transient || rise.last > seen.committed));
        return false;
    }
};

}  // namespace

ClientEvidence weigh_clients(const ClientCheck& check, const ClientWatch& watch,
                             const ClusterView& view, SteadyTime now, ProofTimes times) {
    const ClientComparison comparison(check, watch, view, now, times);
    ClientEvidence evidence;
    for (const auto& node : view.nodes) {
        if (has_change(watch, node) && client_errors_of(view, node) != nullptr) {
            comparison.weigh_errors(node, errors_of(view, node), evidence);
            comparison.weigh_connections(node, evidence);
            comparison.weigh_silences(node, evidence);
        }
    }
    return evidence;
}

void note_earlier_errors(ErrorCounts& earlier, const ClientWatch& watch, const ClusterView& view) {
    ErrorCounts of_requests;
    ErrorCounts of_details;
    for (const auto& node : view.nodes) {
        const auto errors =
            has_change(watch, node) ? std::span<const ClientError>() : errors_of(view, node);
        for (const auto& error : errors) {
            (error.is_detail() ? of_details : of_requests)[error_key(error)] += error.recent;
        }
        if (!has_change(watch, node) && refuses_connections(node)) {
            earlier[agent_api::kConnectionLimitReached] = 1;
        }
        if (std::cmp_greater_equal(std::ranges::count_if(errors, &ClientError::is_detail),
                                   agent_api::kMostErrorDetails)) {
            earlier[kTooManyDetails] = 1;
        }
    }
    // A restarted broker has forgotten its errors, so those from before the first one stay.
    for (const auto& [key, count] : of_requests) {
        earlier[key] = std::max(earlier[key], count);
    }
    for (const auto& [key, count] : of_details) {
        const bool fits = earlier.size() < kMostEarlierErrors || earlier.contains(key);
        auto& known = earlier[fits ? key : kTooManyDetails];
        known = std::max(known, count);
    }
}

}  // namespace ballast::coordinator
