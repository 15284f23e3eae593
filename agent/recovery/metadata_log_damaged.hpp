// The words of this condition, which the checks after a quorum recovery use too.
#pragma once

#include <filesystem>
#include <string>

namespace ballast::agent {

inline constexpr const char* kMetadataDamageCode = "METADATA_LOG_DAMAGED";
// Such a log is replaced in the same way (metadata_log_outdated.cpp).
inline constexpr const char* kMetadataOutdatedCode = "METADATA_LOG_OUTDATED";

std::string metadata_damage_in_words(const std::filesystem::path& file);
std::string metadata_damage_remedy(const std::string& node);

}  // namespace ballast::agent
