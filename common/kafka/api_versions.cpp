#include "common/kafka/api_versions.hpp"

#include <algorithm>

#include "common/base/version.hpp"
#include "common/kafka/migration_flag.hpp"

namespace ballast::kafka {
namespace {

void read_features(Reader& tags, ApiVersions& response) {
    constexpr std::uint32_t kSupportedFeatures = 0;
    constexpr std::uint32_t kFeaturesEpoch = 1;
    constexpr std::uint32_t kFinalizedFeatures = 2;
    constexpr std::uint32_t kZkMigrationReady = 3;
    for (auto left = tags.unsigned_varint(); left > 0 && !tags.failed(); --left) {
        const auto tag = tags.unsigned_varint();
        Reader field(tags.raw(tags.unsigned_varint()));
        if (tag == kFeaturesEpoch) {
            response.features_epoch = field.int64();
        }
        if (tag == kZkMigrationReady && field.int8() != 0) {
            response.supported.push_back({.name = kZooKeeperMigration, .level = 1});
        }
        if (tag != kSupportedFeatures && tag != kFinalizedFeatures) {
            continue;
        }
        (tag == kFinalizedFeatures ? response.features : response.supported) =
            field.compact_elements(6, [](Reader& in) {
                FeatureLevel feature{.name = in.compact_string(), .level = in.int16()};
                // The two lists have the ends of the range in opposite orders.
                feature.level = std::max(feature.level, in.int16());
                in.skip_tags();
                return feature;
            });
        if (field.failed()) {
            tags.set_error("its features cannot be read");
        }
    }
}

}  // namespace

std::string encode_api_versions(std::int16_t version, std::size_t padding) {
    Writer body;
    if (version >= 3) {
        body.compact_string("ballast");
        body.compact_string(ballast::version());
        body.padding_tag(padding);
    }
    return body.take();
}

Result<ApiVersions> decode_api_versions(std::int16_t version, std::string_view body) {
    Reader reader(body);
    ApiVersions response;
    response.error = reader.int16();
    const bool flexible = version >= 3;
    const auto count = flexible ? reader.compact_array(7) : reader.array(6);
    response.ranges.reserve(count);
    for (std::size_t i = 0; i < count && !reader.failed(); ++i) {
        VersionRange range;
        range.key = reader.int16();
        range.min = reader.int16();
        range.max = reader.int16();
        if (flexible) {
            reader.skip_tags();
        }
        response.ranges.push_back(range);
    }
    if (version >= 1) {
        reader.int32();  // throttle time
    }
    if (flexible) {
        read_features(reader, response);
    }
    TRY_VOID(reader.finish("ApiVersions"));
    return response;
}

}  // namespace ballast::kafka
