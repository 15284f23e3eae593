#include "coordinator/platform/kubernetes/pool_storage.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"
#include "coordinator/platform/kubernetes/volume_sizes.hpp"

namespace ballast::coordinator {
namespace {

// Of a claim or a claim template. It is empty for the default class.
std::string class_of(const Json::Value& claim) {
    return claim["spec"]["storageClassName"].asString();
}

std::string class_in_words(const std::string& name) {
    return name.empty() ? "the default class" : "the class " + name;
}

std::string pool_name(const Json::Value& set) {
    return set["metadata"]["labels"][kPoolLabel].asString();
}

// It is empty if the values name none.
std::string wanted_class(const Json::Value& set, const Json::Value& volume) {
    return set["metadata"]["annotations"]["ballast.dev/class-" + name_of(volume)].asString();
}

// A smaller claim is expanded later.
std::string claim_difference(const Json::Value& set, const Json::Value& volume,
                             const Json::Value& claim) {
    if (!class_of(volume).empty() && class_of(claim) != class_of(volume)) {
        return fmt::format("has {} instead of {}", class_in_words(class_of(claim)),
                           class_of(volume));
    }
    const auto size = claim["spec"]["resources"]["requests"]["storage"].asString();
    const auto wanted = wanted_size(set, name_of(volume));
    return parse_size(size).value_or(0) > parse_size(wanted).value_or(INT64_MAX)
               ? fmt::format("has {} instead of {}", size, wanted)
               : "";
}

}  // namespace

std::string why_storage_differs(const Json::Value& set, const Json::Value& claims,
                                std::span<const std::string> pods, bool has_brokers) {
    const auto name_space = set["metadata"]["namespace"].asString();
    std::string difference;
    std::vector<std::string> unfit;
    for (const auto& volume : set["spec"]["volumeClaimTemplates"]) {
        if (const auto wanted = wanted_class(set, volume);
            !has_brokers && !pods.empty() && !wanted.empty() && wanted != class_of(volume)) {
            return fmt::format(
                "the StatefulSet of the pool {} has {}, but the values name {}; set storage.class "
                "in the pool, run `kubectl delete statefulset {} -n {}`, and apply the values "
                "again",
                pool_name(set), class_in_words(class_of(volume)), wanted, name_of(set), name_space);
        }
        for (const auto& claim : claims) {
            const auto is_its = [&](const std::string& pod) {
                return name_of(claim) == fmt::format("{}-{}", name_of(volume), pod);
            };
            if (const auto why =
                    std::ranges::any_of(pods, is_its) ? claim_difference(set, volume, claim) : "";
                !why.empty()) {
                unfit.push_back(name_of(claim));
                difference = fmt::format("{} {}", name_of(claim), why);
            }
        }
    }
    return unfit.empty() ? ""
                         : fmt::format(
                               "the pool {} would reuse volume claims that differ from its values "
                               "({}); if you no longer need their data, run `kubectl delete pvc {} "
                               "-n {}`",
                               pool_name(set), difference, join(unfit, " "), name_space);
}

std::optional<Notice> pool_class_notice(const Json::Value& set,
                                        std::span<const Json::Value> claims) {
    const int first = set["spec"]["ordinals"]["start"].asInt();
    for (const auto& volume : set["spec"]["volumeClaimTemplates"]) {
        const auto wanted = wanted_class(set, volume);
        for (int id = first; !wanted.empty() && id < first + set["spec"]["replicas"].asInt();
             ++id) {
            const auto name = fmt::format("{}-{}-{}", name_of(volume), name_of(set), id);
            const auto claim = std::ranges::find(claims, name, name_of);
            if (claim != claims.end() && class_of(*claim) != wanted) {
                return Notice{
                    .code = "POOL_CLASS_DIFFERS",
                    .message =
                        fmt::format("the pool {} stays on {} ({}), although the values name {}",
                                    pool_name(set), class_in_words(class_of(*claim)), name, wanted),
                    .next_step =
                        "a pool's class cannot change; to use the other class, add a pool "
                        "that has it, and scale this one to 0"};
            }
        }
    }
    return std::nullopt;
}

}  // namespace ballast::coordinator
