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

// The exports that have to go for an entry of this size, and whether it then fits.
std::pair<std::vector<std::string>, bool> surplus(const Json::Value& data, const std::string& key,
                                                  std::size_t size) {
    auto others = data.getMemberNames();
    std::erase(others, key);
    for (auto most = kMostInventories - (is_export_name(key) ? 1 : 0);; --most) {
        auto gone = beyond_newest(others, most);
        std::size_t bytes = size;
        for (const auto& other : others) {
            if (std::ranges::find(gone, other) == gone.end()) {
                bytes += data[other].asString().size();
            }
        }
        if (bytes <= kInventoryBytes || most == 0) {
            return {std::move(gone), bytes <= kInventoryBytes};
        }
    }
}

Result<void> store_entry(const KubernetesApi& api, const std::string& cluster,
                         const std::string& key, const std::string& text) {
    const auto name = inventories_of(cluster);
    TRY(const auto present, run_here(api.find(kConfigMaps, name)));
    const auto [gone, fits] = surplus(present["data"], key, text.size());
    // A record that an earlier release wrote may be too large already, and must be able to shrink.
    if (!fits && text.size() > present["data"][key].asString().size()) {
        return fail(ErrorKind::refused,
                    fmt::format("ConfigMap {} has no room for {} KiB beside the coordinator's "
                                "records{}",
                                name, text.size() >> 10U,
                                is_export_name(key)
                                    ? "; run `ballast export` to save the inventory to a file"
                                    : ""),
                    kRecordTooLarge);
    }
    auto object = present.isNull() ? new_config_map(cluster, name) : Json::Value();
    object["data"][key] = text;
    for (const auto& old : gone) {
        object["data"][old] = Json::Value();  // null takes it out
    }
    TRY_VOID(
        run_here(api.ask({.verb = present.isNull() ? KubernetesVerb::create : KubernetesVerb::patch,
                          .resource = kConfigMaps,
                          .name = present.isNull() ? "" : name,
                          .body = std::move(object)})));
    return {};
}

}  // namespace

Result<void> keep_inventory(const KubernetesApi& api, const std::string& cluster,
                            const std::string& operation, const std::string& text) {
    return store_entry(api, cluster, operation, text);
}

Result<void> write_config_map_record(const KubernetesApi& api, const std::string& cluster,
                                     Record record, const std::string& text) {
    return store_entry(api, cluster, key_of(record), text);
}

Result<std::string> read_config_map_record(const KubernetesApi& api, const std::string& cluster,
                                           Record record) {
    TRY(const auto object, run_here(api.find(kConfigMaps, inventories_of(cluster))));
    const auto& text = object["data"][key_of(record)];
    if (!text.isString()) {
        return fail(ErrorKind::not_found, fmt::format("there is no record {}", key_of(record)));
    }
    return text.asString();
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
