#include "agent/symptoms/log_digest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>

#include "agent/recovery/log_text.hpp"
#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/document/secret_mask.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/state_topics.hpp"

namespace ballast::agent {

struct LogRule {
    std::string_view says;
    std::string_view before_partition;
    const char* code;
    // Without a finding, the rule only explains a gauge with that code, or reports damage.
    std::string_view finding = {};
    bool needs_damage = false;
};

// A warning that is routine by itself, and a symptom while it keeps coming.
struct RecurringRule {
    std::string_view says;
    std::string_view exception;  // If it is empty, any will do.
    std::chrono::seconds quiet;  // It has ended after so long without a repeat.
    const char* code;
    const char* severity;
    std::string_view finding;  // These two may have {node}, {leader}, {topic} and {partition}.
    std::string_view advice;
    std::string_view internal_advice = {};  // It replaces `advice` for an internal topic.
};

namespace {

using agent_api::Symptom;

constexpr std::size_t kMostErrors = 64;
constexpr std::size_t kMostShown = 3;
constexpr std::size_t kLongestText = 300;
constexpr std::int64_t kLeastRepeats = 5;
constexpr std::chrono::seconds kLeastSpan{20};
constexpr std::chrono::minutes kShortestQuiet{1};
constexpr std::chrono::minutes kLongestQuiet{15};
// The network can damage one response, but not the same batch again and again.
constexpr std::int64_t kLeastDamagedFetches = 3;
constexpr std::string_view kFetchedDamage = "Found invalid messages during fetch for partition ";

// The texts are those of Kafka 3.7 to 4.4.
constexpr std::array kLogRules{
    LogRule{kFetchedDamage, kFetchedDamage, agent_api::kReplicaDamaged},
    LogRule{"Error processing fetch", " on partition ", agent_api::kReplicaDamaged, {}, true},
    LogRule{") as uncleanable", "Marking its partition (", "COMPACTION_STOPPED"},
    LogRule{"while processing data for partition ", "for partition ",
            agent_api::kReplicationFailed},
    LogRule{"Failed to load metadata from __consumer_offsets-", "Failed to load metadata from ",
            agent_api::kGroupCoordinatorFailed},
    LogRule{"Failed to load metadata from __share_group_state-", "Failed to load metadata from ",
            "SHARE_COORDINATOR_FAILED"},
    // Kafka has no gauge for these two, and serves the part that it could load.
    LogRule{"Error loading offsets from ", "Error loading offsets from ",
            agent_api::kGroupCoordinatorFailed,
            "the group coordinator could not load all of {}, so its consumer groups may have lost "
            "their committed offsets"},
    LogRule{"Error loading transactions from transaction log ", "from transaction log ",
            agent_api::kTransactionCoordinatorFailed,
            "the transaction coordinator could not load all of {}, so its open transactions may "
            "never end"},
};

constexpr std::string_view kGroupTooLarge =
    "the state of a consumer group does not fit into one record, so that group cannot rebalance";
constexpr std::string_view kRaiseGroupLimit =
    "run `ballast topic alter __consumer_offsets --config max.message.bytes=10485760`, or with "
    "more "
    "if it already allows that. This finding ends a minute after the last such error";

constexpr std::array kRecurringRules{
    // If packets are dropped, a fetch fails only after its timeout of 30 s.
    RecurringRule{"Error in response for fetch request", "", std::chrono::seconds{45},
                  agent_api::kLeaderUnreachable, agent_api::kWarning,
                  "the broker cannot fetch from {leader}",
                  "check the network, firewalls and DNS from {node} to the replication port of "
                  "{leader}. Do not stop {leader} while it is the only in-sync replica"},
    RecurringRule{"to __consumer_offsets-", "RecordTooLargeException", kShortestQuiet,
                  "GROUP_STATE_TOO_LARGE", agent_api::kWarning, kGroupTooLarge, kRaiseGroupLimit},
    RecurringRule{"Appending metadata message for group", "RecordTooLargeException", kShortestQuiet,
                  "GROUP_STATE_TOO_LARGE", agent_api::kWarning, kGroupTooLarge, kRaiseGroupLimit},
    // Kafka checks the retention every five minutes by default.
    RecurringRule{
        "contains future timestamp", "", std::chrono::minutes{11}, "RETENTION_BLOCKED",
        agent_api::kInformation,
        "a record with a timestamp in the future keeps retention from deleting {partition}",
        "correct the producer's clock. To free the space, set retention.bytes, or run "
        "`ballast topic truncate {topic}` with --partition and --before-offset. This "
        "finding ends 11 minutes after the last check that met such a record",
        "correct the clocks of the brokers' hosts. This is an internal topic, so keep its records. "
        "This finding ends 11 minutes after the last check that met such a record"},
};

// Each is followed by a partition whose copy is gone, or has been loaded after all. The
// transaction coordinator logs the end of a failed load too, so there the start of the next one
// counts, which logs its own errors.
constexpr std::string_view kCopyDeleted = "Log for partition ";
constexpr std::array<std::string_view, 4> kRepairs{
    kCopyDeleted, "Finished loading of metadata from ",
    "Finished loading offsets and group metadata from ", "Loading transaction metadata from "};

constexpr std::array<std::string_view, 4> kDamageWords{
    "CorruptRecordException", "InvalidRecordException", "Found invalid messages",
    "Invalid record size"};

// One such error is enough, because a thread or a task has died, or a disk is failing.
constexpr std::array<std::string_view, 6> kLastingWords{
    "Uncaught exception in",   "Error due to",         "OutOfMemoryError", "Input/output error",
    "Encountered fatal fault", "Encountered metadata "};

bool says_any(const LogEntry& entry, std::span<const std::string_view> texts) {
    return std::ranges::any_of(texts, [&](auto text) { return says(entry, text); });
}

std::string_view word_after(std::string_view text, std::string_view mark) {
    const auto at = text.find(mark);
    if (at == std::string_view::npos) {
        return {};
    }
    text.remove_prefix(at + mark.size());
    const auto* const end = std::ranges::find_if(text, [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) == 0 && c != '.' && c != '_' && c != '-';
    });
    return {text.begin(), end};
}

// Some messages have a topic ID and a colon before the name.
std::string partition_after(std::string_view text, std::string_view mark) {
    constexpr std::size_t kLongestName = 260;
    auto name = word_after(text, mark);
    if (const auto after_id = word_after(text, fmt::format("{}{}:", mark, name));
        !name.empty() && !after_id.empty()) {
        name = after_id;
    }
    name = name.substr(0, name.find_last_not_of('.') + 1);
    return names_partition(name) && name.size() <= kLongestName ? std::string(name) : "";
}

std::string_view first_line_of(std::string_view text) {
    constexpr std::size_t kLongestLine = 2048;
    return trim(text.substr(0, std::min(text.find('\n'), kLongestLine)));
}

std::string masked_line(std::string_view line) {
    const auto masked = SecretMask().mask(line, TextKind::log);
    return printable(utf8_prefix(trim(masked), kLongestText));
}

// The first line of the root cause, or nothing if the entry has no stack trace.
std::string_view root_cause_of(const LogEntry& entry) {
    constexpr std::string_view kCausedBy = "\nCaused by: ";
    const std::string_view stack = entry.stack;
    const auto at = stack.rfind(kCausedBy);
    return first_line_of(at == std::string_view::npos ? stack
                                                      : stack.substr(at + kCausedBy.size()));
}

// Errors that differ only in numbers, addresses or the names of partitions are the same error.
std::string signature_of(const LogEntry& entry) {
    constexpr std::size_t kLongest = 200;
    const auto cause = root_cause_of(entry);
    auto signature = fmt::format("{} {}", entry.logger.substr(0, kLongest),
                                 cause.substr(0, std::min(cause.find(':'), kLongest)));
    for (const auto word : split(first_line_of(entry.message).substr(0, kLongest), ' ')) {
        if (std::ranges::none_of(word, is_digit)) {
            signature.append(word);
        }
    }
    return signature;
}

std::optional<std::int32_t> leader_in(std::string_view line) {
    const auto id = parse_integer(word_after(line, "leaderId="));
    return id && std::in_range<std::int32_t>(*id) ? std::optional(static_cast<std::int32_t>(*id))
                                                  : std::nullopt;
}

std::string replace_advice(const std::string& node, const std::string& partition) {
    return fmt::format("run `ballast node replace-replica {} {}`", node, partition);
}

}  // namespace

// A full table forgets the error that was seen longest ago.
LogDigest::Seen* LogDigest::note(std::map<std::string, Seen>& table, const std::string& key,
                                 const LogEntry& entry, SteadyTime now,
                                 std::chrono::seconds quiet) {
    if (table.size() >= kMostErrors && !table.contains(key)) {
        table.erase(std::ranges::min_element(table, {},
                                             [](const auto& other) { return other.second.last; }));
    }
    auto& seen = table[key];
    if (seen.count == 0 || (seen.rule == nullptr && now - seen.last > quiet)) {
        const auto cause = masked_line(root_cause_of(entry));
        seen = {.text = masked_line(first_line_of(entry.message)) +
                        (cause.empty() ? "" : " (" + cause + ")"),
                .cause = cause,
                .is_damage = says_any(entry, kDamageWords),
                .is_lasting = says_any(entry, kLastingWords),
                .first = now};
    }
    ++seen.count;
    seen.last = now;
    seen.last_wall = entry.time;
    return &seen;
}

void LogDigest::forget_repaired(std::string_view message) {
    for (const auto mark : kRepairs) {
        if (const auto partition = message.contains(mark) ? partition_after(message, mark) : "";
            !partition.empty()) {
            const auto is_repaired = [&](const auto& entry) {
                return entry.second.partition == partition &&
                       (mark == kCopyDeleted || !entry.second.leader);
            };
            std::erase_if(known_, is_repaired);
            std::erase_if(recurring_, is_repaired);
        }
    }
}

void LogDigest::add(const LogEntry& entry, SteadyTime now) {
    if (entry.level < LogLevel::warn && !is_native(entry)) {
        if (!known_.empty() || !recurring_.empty()) {
            forget_repaired(first_line_of(entry.message));
        }
        return;
    }
    const auto line = first_line_of(entry.message);
    for (const auto& rule : kLogRules) {
        if (!line.contains(rule.says) || (rule.needs_damage && !says_any(entry, kDamageWords))) {
            continue;
        }
        if (auto partition = partition_after(line, rule.before_partition); !partition.empty()) {
            const auto leader = rule.says == kFetchedDamage ? leader_in(line) : std::nullopt;
            const auto key = fmt::format("{} {} {}", partition, rule.says, leader.value_or(-1));
            auto* const seen = note(known_, key, entry, now, kLongestQuiet);
            if (const auto offset = word_after(line, " offset ");
                leader && seen->count <= kLeastDamagedFetches &&
                std::exchange(seen->offset, offset) != offset) {
                seen->count = 1;
            }
            seen->rule = &rule;
            seen->partition = std::move(partition);
            seen->leader = leader;
            return;
        }
    }
    for (const auto& rule : kRecurringRules) {
        if (line.contains(rule.says) && (rule.exception.empty() || says(entry, rule.exception))) {
            const auto leader = leader_in(line);
            auto partition = leader ? "" : partition_after(line, "partition=");
            const auto key = fmt::format("{} {} {}", rule.code, partition, leader.value_or(-1));
            auto* const seen = note(recurring_, key, entry, now, rule.quiet);
            seen->recurring = &rule;
            seen->partition = std::move(partition);
            seen->leader = leader;
            return;
        }
    }
    if (entry.level >= LogLevel::error || (is_native(entry) && line.contains("OutOfMemoryError"))) {
        note(unknown_, signature_of(entry), entry, now, kLongestQuiet);
    }
}

void LogDigest::forget_jvm() {
    unknown_.clear();
    recurring_.clear();
    std::erase_if(known_, [](const auto& entry) { return !entry.second.leader; });
}

void LogDigest::explain(Symptom& symptom, const SymptomSubject& node) const {
    const Seen* newest = nullptr;
    for (const auto& seen : known_ | std::views::values) {
        if (seen.rule->code == symptom.code && (newest == nullptr || seen.last > newest->last)) {
            newest = &seen;
        }
    }
    if (newest == nullptr) {
        return;
    }
    symptom.partition = newest->partition;
    symptom.reason += fmt::format("; for {}, Kafka logged: {}", newest->partition, newest->text);
    if (newest->is_damage) {
        symptom.damaged_broker = node.id;
        symptom.next_step = replace_advice(node.name, newest->partition);
    }
}

void LogDigest::append_symptoms(std::vector<Symptom>& found, const SymptomSubject& node,
                                SteadyTime now) const {
    for (const auto& seen : known_ | std::views::values) {
        const auto broker = seen.leader.value_or(node.id);
        const auto is_covered = [&](const Symptom& other) {
            return other.partition == seen.partition && other.damaged_broker == broker;
        };
        const bool has_finding = !seen.rule->finding.empty();
        if ((!has_finding && (!seen.is_damage || std::ranges::any_of(found, is_covered))) ||
            (seen.rule->says == kFetchedDamage &&
             (!seen.leader || seen.count < kLeastDamagedFetches))) {
            continue;
        }
        const auto holder = fmt::format("kafka-{}", broker);
        Symptom symptom{
            .code = has_finding ? seen.rule->code : agent_api::kReplicaDamaged,
            .severity = has_finding ? agent_api::kCritical : agent_api::kWarning,
            .reason = has_finding
                          ? fmt::format(fmt::runtime(seen.rule->finding), seen.partition)
                          : fmt::format("the copy of {} on {} is damaged", seen.partition, holder),
            .next_step = fmt::format(
                "fix the cause in that error, then run `ballast roll --node {}`", node.name),
            .partition = seen.partition,
            .last_seen = seen.last_wall};
        symptom.reason += fmt::format("; {} logged: {}", node.name, seen.text);
        if (seen.is_damage) {
            symptom.damaged_broker = broker;
            symptom.next_step = replace_advice(holder, seen.partition);
        }
        found.push_back(std::move(symptom));
    }
    append_recurring(found, node, now);
    append_unknown(found, node, now);
}

void LogDigest::append_recurring(std::vector<Symptom>& found, const SymptomSubject& node,
                                 SteadyTime now) const {
    for (const auto& seen : recurring_ | std::views::values) {
        const auto& rule = *seen.recurring;
        if (now - seen.last > rule.quiet || seen.last - seen.first < kLeastSpan ||
            std::cmp_greater_equal(std::ranges::count(found, rule.code, &Symptom::code),
                                   kMostShown)) {
            continue;
        }
        const auto topic = seen.partition.substr(0, seen.partition.rfind('-'));
        const auto fill = [&](std::string_view text) {
            return fmt::format(
                fmt::runtime(text), fmt::arg("node", node.name),
                fmt::arg("leader", fmt::format("kafka-{}", seen.leader.value_or(-1))),
                fmt::arg("partition", seen.partition), fmt::arg("topic", topic));
        };
        const bool is_internal = kafka::is_state_topic(topic) || topic == kafka::kCanaryTopic;
        found.push_back(
            {.code = rule.code,
             .severity = rule.severity,
             .reason = fill(rule.finding) + (seen.cause.empty() ? "" : ": " + seen.cause),
             .next_step = fill(is_internal && !rule.internal_advice.empty() ? rule.internal_advice
                                                                            : rule.advice),
             .partition = seen.partition,
             .unreachable_broker = seen.leader});
    }
}

void LogDigest::append_unknown(std::vector<Symptom>& found, const SymptomSubject& node,
                               SteadyTime now) const {
    std::vector<std::pair<const Seen*, std::chrono::minutes>> shown;
    for (const auto& seen : unknown_ | std::views::values) {
        const auto span = seen.last - seen.first;
        // An error that comes every five minutes has not ended after one.
        const auto quiet =
            seen.is_lasting ? kLongestQuiet
                            : std::clamp(std::chrono::ceil<std::chrono::minutes>(
                                             2 * span / std::max<std::int64_t>(seen.count - 1, 1)),
                                         kShortestQuiet, kLongestQuiet);
        if (now - seen.last < quiet &&
            (seen.is_lasting || (seen.count >= kLeastRepeats && span >= kLeastSpan))) {
            shown.emplace_back(&seen, quiet);
        }
    }
    // The oldest error is the most likely cause of the others.
    std::ranges::sort(shown, std::greater(), [](const auto& entry) {
        return std::pair(entry.first->is_lasting, -entry.first->first.time_since_epoch());
    });
    for (const auto& [seen, quiet] : shown | std::views::take(kMostShown)) {
        found.push_back(
            {.code = "LOG_ERROR",
             .reason = fmt::format(
                 "{}: {}",
                 seen->count == 1
                     ? "the log has an error that can do lasting damage"
                     : fmt::format("the log has this error {} times since {}", seen->count,
                                   to_rfc3339(seen->last_wall - (seen->last - seen->first))),
                 seen->text),
             .next_step =
                 fmt::format("read `ballast logs {} --level ERROR`. This finding ends when "
                             "the error has not occurred for {}, or the node restarts",
                             node.name, format_duration(quiet))});
    }
    if (shown.size() > kMostShown) {
        found.back().reason +=
            fmt::format("; {} more of its errors are not shown", shown.size() - kMostShown);
    }
}

}  // namespace ballast::agent
