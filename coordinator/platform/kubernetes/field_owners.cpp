#include "coordinator/platform/kubernetes/field_owners.hpp"

#include <algorithm>

#include "common/base/json.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr const char* kTemporaryManager = "ballast-for-chart";
constexpr const char* kFormerOwners = "ballast.dev/field-owners";

// NOLINTNEXTLINE(misc-no-recursion): parse_json() has limited the depth.
void add_fields(Json::Value& into, const Json::Value& fields) {
    into = into.isObject() ? std::move(into) : Json::Value(Json::objectValue);
    for (const auto& name : fields.getMemberNames()) {
        add_fields(into[name], fields[name]);
    }
}

bool is_same_manager(const Json::Value& one, const Json::Value& other) {
    return one["manager"] == other["manager"] && one["operation"] == other["operation"] &&
           one["subresource"] == other["subresource"];
}

// Other tools may own single annotations, but only the chart's manager has this label.
bool is_charts_manager(const Json::Value& entry) {
    return entry["fieldsV1"]["f:metadata"]["f:labels"].isMember(std::string("f:") + kInstanceLabel);
}

net::awaitable<Result<Json::Value>> write_for_chart(KubernetesApi api, KubernetesCall call) {
    call.query["fieldManager"] = kTemporaryManager;
    CO_TRY(auto written, co_await api.ask(call));
    // This fails if a controller has written the status meanwhile. The next look repeats it.
    (void)co_await give_fields_back(api, call.resource, written);
    co_return written;
}

}  // namespace

void record_field_owners(const Json::Value& object, Json::Value& copy) {
    if (object["metadata"]["annotations"].isMember(kFormerOwners)) {
        return;  // It was just restored, and the copy has the annotation too.
    }
    Json::Value owners(Json::arrayValue);
    for (auto entry : object["metadata"]["managedFields"]) {
        if (is_charts_manager(entry) && entry["manager"] != kTemporaryManager) {
            entry.removeMember("time");
            owners.append(std::move(entry));
        }
    }
    copy["metadata"]["annotations"][kFormerOwners] = to_json(owners);
}

bool chart_owned_annotation(const Json::Value& copy, const std::string& key) {
    return copy["metadata"]["annotations"][kFormerOwners].asString().contains("\"f:" + key + "\"");
}

Json::Value field_owners_patch(const Json::Value& object) {
    const auto& metadata = object["metadata"];
    Json::Value written;
    std::vector<Json::Value> owners;
    for (const auto& entry : metadata["managedFields"]) {
        if (entry["manager"] == kTemporaryManager) {
            written = entry;
        } else {
            owners.push_back(entry);
        }
    }
    if (written.isNull()) {
        return {};
    }
    Json::Value patch;
    const auto& recorded = metadata["annotations"][kFormerOwners];
    const auto former = parse_json(recorded.asString()).value_or(Json::Value());
    for (const auto& entry : former) {
        const auto is_same = [&](const Json::Value& one) { return is_same_manager(one, entry); };
        if (entry.isObject() && std::ranges::none_of(owners, is_same)) {
            owners.push_back(entry);
        }
    }
    const auto chart = std::ranges::find_if(owners, is_charts_manager);
    if (chart == owners.end()) {
        written["manager"] = "ballast-coordinator-restored";  // An empty list would be ignored.
        owners.push_back(written);
    } else if (recorded.isNull()) {
        add_fields((*chart)["fieldsV1"], written["fieldsV1"]);
    }
    if (!recorded.isNull()) {
        patch["metadata"]["annotations"][kFormerOwners] = Json::Value();
    }
    patch["metadata"]["resourceVersion"] = metadata["resourceVersion"];
    for (auto& owner : owners) {
        patch["metadata"]["managedFields"].append(std::move(owner));
    }
    return patch;
}

net::awaitable<Result<void>> give_fields_back(KubernetesApi api, KubernetesResource resource,
                                              Json::Value object) {
    auto patch = field_owners_patch(object);
    if (patch.isNull()) {
        co_return Result<void>{};
    }
    const auto done = co_await api.patch(resource, name_of(object), std::move(patch));
    co_return !done && done.error().code == kConflict ? Result<void>() : done;
}

net::awaitable<Result<Json::Value>> create_from_copy(KubernetesApi api, KubernetesResource resource,
                                                     Json::Value copy) {
    co_return co_await write_for_chart(
        api, {.verb = KubernetesVerb::create, .resource = resource, .body = std::move(copy)});
}

net::awaitable<Result<void>> patch_chart_fields(KubernetesApi api, KubernetesResource resource,
                                                std::string name, Json::Value change) {
    CO_TRY_VOID(co_await write_for_chart(api, {.verb = KubernetesVerb::patch,
                                               .resource = resource,
                                               .name = std::move(name),
                                               .body = std::move(change)}));
    co_return Result<void>{};
}

}  // namespace ballast::coordinator
