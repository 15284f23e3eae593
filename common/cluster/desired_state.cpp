#include "common/cluster/desired_state.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/agent_api/members.hpp"
#include "common/base/text.hpp"
#include "common/net/address.hpp"

namespace ballast {
namespace {

std::filesystem::path desired_state_file(const NodeFolder& node) {
    return node.state() / "desired.json";
}

}  // namespace

void members(auto& json, DesiredState& state) {
    json.within("generation", state.generation, 0, kHighestGeneration);
    json.required("configuration", state.configuration);
    json("members", state.members);
}

Json::Value to_json_value(const DesiredState& state) {
    return agent_api::to_object(state);
}

Result<DesiredState> parse_desired_state(std::string_view json) {
    return agent_api::read_message<DesiredState>(json, {.bytes = kLargestDesiredState});
}

Result<DesiredState> read_desired_state(const NodeFolder& node) {
    if (auto stored = parse_desired_state(read_file(desired_state_file(node)).value_or(""))) {
        return stored;
    }
    DesiredState state{.members = read_file(node.nodes()).value_or("")};
    TRY(state.configuration, read_file(node.accepted()));
    // An offer for a command is part of an unfinished change.
    if (const auto offer =
            parse_json(read_file(node.state() / file_name::kNextDocument).value_or(""),
                       {.bytes = kLargestDesiredState});
        offer && JsonView(*offer).string("command") == "") {
        state.configuration = JsonView(*offer).string("document").value_or(state.configuration);
    }
    return state;
}

Result<void> store_desired_state(const NodeFolder& node, const DesiredState& state,
                                 FileCalls& calls) {
    const auto stored = read_desired_state(node).value_or(DesiredState{});
    if (state.generation > stored.generation) {
        return write_file_durably(desired_state_file(node), to_json(to_json_value(state)),
                                  kPrivateFile, calls);
    }
    if (state.generation == stored.generation && state.configuration == stored.configuration) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format(
            "this node has generation {} of the desired state, and accepts only a higher one",
            stored.generation),
        "GENERATION_OUTDATED");
}

std::string to_string(const CoordinatorPlacement& placement) {
    return fmt::format("{} {}", placement.number, placement.address);
}

CoordinatorPlacement parse_placement(std::string_view text) {
    constexpr std::int64_t kHighestPlacement = std::int64_t{1} << 53U;
    const auto parts = split(trim(text), ' ');
    const auto number = parse_integer(parts.front()).value_or(0);
    if (parts.size() != 2 || number < 1 || number > kHighestPlacement ||
        !check_address(std::string(parts.back()))) {
        return {};
    }
    return {.number = number, .address = std::string(parts.back())};
}

CoordinatorPlacement load_placement(const std::filesystem::path& directory) {
    return parse_placement(read_file(directory / kPlacementFile).value_or(""));
}

Result<void> store_placement(const std::filesystem::path& directory,
                             const CoordinatorPlacement& placement) {
    return write_file_durably(directory / kPlacementFile, to_string(placement) + "\n",
                              kPrivateFile);
}

CoordinatorPlacement next_placement(const CoordinatorPlacement& last, std::string address,
                                    WallTime now) {
    return {.number =
                std::max<std::int64_t>(last.number + 1, std::chrono::system_clock::to_time_t(now)),
            .address = std::move(address)};
}

Error replaced_by(const std::string& address) {
    return {ErrorKind::refused,
            fmt::format("this coordinator was replaced by the one on {}, so it can change nothing",
                        address),
            kCoordinatorReplaced};
}

}  // namespace ballast
