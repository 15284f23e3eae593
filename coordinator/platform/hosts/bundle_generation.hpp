// The order of a cluster's host bundles, so that an older one cannot undo a newer one.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast {

// In each bundle, on each host, and in the cluster directory that created the bundles.
inline constexpr const char* kBundleFile = "bundle.json";
inline constexpr std::int64_t kMaxGeneration = 1'000'000'000;

// The bundles that one command wrote.
struct BundleSet {
    std::int64_t generation = 0;  // 0: an earlier release wrote them
    // Random. Two copies of a cluster directory can reach the same generation.
    std::string id = {};
    std::int64_t coordinator_since = 0;  // the generation that last moved the coordinator
    bool has_run = false;                // the coordinator has answered at least once
};

std::string to_json(const BundleSet& set);
// Errors: invalid.
Result<BundleSet> parse_bundle_set(std::string_view text);
// Generation 0 if the directory has no such file. Errors: invalid, io.
Result<BundleSet> read_bundle_set(const std::filesystem::path& directory);

// Both sets belong to the same cluster. Errors: refused.
Result<void> check_not_older(const BundleSet& offered, const BundleSet& installed);

// Whether two PEM files have a certificate in common, as they do throughout a CA rotation.
bool share_certificate(std::string_view one, std::string_view other);

}  // namespace ballast
