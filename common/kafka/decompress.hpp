// Decompresses the records of a batch.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include "common/base/result.hpp"

namespace ballast::kafka {

// The values are those in a batch's attributes.
enum class Codec : std::uint8_t { none, gzip, snappy, lz4, zstd };

constexpr std::size_t kMostDecompressedBytes = std::size_t{32} << 20U;

// Errors: invalid, if the bytes are damaged or the result would exceed the limit above.
Result<std::string> decompress(Codec codec, std::string_view bytes);

}  // namespace ballast::kafka
