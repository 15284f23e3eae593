#include "common/kafka/features.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "common/kafka/api.hpp"
#include "common/kafka/codec.hpp"

namespace ballast::kafka {
namespace {

struct ReleaseLevel {
    std::string_view minor;  // the first Kafka that begins with it
    std::string_view feature;
    std::int16_t level;
};

// As `kafka-storage.sh version-mapping` tells them.
constexpr std::array kReleaseLevels{
    ReleaseLevel{"3.0", "metadata.version", 1},    ReleaseLevel{"3.1", "metadata.version", 2},
    ReleaseLevel{"3.2", "metadata.version", 3},    ReleaseLevel{"3.3", "metadata.version", 7},
    ReleaseLevel{"3.4", "metadata.version", 8},    ReleaseLevel{"3.5", "metadata.version", 11},
    ReleaseLevel{"3.6", "metadata.version", 14},   ReleaseLevel{"3.7", "metadata.version", 19},
    ReleaseLevel{"3.8", "metadata.version", 20},   ReleaseLevel{"3.9", "metadata.version", 21},
    ReleaseLevel{"4.0", "metadata.version", 25},   ReleaseLevel{"4.0", "group.version", 1},
    ReleaseLevel{"4.0", "transaction.version", 2}, ReleaseLevel{"4.1", "metadata.version", 27},
    ReleaseLevel{"4.1", kEligibleLeaders, 1},      ReleaseLevel{"4.2", "metadata.version", 29},
    ReleaseLevel{"4.2", "share.version", 1},       ReleaseLevel{"4.2", "streams.version", 1},
    ReleaseLevel{"4.3", "metadata.version", 30},   ReleaseLevel{"4.4", "metadata.version", 33},
    ReleaseLevel{"4.4", "share.version", 2},
};

Result<void> read_feature_error(Reader& reader) {
    const auto error = reader.int16();
    return check_error(error, reader.compact_nullable_string().value_or(""));
}

}  // namespace

std::vector<FeatureLevel> release_levels(std::string_view minor) {
    std::vector<FeatureLevel> levels;
    for (const auto& [since, feature, level] : kReleaseLevels) {
        if (since > minor) {
            continue;
        }
        const auto at = std::ranges::find(levels, feature, &FeatureLevel::name);
        if (at == levels.end()) {
            levels.push_back({std::string(feature), level});
        } else {
            at->level = level;
        }
    }
    return levels;
}

std::string release_of(std::span<const FeatureLevel> supported) {
    const auto highest = level_of(supported, kMetadataVersion);
    std::string_view found;
    for (const auto& [since, feature, level] : kReleaseLevels) {
        if (feature == kMetadataVersion && level <= highest) {
            found = since;
        }
    }
    return highest > level_of(release_levels(kNewestRelease), kMetadataVersion)
               ? ""
               : std::string(found);
}
std::int16_t level_of(std::span<const FeatureLevel> levels, std::string_view feature) {
    const auto at = std::ranges::find(levels, feature, &FeatureLevel::name);
    return at == levels.end() ? std::int16_t{0} : at->level;
}

std::vector<FeatureLevel> levels_above(std::span<const FeatureLevel> levels,
                                       std::span<const FeatureLevel> others) {
    std::vector<FeatureLevel> above;
    std::ranges::copy_if(levels, std::back_inserter(above), [&](const FeatureLevel& feature) {
        return feature.name != "kraft.version" && feature.level > level_of(others, feature.name);
    });
    return above;
}

std::string encode_raise_feature(const FeatureLevel& feature, std::chrono::milliseconds timeout) {
    constexpr std::int8_t kUpgrade = 1;
    Writer body;
    body.timeout(timeout);
    body.compact_array(1);
    body.compact_string(feature.name);
    body.int16(feature.level);
    body.int8(kUpgrade);
    body.no_tags();
    body.boolean(false);  // validate only
    return finish_request(body);
}

Result<void> decode_update_features(std::string_view body) {
    auto reader = begin_response(body);
    auto outcome = read_feature_error(reader);
    for_each_struct(reader, 5, [&] {
        reader.compact_string();
        if (auto one = read_feature_error(reader); outcome) {
            outcome = std::move(one);
        }
    });
    TRY_VOID(finish_response(reader, "UpdateFeatures"));
    return outcome;
}

}  // namespace ballast::kafka
