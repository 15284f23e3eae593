#include "coordinator/platform/kubernetes/volume_sizes.hpp"

#include <json/value.h>

#include "common/base/units.hpp"

namespace ballast::coordinator {

std::optional<std::string> size_to_grow_to(const Json::Value& stateful_set,
                                           const Json::Value& claim) {
    const auto wish = stateful_set["metadata"]["annotations"]["ballast.dev/storage"].asString();
    const auto wanted = parse_size(wish);
    const auto asked = parse_size(claim["spec"]["resources"]["requests"]["storage"].asString());
    return wanted && asked && *wanted > *asked ? std::optional(wish) : std::nullopt;
}

}  // namespace ballast::coordinator
