#include "coordinator/mirror/mirror_state.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/kafka/mirror_topic_name.hpp"

namespace ballast::mirror {
namespace {

constexpr std::array<std::string_view, 5> kPhases{"copying", "cutting-over", "cut-over",
                                                  "failing-over", "failed-over"};

// The bound keeps sums and conversions to a clock's nanoseconds from overflowing.
constexpr Millis kLatest = 7'000'000'000'000;

Result<std::int64_t> read_time(const JsonView& view, const char* key) {
    TRY(const auto time, view.integer_or(key, 0));
    return std::clamp<Millis>(time, 0, kLatest);
}

Result<void> read_definition(const JsonView& view, Definition& definition) {
    TRY(definition.bootstrap, view.string("bootstrap"));
    TRY(definition.cluster_id, view.string("cluster_id"));
    TRY(definition.topics, view.string("topics"));
    TRY(definition.groups, view.string("groups"));
    TRY(definition.user, view.string("user"));
    return {};
}

Result<void> read_phase(const JsonView& view, MirrorState& state) {
    TRY(const auto name, view.string("phase"));
    const auto* const found = std::ranges::find(kPhases, name);
    if (found == kPhases.end()) {
        return fail(ErrorKind::invalid, "/phase: is not known to this version of Ballast");
    }
    state.phase = static_cast<Phase>(found - kPhases.begin());
    TRY(state.phase_since, read_time(view, "since"));
    return {};
}

Result<void> read_reading(const JsonView& view, Reading& reading) {
    TRY(reading.written, read_time(view, "written"));
    TRY(reading.measured, read_time(view, "measured"));
    TRY(reading.translated, read_time(view, "translated"));
    TRY(reading.records, view.integer("records"));
    TRY(reading.seconds, view.integer("seconds"));
    TRY(reading.is_running, view.boolean_or("running", false));
    TRY(reading.reaches_source, view.boolean_or("reaches_source", false));
    TRY(reading.failure, view.string("failure"));
    TRY(const auto problems, view.objects("problems"));
    for (const auto& entry : problems) {
        auto& problem = reading.problems.emplace_back();
        TRY(problem.code, entry.string("code"));
        TRY(problem.message, entry.string("message"));
    }
    return {};
}

Result<void> read_mirrored_topic(const JsonView& view, MirroredTopic& topic) {
    TRY(topic.name, view.string("name"));
    TRY(topic.source_id, view.string("source_id"));
    TRY(topic.partitions, view.integer("partitions"));
    TRY(topic.tombstone_ms, view.integer("tombstone_ms"));
    TRY(topic.is_created, view.boolean_or("created", false));
    TRY(topic.has_append_time, view.boolean_or("append_time", false));
    TRY(const auto deferred, view.objects("deferred"));
    for (const auto& entry : deferred) {
        TRY(const auto key, entry.string("key"));
        TRY(topic.deferred[key].during, entry.string("during"));
        TRY(topic.deferred[key].after, entry.string("after"));
    }
    return {};
}

Result<void> read_progress(const JsonView& view, TopicProgress& progress) {
    TRY(progress.deleted, view.integer("deleted"));
    TRY(progress.doubt, view.string("doubt"));
    TRY(progress.began, read_time(view, "began"));
    TRY(const auto partitions, view.objects("partitions"));
    for (const auto& entry : partitions) {
        auto& partition = progress.partitions.emplace_back();
        TRY(partition.done, entry.integer("done"));
        TRY(partition.waits_since, read_time(entry, "waits"));
        TRY(partition.target_end, entry.integer("target_end"));
        TRY(partition.behind_since, read_time(entry, "behind"));
        TRY(const auto tombstones, entry.integer_or("tombstones", 0));
        partition.tombstones = static_cast<Tombstones>(std::clamp<std::int64_t>(tombstones, 0, 2));
        TRY(partition.expiring, entry.integer_or("expiring", 0));
        TRY(partition.expired, entry.integer_or("expired", 0));
        TRY(partition.explained_start, entry.integer_or("explained_start", 0));
        TRY(partition.may_differ, entry.boolean_or("may_differ", false));
    }
    return {};
}

// `rest` is "ID:TIME". The offsets are one string, because `run` reads many of them in each round.
Result<void> read_checkpoints(const JsonView& view, const std::string& rest, MirrorState& state) {
    constexpr std::array kMembers{&Checkpoint::source_end, &Checkpoint::target_end,
                                  &Checkpoint::copied, &Checkpoint::untouched};
    const auto colon = rest.find(':');
    const auto time = parse_integer(rest.substr(colon + 1)).value_or(-1);
    TRY(const auto text, view.string("offsets"));
    const auto words = split(text, ' ');
    std::vector<Checkpoint> checkpoints(words.size() / kMembers.size());
    bool is_valid = time >= 0 && time <= kLatest && words.size() % kMembers.size() == 0;
    for (std::size_t i = 0; is_valid && i < words.size(); ++i) {
        const auto offset = parse_integer(words[i]).value_or(-1);
        checkpoints[i / kMembers.size()].*kMembers.at(i % kMembers.size()) = offset;
        is_valid = offset >= 0;
    }
    if (!is_valid) {
        return fail(ErrorKind::invalid, "/offsets: must be four offsets for each partition");
    }
    state.history[rest.substr(0, colon)][time] = std::move(checkpoints);
    return {};
}

// `rest` is "ID:GROUP".
Result<void> read_positions(const JsonView& view, const std::string& rest, GroupPositions& groups) {
    const auto colon = rest.find(':');
    auto& positions = groups[rest.substr(colon + 1)][rest.substr(0, colon)];
    TRY(const auto partitions, view.objects("partitions"));
    for (const auto& entry : partitions) {
        TRY(const auto number, entry.integer("partition"));
        auto& position = positions[static_cast<std::int32_t>(number)];
        TRY(position.source, entry.integer("source"));
        TRY(position.target, entry.integer("target"));
        TRY(position.is_exact, entry.boolean_or("exact", false));
    }
    return {};
}

Result<void> read_share_positions(const JsonView& view, const std::string& rest,
                                  MirrorState& state) {
    state.share_groups.insert(rest.substr(rest.find(':') + 1));
    return read_positions(view, rest, state.groups);
}

Result<void> read_lost_topics(const JsonView& view, MirrorState& state) {
    TRY(const auto topics, view.strings("topics"));
    state.lost_topics = {topics.begin(), topics.end()};
    return {};
}

// A key of a later version is ignored.
Result<void> read_state_record(const std::string& key, const std::string& text,
                               MirrorState& state) {
    TRY(const auto json, parse_json(text));
    const JsonView view(json);
    const auto kind = key.substr(0, key.find(':'));
    const auto rest = key.substr(std::min(key.size(), kind.size() + 1));
    return kind == "mirror"     ? read_definition(view, state.definition)
           : kind == "phase"    ? read_phase(view, state)
           : kind == "reading"  ? read_reading(view, state.reading)
           : kind == "topic"    ? read_mirrored_topic(view, state.topics[rest])
           : kind == "progress" ? read_progress(view, state.progress[rest])
           : kind == "history"  ? read_checkpoints(view, rest, state)
           : kind == "group"    ? read_positions(view, rest, state.groups)
           : kind == "share"    ? read_share_positions(view, rest, state)
           : kind == "loss"     ? read_lost_topics(view, state)
           : kind == "given"    ? read_positions(view, rest, state.given)
                                : Result<void>();
}

void add_unless_zero(Json::Value& out, const char* name, std::int64_t value) {
    if (value != 0) {
        out[name] = value;
    }
}

}  // namespace

Millis to_millis(WallTime time) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(time.time_since_epoch()).count();
}

std::string time_text(Millis time) {
    return to_rfc3339(WallTime(std::chrono::milliseconds(time)));
}

Result<void> check_mirror_name(const std::string& name) {
    constexpr std::size_t kLongest = 40;
    const bool is_valid =
        !name.empty() && name.size() <= kLongest && std::ranges::all_of(name, [](char c) {
            return is_digit(c) || c == '-' || (c >= 'a' && c <= 'z');
        });
    return is_valid ? Result<void>()
                    : fail(ErrorKind::invalid,
                           "the name of a mirror has at most 40 lowercase letters, digits and "
                           "hyphens");
}

std::string state_topic(const std::string& name) {
    return std::string(kafka::kMirrorTopics) + name;
}

std::optional<std::string> mirror_of(std::string_view topic) {
    if (!topic.starts_with(kafka::kMirrorTopics)) {
        return std::nullopt;
    }
    std::string name(topic.substr(kafka::kMirrorTopics.size()));
    return check_mirror_name(name) ? std::optional(name) : std::nullopt;
}

std::string_view to_string(Phase phase) {
    return kPhases.at(static_cast<std::size_t>(phase));
}

Result<MirrorState> parse_state(const std::string& name, const Records& records) {
    if (!records.contains("mirror")) {
        return fail(ErrorKind::not_found,
                    fmt::format("there is no mirror {}; `ballast mirror create` makes one", name));
    }
    MirrorState state{.name = name};
    for (const auto& [key, text] : records) {
        if (const auto read = read_state_record(key, text, state); !read) {
            return std::unexpected(
                in_context(read.error(), fmt::format("{}, key {}", state_topic(name), key)));
        }
    }
    return state;
}

void end_abandoned_cutover(MirrorState& state, Millis now) {
    constexpr Millis kLongest = 300'000;
    if (state.phase == Phase::cutting_over && state.phase_since > 0 &&
        now - state.phase_since > kLongest) {
        state.phase = Phase::copying;
    }
}

std::int32_t partition_of_key(std::string_view key) {
    return key.contains(':') ? 1 : 0;
}

void put(Records& records, const Definition& definition) {
    records["mirror"] = to_json(json_object({{"bootstrap", definition.bootstrap},
                                             {"cluster_id", definition.cluster_id},
                                             {"topics", definition.topics},
                                             {"groups", definition.groups},
                                             {"user", definition.user}}));
}

void put(Records& records, Phase phase, Millis since) {
    auto out = json_object({{"phase", std::string(to_string(phase))}});
    add_unless_zero(out, "since", since);
    records["phase"] = to_json(out);
}

void put(Records& records, const Reading& reading) {
    auto out = json_object({{"written", reading.written},
                            {"measured", reading.measured},
                            {"translated", reading.translated},
                            {"records", reading.records},
                            {"seconds", reading.seconds},
                            {"running", reading.is_running},
                            {"reaches_source", reading.reaches_source},
                            {"failure", reading.failure}});
    for (const auto& [code, message] : reading.problems) {
        out["problems"].append(json_object({{"code", code}, {"message", message}}));
    }
    records["reading"] = to_json(out);
}

void put(Records& records, const std::string& id, const MirroredTopic& topic) {
    auto out = json_object({{"name", topic.name},
                            {"source_id", topic.source_id},
                            {"partitions", topic.partitions},
                            {"tombstone_ms", topic.tombstone_ms},
                            {"created", topic.is_created},
                            {"append_time", topic.has_append_time}});
    for (const auto& [key, setting] : topic.deferred) {
        out["deferred"].append(
            json_object({{"key", key}, {"during", setting.during}, {"after", setting.after}}));
    }
    records["topic:" + id] = to_json(out);
}

void put(Records& records, const std::string& id, const TopicProgress& progress) {
    auto out = json_object({{"deleted", progress.deleted}, {"doubt", progress.doubt}});
    add_unless_zero(out, "began", progress.began);
    for (const auto& partition : progress.partitions) {
        auto& entry = out["partitions"].append(json_object({{"done", partition.done},
                                                            {"waits", partition.waits_since},
                                                            {"target_end", partition.target_end}}));
        add_unless_zero(entry, "behind", partition.behind_since);
        add_unless_zero(entry, "tombstones", static_cast<std::int64_t>(partition.tombstones));
        add_unless_zero(entry, "expiring", partition.expiring);
        add_unless_zero(entry, "expired", partition.expired);
        add_unless_zero(entry, "explained_start", partition.explained_start);
        if (partition.may_differ) {
            entry["may_differ"] = true;
        }
    }
    records["progress:" + id] = to_json(out);
}

void put(Records& records, const std::string& id, const History& history, const Records& stored) {
    const auto prefix = "history:" + id + ":";
    for (auto old = stored.lower_bound(prefix);
         old != stored.end() && old->first.starts_with(prefix); ++old) {
        records[old->first] = "";
    }
    for (const auto& [time, checkpoints] : history) {
        std::string text;
        for (const auto& [source_end, target_end, copied, untouched] : checkpoints) {
            text += fmt::format("{}{} {} {} {}", text.empty() ? "" : " ", source_end, target_end,
                                copied, untouched);
        }
        records[prefix + std::to_string(time)] = to_json(json_object({{"offsets", text}}));
    }
}

void put_lost_topics(Records& records, const std::set<std::string>& topics) {
    Json::Value out;
    for (const auto& topic : topics) {
        out["topics"].append(topic);
    }
    records["loss"] = topics.empty() ? "" : to_json(out);
}

void put_positions(Records& records, const GroupPositions& groups,
                   const std::set<std::string>& share_groups, const GroupPositions& earlier) {
    GroupPositions shared;
    GroupPositions others;
    for (const auto& group : groups) {
        (share_groups.contains(group.first) ? shared : others).insert(group);
    }
    put(records, "group", others, earlier);
    put(records, "share", shared, earlier);
}

void put(Records& records, const char* kind, const GroupPositions& groups,
         const GroupPositions& earlier) {
    for (const auto& [group, topics] : earlier) {
        for (const auto& [id, positions] : topics) {
            records[fmt::format("{}:{}:{}", kind, id, group)] = "";
        }
    }
    for (const auto& [group, topics] : groups) {
        for (const auto& [id, positions] : topics) {
            Json::Value out(Json::objectValue);
            for (const auto& [number, position] : positions) {
                out["partitions"].append(json_object({{"partition", number},
                                                      {"source", position.source},
                                                      {"target", position.target},
                                                      {"exact", position.is_exact}}));
            }
            records[fmt::format("{}:{}:{}", kind, id, group)] = to_json(out);
        }
    }
}

}  // namespace ballast::mirror
