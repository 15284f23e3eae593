// ApiVersions (key 18): what a broker understands. A broker that does not know version 3 answers in
// version 0 with error 35 and we ask again with version 0 (KIP-511).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/features.hpp"

namespace ballast::kafka {

struct ApiVersions {
    std::int16_t error = 0;
    std::vector<VersionRange> ranges;
    std::vector<FeatureLevel> features = {};   // that the cluster has finalized
    std::vector<FeatureLevel> supported = {};  // the highest levels that this node supports
    // On a KRaft broker, this is the offset of the metadata image from which it answers.
    std::int64_t features_epoch = -1;
};

std::string encode_api_versions(std::int16_t version, std::size_t padding = 0);
// Errors: invalid.
Result<ApiVersions> decode_api_versions(std::int16_t version, std::string_view body);

}  // namespace ballast::kafka
