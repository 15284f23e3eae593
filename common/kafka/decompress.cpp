#include "common/kafka/decompress.hpp"

#include <archive.h>
#include <snappy.h>
#include <array>
#include <memory>
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

std::unexpected<Error> cannot_decompress() {
    return fail(ErrorKind::invalid,
                "a record batch is damaged, or larger than 32 MiB when it is decompressed");
}

Result<void> append_snappy_block(std::string_view block, std::string& out) {
    const auto start = out.size();
    std::size_t size = 0;
    if (!snappy::GetUncompressedLength(block.data(), block.size(), &size) ||
        size > kMostDecompressedBytes - start) {
        return cannot_decompress();
    }
    out.resize(start + size);
    return snappy::RawUncompress(block.data(), block.size(), &out[start]) ? Result<void>()
                                                                          : cannot_decompress();
}

// librdkafka writes one block. The Java client writes a header, and then blocks with their lengths.
Result<std::string> from_snappy(std::string_view bytes) {
    constexpr std::size_t kJavaHeader = 16;
    std::string out;
    if (!bytes.starts_with("\x82SNAPPY") || bytes.size() < kJavaHeader) {
        TRY_VOID(append_snappy_block(bytes, out));
        return out;
    }
    for (Reader in(bytes.substr(kJavaHeader)); in.remaining() > 0;) {
        TRY_VOID(append_snappy_block(in.raw(static_cast<std::uint32_t>(in.int32())), out));
    }
    return out;
}

Result<std::string> through_filter(int (*enable_filter)(archive*), std::string_view bytes) {
    const std::unique_ptr<archive, int (*)(archive*)> reader(archive_read_new(), archive_read_free);
    archive_entry* entry = nullptr;
    // The second filter is the plain input. Without the first, the bytes were not recognized.
    if (enable_filter(reader.get()) != ARCHIVE_OK ||
        archive_read_support_format_raw(reader.get()) != ARCHIVE_OK ||
        archive_read_open_memory(reader.get(), bytes.data(), bytes.size()) != ARCHIVE_OK ||
        archive_read_next_header(reader.get(), &entry) != ARCHIVE_OK ||
        archive_filter_count(reader.get()) != 2) {
        return cannot_decompress();
    }
    std::string out;
    std::array<char, 16384> piece{};
    while (const auto count = archive_read_data(reader.get(), piece.data(), piece.size())) {
        if (count < 0 || out.size() >= kMostDecompressedBytes) {
            return cannot_decompress();
        }
        out.append(piece.data(), static_cast<std::size_t>(count));
    }
    return out;
}

}  // namespace

Result<std::string> decompress(Codec codec, std::string_view bytes) {
    switch (codec) {
        case Codec::none:
            return std::string(bytes);
        case Codec::gzip:
            return through_filter(archive_read_support_filter_gzip, bytes);
        case Codec::snappy:
            return from_snappy(bytes);
        case Codec::lz4:
            return through_filter(archive_read_support_filter_lz4, bytes);
        case Codec::zstd:
            return through_filter(archive_read_support_filter_zstd, bytes);
    }
    return fail(ErrorKind::invalid, "a record batch has an unknown compression type");
}

}  // namespace ballast::kafka
