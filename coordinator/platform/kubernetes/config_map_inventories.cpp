#include "coordinator/platform/kubernetes/config_map_inventories.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "common/net/run_here.hpp"
#include "coordinator/store/kept_inventories.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kMostInventories = 5;
constexpr std::size_t kInventoryBytes = std::size_t{900} << 10U;  // of 1 MiB

// Those that have to go for another one of this size.
std::vector<std::string> surplus(const Json::Value& data, const std::string& operation,
                                 std::size_t size) {
    auto others = data.getMemberNames();
    std::erase(others, operation);
    std::vector<std::string> gone;
    for (std::size_t most = kMostInventories - 1;; --most) {
        gone = beyond_newest(others, most);
        std::size_t bytes = size;
        for (const auto& other : others) {
            if (std::ranges::find(gone, other) == gone.end()) {
                bytes += data[other].asString().size();
            }
        }
        if (bytes <= kInventoryBytes || most == 0) {
            return gone;
        }
    }
}

}  // namespace

Result<void> keep_inventory(const KubernetesApi& api, const std::string& cluster,
                            const std::string& operation, const std::string& text) {
    if (text.size() > kInventoryBytes) {
        return fail(ErrorKind::refused,
                    fmt::format("{} KiB is more than a Kubernetes object can hold; run `ballast "
                                "export` to save the inventory to a file",
                                text.size() >> 10U));
    }
    const auto name = inventories_of(cluster);
    const auto present = run_here(api.ask({.resource = kConfigMaps, .name = name}));
    if (!present && present.error().kind != ErrorKind::not_found) {
        return std::unexpected(present.error());
    }
    if (present) {
        Json::Value object;
        object["data"][operation] = text;
        for (const auto& old : surplus((*present)["data"], operation, text.size())) {
            object["data"][old] = Json::Value();  // null takes it out
        }
        const auto written = run_here(api.ask({.verb = KubernetesVerb::patch,
                                               .resource = kConfigMaps,
                                               .name = name,
                                               .body = std::move(object)}));
        return written ? Result<void>{} : std::unexpected(written.error());
    }
    auto object = new_config_map(cluster, name);
    object["data"][operation] = text;
    const auto made = run_here(api.ask(
        {.verb = KubernetesVerb::create, .resource = kConfigMaps, .body = std::move(object)}));
    return made ? Result<void>{} : std::unexpected(made.error());
}

Result<std::string> kept_inventory(const KubernetesApi& api, const std::string& cluster,
                                   const std::string& operation) {
    const auto object =
        run_here(api.ask({.resource = kConfigMaps, .name = inventories_of(cluster)}));
    if (!object && object.error().kind != ErrorKind::not_found) {
        return std::unexpected(object.error());
    }
    if (!object || !(*object)["data"].isMember(operation)) {
        return std::unexpected(not_kept(operation, kMostInventories));
    }
    return (*object)["data"][operation].asString();
}

}  // namespace ballast::coordinator
