// What every node remembers about the cluster as a whole, so that an outdated or replaced
// coordinator cannot take the cluster back. docs/architecture.md has the rules.
#pragma once

#include <json/forwards.h>
#include <cstdint>
#include <filesystem>
#include <string>
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast {

// A cluster configuration and its members, once the change to them is complete.
struct DesiredState {
    int generation = 0;  // This is the number of its revision, or 0 if it has none.
    std::string configuration = {};
    std::string members = {};  // This is nodes.json, which a cluster on one host does not have.
};

inline constexpr std::size_t kLargestDesiredState = std::size_t{4} << 20U;
inline constexpr int kHighestGeneration = 1'000'000'000;

Json::Value to_json_value(const DesiredState& state);
// Errors: invalid.
Result<DesiredState> parse_desired_state(std::string_view json);
// A node that has not stored one yet has generation 0 and the configuration of its next start.
// Errors: not_found, io.
Result<DesiredState> read_desired_state(const NodeFolder& node);
// Errors: refused (GENERATION_OUTDATED) unless it is newer than the stored one or the same; io.
Result<void> store_desired_state(const NodeFolder& node, const DesiredState& state,
                                 FileCalls& calls = system_files());

// Where the coordinator runs. Each move to another host raises the number.
struct CoordinatorPlacement {
    std::int64_t number = 0;
    std::string address = {};

    bool operator==(const CoordinatorPlacement&) const = default;
};

// The header and the file both contain "NUMBER ADDRESS".
inline constexpr const char* kPlacementHeader = "ballast-placement";
inline constexpr const char* kPlacementFile = "placement";
inline constexpr const char* kCoordinatorReplaced = "COORDINATOR_REPLACED";

std::string to_string(const CoordinatorPlacement& placement);
// Anything invalid counts as placement 0, and so does a missing file.
CoordinatorPlacement parse_placement(std::string_view text);
CoordinatorPlacement load_placement(const std::filesystem::path& directory);
Result<void> store_placement(const std::filesystem::path& directory,
                             const CoordinatorPlacement& placement);
// The number is at least the time in seconds, so that it also exceeds placements that `last`
// missed.
CoordinatorPlacement next_placement(const CoordinatorPlacement& last, std::string address,
                                    WallTime now);
Error replaced_by(const std::string& address);

}  // namespace ballast
