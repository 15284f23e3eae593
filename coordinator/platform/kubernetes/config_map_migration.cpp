#include "coordinator/platform/kubernetes/config_map_migration.hpp"

#include <json/value.h>

#include <array>
#include <atomic>
#include <cstdint>
#include <set>
#include <utility>

#include "common/document/secrets.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/sealed_state.hpp"
#include "coordinator/state/directory_migration.hpp"
#include "coordinator/store/records.hpp"

namespace ballast::coordinator {
namespace {

// Earlier releases did not tell Argo CD and Flux to keep these objects.
Result<void> protect_state(const KubernetesApi& api, const std::string& cluster) {
    constexpr std::array<std::pair<KubernetesResource, const char*>, 6> kState{
        {{kSecrets, "-ca"},
         {kSecrets, "-nodes"},
         {kSecrets, "-user-credentials"},
         {kConfigMaps, "-born"},
         {kConfigMaps, "-operations"},
         {kConfigMaps, "-inventories"}}};
    for (const auto& [resource, suffix] : kState) {
        TRY(auto object, run_here(api.find(resource, cluster + suffix)));
        TRY_VOID(run_here(protect_object(api, resource, std::move(object))));
    }
    return {};
}

// Earlier releases stored literal secrets as they are, both here and in the journal.
Result<void> seal_configuration(const KubernetesApi& api, const std::string& cluster) {
    TRY(const auto mark, run_here(fetch_mark(api, cluster)));
    return mark && !document::literal_secrets(mark->files.document).empty()
               ? run_here(patch_mark(api, cluster, to_data(mark->files.document)))
               : Result<void>();
}

Result<void> seal_operations(const KubernetesApi& api, const std::string& cluster) {
    TRY(const auto object, run_here(api.find(kConfigMaps, journal_of(cluster))));
    std::set<std::uint64_t> exposed;
    for (const auto& text : object["data"]) {
        if (const auto operation = read_operation(text.asString());
            operation && has_literal_secret(to_json_value(*operation))) {
            exposed.insert(operation->number);
        }
    }
    if (exposed.empty()) {
        return {};
    }
    std::atomic<bool> is_replaced = false;
    const auto journal = make_config_map_journal(api, cluster, is_replaced);
    TRY(const auto kept, journal->load());
    for (const auto& operation : kept.operations) {
        TRY_VOID(exposed.contains(operation.number) ? journal->save(operation) : Result<void>());
    }
    return {};
}

Result<void> migrate_record_key(const KubernetesApi& api, const std::string& cluster) {
    const auto* const key = key_of(Record::applied_declarations);
    TRY(const auto object, run_here(api.find(kConfigMaps, inventories_of(cluster))));
    const auto record = migrated_record(object["data"][key].asString());
    if (!record) {
        return {};
    }
    Json::Value change;
    change["metadata"]["resourceVersion"] = object["metadata"]["resourceVersion"];
    change["data"][key] = *record;
    return run_here(api.patch(kConfigMaps, inventories_of(cluster), std::move(change)));
}

}  // namespace

Result<void> migrate_config_maps(const KubernetesApi& api, const std::string& cluster) {
    TRY_VOID(protect_state(api, cluster));
    TRY_VOID(seal_configuration(api, cluster));
    TRY_VOID(seal_operations(api, cluster));
    return migrate_record_key(api, cluster);
}

}  // namespace ballast::coordinator
