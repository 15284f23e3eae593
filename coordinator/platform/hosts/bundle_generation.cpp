#include "coordinator/platform/hosts/bundle_generation.hpp"

#include <fmt/format.h>

#include "common/agent_api/members.hpp"
#include "common/base/files.hpp"

namespace ballast {

void members(auto& json, BundleSet& set) {
    json.required("generation", set.generation);
    json.required("id", set.id);
    json("coordinator_since", set.coordinator_since);
    json("has_run", set.has_run);
}

std::string to_json(const BundleSet& set) {
    return to_json(agent_api::to_object(set), true) + "\n";
}

Result<BundleSet> parse_bundle_set(std::string_view text) {
    TRY(auto set, agent_api::read_message<BundleSet>(text));
    if (set.generation < 0 || set.generation > 2 * kMaxGeneration) {
        return fail(ErrorKind::invalid, "the generation is out of range");
    }
    return set;
}

Result<BundleSet> read_bundle_set(const std::filesystem::path& directory) {
    const auto file = directory / kBundleFile;
    const auto text = read_file(file);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<BundleSet>()
                                                         : std::unexpected(text.error());
    }
    return in_context(parse_bundle_set(*text), file.string());
}

Result<void> check_not_older(const BundleSet& offered, const BundleSet& installed) {
    if (offered.generation > installed.generation ||
        (offered.generation == installed.generation && offered.id == installed.id)) {
        return {};
    }
    const auto why = offered.generation == 0
                         ? std::string("comes from an earlier release and has no generation")
                     : offered.generation < installed.generation
                         ? fmt::format("has the older generation {}", offered.generation)
                         : std::string(
                               "has that generation too, but another copy of the cluster directory "
                               "created it");
    return fail(
        ErrorKind::refused,
        fmt::format("nothing was changed: this host has bundle generation {}, and this bundle {}. "
                    "Install the newest bundle, or create one with `ballast nodes prepare`. If "
                    "this is the newest one, the cluster directory that created it is out of "
                    "date: import the newest operator bundle there with `ballast context add`, or "
                    "check its hosts file and run `ballast nodes prepare` with `--generation {}`",
                    installed.generation, why, installed.generation + 1));
}

bool share_certificate(std::string_view one, std::string_view other) {
    constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
    for (auto begin = one.find(kBegin); begin != std::string_view::npos;
         begin = one.find(kBegin, begin + 1)) {
        if (other.contains(one.substr(begin, one.find("-----END", begin) - begin))) {
            return true;
        }
    }
    return false;
}

}  // namespace ballast
