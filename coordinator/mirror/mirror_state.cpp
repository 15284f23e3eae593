#include "coordinator/mirror/mirror_state.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>

#include "common/agent_api/members.hpp"
#include "common/base/text.hpp"
#include "common/kafka/mirror_topic_name.hpp"

namespace ballast::mirror {

using agent_api::Entries;
using agent_api::read_object;
using agent_api::to_object;

namespace {

constexpr std::array<std::string_view, 5> kPhases{"copying", "cutting-over", "cut-over",
                                                  "failing-over", "failed-over"};

// The bound keeps sums and conversions to a clock's nanoseconds from overflowing.
constexpr Millis kLatest = 7'000'000'000'000;

auto as_time(Millis& time) {
    return agent_api::clamped(time, 0, kLatest);
}

auto phase_members(Phase& phase, Millis& since) {
    return [&](auto& json) {
        json.required("phase", agent_api::one_of(phase, kPhases));
        json.if_any("since", as_time(since));
    };
}

}  // namespace

void members(auto& json, Definition& definition) {
    json.required("bootstrap", definition.bootstrap);
    json.required("cluster_id", definition.cluster_id);
    json.required("topics", definition.topics);
    json.required("groups", definition.groups);
    json.required("user", definition.user);
}

void members(auto& json, Problem& problem) {
    json.required("code", problem.code);
    json.required("message", problem.message);
}

void members(auto& json, Reading& reading) {
    json("written", as_time(reading.written));
    json("measured", as_time(reading.measured));
    json("translated", as_time(reading.translated));
    json.required("records", reading.records);
    json.required("seconds", reading.seconds);
    json("running", reading.is_running);
    json("reaches_source", reading.reaches_source);
    json.required("failure", reading.failure);
    json.if_any("problems", reading.problems);
}

void members(auto& json, MirroredTopic& topic) {
    json.required("name", topic.name);
    json.required("source_id", topic.source_id);
    json.required("partitions", topic.partitions);
    json.required("tombstone_ms", topic.tombstone_ms);
    json("created", topic.is_created);
    json("append_time", topic.has_append_time);
    json.if_any("deferred", Entries{topic.deferred, [](auto& entry, auto& key, auto& setting) {
                                        entry.required("key", key);
                                        entry.required("during", setting.during);
                                        entry.required("after", setting.after);
                                    }});
}

void members(auto& json, TopicProgress::Partition& partition) {
    json.required("done", partition.done);
    json("waits", as_time(partition.waits_since));
    json.required("target_end", partition.target_end);
    json.if_any("behind", as_time(partition.behind_since));
    json.if_any("tombstones", agent_api::clamped(partition.tombstones, 0, 2));
    json.if_any("expiring", partition.expiring);
    json.if_any("expired", partition.expired);
    json.if_any("explained_start", partition.explained_start);
    json.if_any("may_differ", partition.may_differ);
}

void members(auto& json, TopicProgress& progress) {
    json.required("deleted", progress.deleted);
    json.required("doubt", progress.doubt);
    json.if_any("began", as_time(progress.began));
    json.if_any("partitions", progress.partitions);
}

void members(auto& json, Positions& positions) {
    json.if_any("partitions", Entries{positions, [](auto& entry, auto& number, auto& position) {
                                          entry.required("partition", number);
                                          entry.required("source", position.source);
                                          entry.required("target", position.target);
                                          entry("exact", position.is_exact);
                                      }});
}

namespace {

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
Result<void> read_positions(const Json::Value& json, const std::string& rest,
                            GroupPositions& groups) {
    const auto colon = rest.find(':');
    return read_object(json, groups[rest.substr(colon + 1)][rest.substr(0, colon)]);
}

Result<void> read_share_positions(const Json::Value& json, const std::string& rest,
                                  MirrorState& state) {
    state.share_groups.insert(rest.substr(rest.find(':') + 1));
    return read_positions(json, rest, state.groups);
}

Result<void> read_phase(const Json::Value& json, MirrorState& state) {
    return agent_api::MemberReader::read(json, "", phase_members(state.phase, state.phase_since));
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
    return kind == "mirror"     ? read_object(json, state.definition)
           : kind == "phase"    ? read_phase(json, state)
           : kind == "reading"  ? read_object(json, state.reading)
           : kind == "topic"    ? read_object(json, state.topics[rest])
           : kind == "progress" ? read_object(json, state.progress[rest])
           : kind == "history"  ? read_checkpoints(view, rest, state)
           : kind == "group"    ? read_positions(json, rest, state.groups)
           : kind == "share"    ? read_share_positions(json, rest, state)
           : kind == "loss"     ? read_lost_topics(view, state)
           : kind == "given"    ? read_positions(json, rest, state.given)
                                : Result<void>();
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
    records["mirror"] = to_json(to_object(definition));
}

void put(Records& records, Phase phase, Millis since) {
    records["phase"] = to_json(agent_api::MemberWriter::write(phase_members(phase, since)));
}

void put(Records& records, const Reading& reading) {
    records["reading"] = to_json(to_object(reading));
}

void put(Records& records, const std::string& id, const MirroredTopic& topic) {
    records["topic:" + id] = to_json(to_object(topic));
}

void put(Records& records, const std::string& id, const TopicProgress& progress) {
    records["progress:" + id] = to_json(to_object(progress));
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
        for (auto [id, positions] : topics) {
            const auto out =
                agent_api::MemberWriter::write([&](auto& json) { members(json, positions); });
            records[fmt::format("{}:{}:{}", kind, id, group)] = to_json(out);
        }
    }
}

}  // namespace ballast::mirror
