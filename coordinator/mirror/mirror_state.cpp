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
Result<std::int64_t> read_time(const JsonView& view, const char* key) {
    constexpr Millis kLatest = 7'000'000'000'000;
    TRY(const auto time, view.integer(key));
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

Result<void> read_phase(const JsonView& view, Phase& phase) {
    TRY(const auto name, view.string("phase"));
    const auto* const found = std::ranges::find(kPhases, name);
    if (found == kPhases.end()) {
        return fail(ErrorKind::invalid, "/phase: is not known to this version of Ballast");
    }
    phase = static_cast<Phase>(found - kPhases.begin());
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
    return {};
}

Result<void> read_progress(const JsonView& view, TopicProgress& progress) {
    TRY(progress.deleted, view.integer("deleted"));
    TRY(progress.doubt, view.string("doubt"));
    TRY(const auto partitions, view.objects("partitions"));
    for (const auto& entry : partitions) {
        auto& partition = progress.partitions.emplace_back();
        TRY(partition.done, entry.integer("done"));
        TRY(partition.waits_since, read_time(entry, "waits"));
        TRY(partition.target_end, entry.integer("target_end"));
    }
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

// A key of a later version is ignored.
Result<void> read_state_record(const std::string& key, const std::string& text,
                               MirrorState& state) {
    TRY(const auto json, parse_json(text));
    const JsonView view(json);
    const auto kind = key.substr(0, key.find(':'));
    const auto rest = key.substr(std::min(key.size(), kind.size() + 1));
    return kind == "mirror"     ? read_definition(view, state.definition)
           : kind == "phase"    ? read_phase(view, state.phase)
           : kind == "reading"  ? read_reading(view, state.reading)
           : kind == "topic"    ? read_mirrored_topic(view, state.topics[rest])
           : kind == "progress" ? read_progress(view, state.progress[rest])
           : kind == "group"    ? read_positions(view, rest, state.groups)
           : kind == "given"    ? read_positions(view, rest, state.given)
                                : Result<void>();
}

Json::Value object_of(std::initializer_list<std::pair<const char*, Json::Value>> members) {
    Json::Value out;
    for (const auto& [name, value] : members) {
        out[name] = value;
    }
    return out;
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

std::int32_t partition_of_key(std::string_view key) {
    return key.contains(':') ? 1 : 0;
}

void put(Records& records, const Definition& definition) {
    records["mirror"] = to_json(object_of({{"bootstrap", definition.bootstrap},
                                           {"cluster_id", definition.cluster_id},
                                           {"topics", definition.topics},
                                           {"groups", definition.groups},
                                           {"user", definition.user}}));
}

void put(Records& records, Phase phase) {
    records["phase"] = to_json(object_of({{"phase", std::string(to_string(phase))}}));
}

void put(Records& records, const Reading& reading) {
    auto out = object_of({{"written", reading.written},
                          {"measured", reading.measured},
                          {"translated", reading.translated},
                          {"records", reading.records},
                          {"seconds", reading.seconds},
                          {"running", reading.is_running},
                          {"reaches_source", reading.reaches_source},
                          {"failure", reading.failure}});
    for (const auto& [code, message] : reading.problems) {
        out["problems"].append(object_of({{"code", code}, {"message", message}}));
    }
    records["reading"] = to_json(out);
}

void put(Records& records, const std::string& id, const MirroredTopic& topic) {
    records["topic:" + id] = to_json(object_of({{"name", topic.name},
                                                {"source_id", topic.source_id},
                                                {"partitions", topic.partitions},
                                                {"tombstone_ms", topic.tombstone_ms},
                                                {"created", topic.is_created},
                                                {"append_time", topic.has_append_time}}));
}

void put(Records& records, const std::string& id, const TopicProgress& progress) {
    auto out = object_of({{"deleted", progress.deleted}, {"doubt", progress.doubt}});
    for (const auto& [done, waits_since, target_end] : progress.partitions) {
        out["partitions"].append(
            object_of({{"done", done}, {"waits", waits_since}, {"target_end", target_end}}));
    }
    records["progress:" + id] = to_json(out);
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
                out["partitions"].append(object_of({{"partition", number},
                                                    {"source", position.source},
                                                    {"target", position.target},
                                                    {"exact", position.is_exact}}));
            }
            records[fmt::format("{}:{}:{}", kind, id, group)] = to_json(out);
        }
    }
}

}  // namespace ballast::mirror
