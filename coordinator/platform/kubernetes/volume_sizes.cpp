#include "coordinator/platform/kubernetes/volume_sizes.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "common/base/units.hpp"

namespace ballast::coordinator {

std::string wanted_size(const Json::Value& stateful_set, const std::string& volume) {
    const auto key = volume == "data" ? "ballast.dev/storage" : "ballast.dev/storage-" + volume;
    return stateful_set["metadata"]["annotations"][key].asString();
}

std::optional<std::string> size_to_grow_to(const Json::Value& stateful_set,
                                           const Json::Value& claim) {
    // A claim is named VOLUME-SET-ORDINAL, and each further volume has an annotation of its own.
    const auto name = claim["metadata"]["name"].asString();
    const auto volume =
        name.substr(0, name.rfind("-" + stateful_set["metadata"]["name"].asString()));
    const auto wish = wanted_size(stateful_set, volume);
    const auto wanted = parse_size(wish);
    const auto asked = parse_size(claim["spec"]["resources"]["requests"]["storage"].asString());
    return wanted && asked && *wanted > *asked ? std::optional(wish) : std::nullopt;
}

Json::Value label_patch(const Json::Value& stateful_set, const Json::Value& claim) {
    const auto wanted =
        parse_json(stateful_set["metadata"]["annotations"]["ballast.dev/claim-labels"].asString());
    Json::Value patch;
    if (!wanted || !wanted->isObject()) {
        return patch;
    }
    for (const auto& key : wanted->getMemberNames()) {
        if (claim["metadata"]["labels"][key] != (*wanted)[key]) {
            patch["metadata"]["labels"][key] = (*wanted)[key];
        }
    }
    return patch;
}

}  // namespace ballast::coordinator
