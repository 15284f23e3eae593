// Tells two builds of a program apart, also if they have the same version.
#pragma once

#include <filesystem>
#include <string>

namespace ballast {

// The SHA-256 in hexadecimal, or an empty text if the file cannot be read. Blocks.
std::string program_checksum(const std::filesystem::path& file);

// That of the program which this process runs, even if its file was replaced. The first call
// blocks.
const std::string& own_checksum();

}  // namespace ballast
