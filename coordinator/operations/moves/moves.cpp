#include "coordinator/operations/moves/moves.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/value.h>

#include <algorithm>
#include <map>

#include "common/agent_api/members.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {
namespace {

using Ids = std::vector<std::int32_t>;
using DiskMoveList = std::shared_ptr<const std::vector<DiskMove>>;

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
                    fmt::format("'{}' is not a valid move for topic {}", line, topic));
    }
    return PartitionMove{.topic = topic,
                         .partition = static_cast<std::int32_t>(*partition),
                         .from = *from,
                         .to = *to,
                         .bytes = *bytes};
}

// "3 7 0 1 1000": partition, broker, both directories by their places, bytes.
void put_disk_moves(const DiskMoveList& moves, Json::Value& out) {
    std::map<std::string, Json::ArrayIndex> places;
    const auto place = [&](const std::string& path) {
        const auto [at, is_new] = places.try_emplace(path, places.size());
        if (is_new) {
            out["directories"].append(path);
        }
        return at->second;
    };
    for (const auto& move : *moves) {
        const auto from = place(move.from);
        const auto to = place(move.to);
        auto& topic = out["on_disks"][move.topic];
        topic.append(
            fmt::format("{} {} {} {} {}", move.partition, move.broker, from, to, move.bytes));
    }
}

Result<DiskMoveList> read_disk_moves(const Json::Value& value) {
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
                return fail(ErrorKind::invalid,
                            fmt::format("/on_disks/{}: '{}' is not a valid move", topic, line));
            }
            moves.push_back({.topic = topic,
                             .partition = static_cast<std::int32_t>(numbers[0]),
                             .from = directories[static_cast<std::size_t>(numbers[2])],
                             .to = directories[static_cast<std::size_t>(numbers[3])],
                             .bytes = numbers[4],
                             .broker = static_cast<std::int32_t>(numbers[1])});
        }
    }
    return std::make_shared<const std::vector<DiskMove>>(std::move(moves));
}

auto as_id_list(Ids& ids) {
    return agent_api::Converted{
        ids, [](const Ids& all) { return fmt::format("{}", fmt::join(all, ",")); },
        [](const std::string& text) {
            const auto all = text.empty() ? Ids{} : parse_ids(text);
            return all ? Result<Ids>(*all)
                       : fail(ErrorKind::invalid, "must be a list of broker IDs");
        }};
}

auto as_lines(MoveList& moves) {
    return agent_api::Converted{
        moves, [](const MoveList& all) { return moves_by_topic(*all); },
        [](const LinesByTopic& topics) -> Result<MoveList> {
            TRY(auto all, read_moves_by_topic(topics));
            return std::make_shared<const std::vector<PartitionMove>>(std::move(all));
        }};
}

auto as_copy(std::shared_ptr<const RebalanceOptions>& request) {
    return agent_api::Converted{request, [](const auto& shared) { return *shared; },
                                [](const RebalanceOptions& copy) {
                                    return std::make_shared<const RebalanceOptions>(copy);
                                }};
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

LinesByTopic moves_by_topic(const std::vector<PartitionMove>& moves) {
    LinesByTopic topics;
    for (const auto& move : moves) {
        topics[move.topic].push_back(to_line(move));
    }
    return topics;
}

Result<std::vector<PartitionMove>> read_moves_by_topic(const LinesByTopic& topics) {
    std::vector<PartitionMove> all;
    for (const auto& [topic, lines] : topics) {
        for (const auto& line : lines) {
            TRY(auto move, parse_line(topic, line));
            all.push_back(std::move(move));
        }
    }
    return all;
}

void members(auto& json, RebalanceOptions& request) {
    json("leave", request.leave);
    json("exclude", request.exclude);
    json.required("topic", request.topic);
    json.required("replicas", request.replicas);
    json("leaders", request.leaders);
    json("disks", request.disks);
    json.required("empty", request.empty);
    json("accept_fewer_replicas", request.accepts_fewer_replicas);
    json("only_required", request.only_required);
}

void members(auto& json, Moves& moves) {
    json.required("limit", moves.limit);
    json("back", moves.back);
    json.required("limited_brokers", as_id_list(moves.limited_brokers));
    json("limited_topics", moves.limited_topics);
    json.required("topics", as_lines(moves.all));
    if (json.has("on_disks", moves.on_disks != nullptr)) {
        json.delegate(moves.on_disks, put_disk_moves, read_disk_moves);
    }
    if (json.has("rounds", moves.round > 1 || moves.later > 0)) {
        json.object("rounds", [&](auto& rounds) {
            rounds.required("current", moves.round);
            rounds.required("later", agent_api::clamped(moves.later, 0, INT64_MAX));
            if (rounds.has("request", moves.request && moves.request->given.empty())) {
                rounds("request", as_copy(moves.request));
            }
        });
    }
}

Json::Value to_json_value(const Moves& moves) {
    return agent_api::to_object(moves);
}

Result<Moves> read_moves(const Json::Value& value) {
    return agent_api::from_object<Moves>(value);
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
