#include "coordinator/operations/moves/moves.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/value.h>

#include <algorithm>
#include <map>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {
namespace {

using Ids = std::vector<std::int32_t>;

// "3 0,1,2 0,1,4 1000": a journal's row may have 10,000 of them.
std::string to_line(const PartitionMove& move) {
    return fmt::format("{} {} {} {}", move.partition, fmt::join(move.from, ","),
                       fmt::join(move.to, ","), move.bytes);
}

std::optional<Ids> parse_ids(std::string_view text) {
    Ids ids;
    for (const auto part : split(text, ',')) {
        const auto id = parse_integer(part);
        if (!id) {
            return std::nullopt;
        }
        ids.push_back(static_cast<std::int32_t>(*id));
    }
    return ids;
}

Result<PartitionMove> parse_line(const std::string& topic, std::string_view line) {
    const auto parts = split(line, ' ');
    const auto partition = parse_integer(parts.front());
    const auto from = parts.size() == 4 ? parse_ids(parts[1]) : std::nullopt;
    const auto to = parts.size() == 4 ? parse_ids(parts[2]) : std::nullopt;
    const auto bytes = parse_integer(parts.back());
    if (!partition || !from || !to || !bytes) {
        return fail(ErrorKind::invalid,
                    fmt::format("/moves/topics/{}: '{}' is not a valid move", topic, line));
    }
    return PartitionMove{.topic = topic,
                         .partition = static_cast<std::int32_t>(*partition),
                         .from = *from,
                         .to = *to,
                         .bytes = *bytes};
}

// "3 7 0 1 1000": partition, broker, both directories by their places, bytes.
void put_disk_moves(const std::vector<DiskMove>& moves, Json::Value& out) {
    std::map<std::string, Json::ArrayIndex> places;
    const auto place = [&](const std::string& path) {
        const auto [at, is_new] = places.try_emplace(path, places.size());
        if (is_new) {
            out["directories"].append(path);
        }
        return at->second;
    };
    for (const auto& move : moves) {
        const auto from = place(move.from);
        const auto to = place(move.to);
        auto& topic = out["on_disks"][move.topic];
        topic.append(
            fmt::format("{} {} {} {} {}", move.partition, move.broker, from, to, move.bytes));
    }
}

Result<std::vector<DiskMove>> read_disk_moves(const Json::Value& value) {
    TRY(const auto directories, JsonView(value).strings("directories"));
    TRY(const auto topics, JsonView(value).object("on_disks"));
    const auto known = std::ssize(directories);
    std::vector<DiskMove> moves;
    for (const auto& topic : value["on_disks"].getMemberNames()) {
        TRY(const auto lines, topics.strings(topic.c_str()));
        for (const auto& line : lines) {
            std::vector<std::int64_t> numbers;
            for (const auto part : split(line, ' ')) {
                numbers.push_back(parse_integer(part).value_or(-1));
            }
            if (numbers.size() != 5 || std::ranges::min(numbers) < 0 ||
                std::max(numbers[2], numbers[3]) >= known) {
                return fail(
                    ErrorKind::invalid,
                    fmt::format("/moves/on_disks/{}: '{}' is not a valid move", topic, line));
            }
            moves.push_back({.topic = topic,
                             .partition = static_cast<std::int32_t>(numbers[0]),
                             .from = directories[static_cast<std::size_t>(numbers[2])],
                             .to = directories[static_cast<std::size_t>(numbers[3])],
                             .bytes = numbers[4],
                             .broker = static_cast<std::int32_t>(numbers[1])});
        }
    }
    return moves;
}

Json::Value request_value(const RebalanceOptions& request) {
    return json_object({{"leave", text_array(request.leave)},
                        {"exclude", text_array(request.exclude)},
                        {"topic", request.topic},
                        {"replicas", request.replicas},
                        {"leaders", request.leaders},
                        {"disks", request.disks},
                        {"empty", request.empty},
                        {"accept_fewer_replicas", request.accepts_fewer_replicas},
                        {"only_required", request.only_required}});
}

Result<RebalanceOptions> read_stored_request(const JsonView& view) {
    RebalanceOptions request;
    TRY(request.leave, view.strings("leave"));
    TRY(request.exclude, view.strings("exclude"));
    TRY(request.topic, view.string("topic"));
    TRY(const auto replicas, view.integer("replicas"));
    request.replicas = static_cast<int>(replicas);
    TRY(request.leaders, view.boolean_or("leaders", false));
    TRY(request.disks, view.boolean_or("disks", false));
    TRY(request.empty, view.string("empty"));
    TRY(request.accepts_fewer_replicas, view.boolean_or("accept_fewer_replicas", false));
    TRY(request.only_required, view.boolean_or("only_required", false));
    return request;
}

Result<void> read_rounds(const JsonView& view, Moves& moves) {
    TRY(const auto round, view.integer("current"));
    TRY(const auto later, view.integer("later"));
    moves.round = static_cast<int>(round);
    moves.later = static_cast<std::size_t>(std::max<std::int64_t>(later, 0));
    if (view.has("request")) {
        TRY(const auto stored, view.object("request"));
        TRY(auto request, read_stored_request(stored));
        moves.request = std::make_shared<const RebalanceOptions>(std::move(request));
    }
    return {};
}

}  // namespace

std::int64_t Moves::bytes() const {
    std::int64_t sum = 0;
    for (const auto& move : *all) {
        sum += move.bytes * copies_made(move.from, move.to);
    }
    if (on_disks) {
        for (const auto& move : *on_disks) {
            sum += move.bytes;
        }
    }
    return sum;
}

Json::Value moves_by_topic(const std::vector<PartitionMove>& moves) {
    Json::Value out(Json::objectValue);
    for (const auto& move : moves) {
        out[move.topic].append(to_line(move));
    }
    return out;
}

Result<std::vector<PartitionMove>> read_moves_by_topic(const Json::Value& value) {
    std::vector<PartitionMove> all;
    TRY(const auto topics, JsonView(value).object("topics"));
    for (const auto& topic : value["topics"].getMemberNames()) {
        TRY(const auto lines, topics.strings(topic.c_str()));
        for (const auto& line : lines) {
            TRY(auto move, parse_line(topic, line));
            all.push_back(std::move(move));
        }
    }
    return all;
}

Json::Value to_json_value(const Moves& moves) {
    Json::Value out;
    out["limit"] = Json::Int64{moves.limit};
    out["back"] = moves.back;
    out["limited_brokers"] = fmt::format("{}", fmt::join(moves.limited_brokers, ","));
    out["limited_topics"] = moves.limited_topics;
    out["topics"] = moves_by_topic(*moves.all);
    if (moves.on_disks) {
        put_disk_moves(*moves.on_disks, out);
    }
    if (moves.round > 1 || moves.later > 0) {
        out["rounds"]["current"] = moves.round;
        out["rounds"]["later"] = Json::UInt64{moves.later};
        if (moves.request && moves.request->given.empty()) {
            out["rounds"]["request"] = request_value(*moves.request);
        }
    }
    return out;
}

Result<Moves> read_moves(const Json::Value& value) {
    const JsonView view(value);
    Moves moves;
    TRY(moves.limit, view.integer("limit"));
    TRY(moves.back, view.boolean_or("back", false));
    TRY(moves.limited_topics, view.boolean_or("limited_topics", false));
    TRY(const auto brokers, view.string("limited_brokers"));
    const auto limited = brokers.empty() ? Ids{} : parse_ids(brokers);
    if (!limited) {
        return fail(ErrorKind::invalid, "/moves/limited_brokers: must be a list of broker IDs");
    }
    moves.limited_brokers = *limited;
    TRY(auto all, read_moves_by_topic(value));
    moves.all = std::make_shared<const std::vector<PartitionMove>>(std::move(all));
    if (view.has("on_disks")) {
        TRY(auto on_disks, read_disk_moves(value));
        moves.on_disks = std::make_shared<const std::vector<DiskMove>>(std::move(on_disks));
    }
    if (view.has("rounds")) {
        TRY(const auto rounds, view.object("rounds"));
        TRY_VOID(read_rounds(rounds, moves));
    }
    return moves;
}

Result<std::int64_t> read_move_limit(const Json::Value& limit) {
    constexpr std::int64_t kLeastLimit = 1024;
    if (limit.isNull() || limit == "auto") {
        return 0;
    }
    if (!limit.isInt64() || limit.asInt64() < kLeastLimit) {
        return fail(ErrorKind::invalid,
                    fmt::format("/throttle: must be \"auto\" or at least {} bytes per second",
                                kLeastLimit));
    }
    return limit.asInt64();
}

}  // namespace ballast::coordinator
