// Source: DefaultRecordBatch and MetadataRecordSerde of Kafka 3.9.
#include "common/kafka/metadata_log.hpp"

#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "common/base/text.hpp"
#include "common/kafka/batch_checksum.hpp"

namespace ballast::kafka {
namespace {

namespace fs = std::filesystem;

constexpr unsigned kCompression = 0x07;  // of a batch's attributes
constexpr unsigned kControl = 0x20;

// Zigzag: 0, -1, 1, -2, ...
std::int32_t signed_varint(Reader& in) {
    const auto value = in.unsigned_varint();
    return static_cast<std::int32_t>(value >> 1U ^ (0U - (value & 1U)));
}

std::string_view field(Reader& in) {
    const auto size = signed_varint(in);
    return size <= 0 ? std::string_view{} : in.raw(static_cast<std::size_t>(size));
}

// Whatever follows is of no interest here.
Result<void> finish(const Reader& in, std::string_view what) {
    return in.failed() ? in.finish(what) : Result<void>();
}

// Batches from this offset on. One that is cut off at the end was never taken by the controllers.
Result<void> read_batches(const fs::path& file, std::int64_t from,
                          const MetadataBatchVisitor& visit) {
    std::ifstream in(file, std::ios::binary);
    if (!in) {
        return fail(ErrorKind::io, file.string() + ": cannot be opened");
    }
    std::string bytes(BatchStart::kSize, '\0');
    while (in.read(bytes.data(), BatchStart::kSize)) {
        const auto start = BatchStart::read(bytes);
        if (!start || start->size <= 0 || start->size > kLargestMetadataBatch) {
            return fail(ErrorKind::invalid, file.string() + ": not a KRaft metadata log");
        }
        if (start->first_offset < from) {
            in.seekg(start->size, std::ios::cur);
            continue;
        }
        std::string batch(static_cast<std::size_t>(start->size), '\0');
        if (!in.read(batch.data(), start->size)) {
            break;
        }
        if (const auto applied = visit(*start, batch); !applied) {
            return std::unexpected(in_context(applied.error(), file.string()));
        }
    }
    return {};
}

// The offset that a file's name begins with.
std::int64_t offset_of(const fs::path& file) {
    const auto name = file.filename().string();
    return parse_integer(name.substr(0, name.find_first_of("-."))).value_or(0);
}

std::vector<fs::path> files_of(const fs::path& folder, std::string_view extension) {
    std::vector<fs::path> files;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(folder, error)) {
        if (entry.path().extension() == extension) {
            files.push_back(entry.path());
        }
    }
    std::ranges::sort(files);  // their names have leading zeros
    return files;
}

Result<void> for_each_record(std::string_view batch, bool is_control,
                             const std::function<void(Reader& key, Reader& value)>& visit) {
    Reader in(batch);
    in.int32();  // the leader's epoch
    constexpr std::int8_t kFormat = 2;
    if (in.int8() != kFormat) {
        return fail(ErrorKind::invalid, "a record batch is not of format 2");
    }
    in.int32();  // checksum
    const auto attributes = static_cast<unsigned>(in.int16());
    if ((attributes & kCompression) != 0) {
        return fail(ErrorKind::invalid, "a record batch is compressed");
    }
    constexpr std::size_t kOfProducers = 4 + 8 + 8 + 8 + 2 + 4;
    in.raw(kOfProducers);
    const auto count = ((attributes & kControl) != 0) == is_control ? in.int32() : 0;
    for (std::int32_t i = 0; i < count && !in.failed(); ++i) {
        Reader record(field(in));
        record.int8();          // attributes
        signed_varint(record);  // after the batch's time
        signed_varint(record);  // after its offset
        Reader key(field(record));
        Reader value(field(record));
        TRY_VOID(finish(record, "a record batch"));
        visit(key, value);
        TRY_VOID(finish(value, "a record of a metadata log"));
    }
    return finish(in, "a record batch");
}

}  // namespace

std::optional<BatchStart> BatchStart::read(std::string_view bytes) {
    Reader in(bytes);
    const BatchStart start{.first_offset = in.int64(), .size = in.int32()};
    return in.failed() ? std::nullopt : std::optional(start);
}

std::uint32_t crc32c(std::string_view bytes) {
    BatchChecksum crc;
    crc.process_bytes(bytes.data(), bytes.size());
    return crc.checksum();
}

Result<void> for_each_metadata_record(std::string_view batch, const MetadataRecordVisitor& visit) {
    return for_each_record(batch, false, [&](Reader& /*key*/, Reader& value) {
        value.unsigned_varint();  // the frame's version
        const auto type = static_cast<MetadataRecord>(value.unsigned_varint());
        const auto version = value.unsigned_varint();
        visit(type, version, value);
    });
}

Result<void> for_each_control_record(
    std::string_view batch, const std::function<void(ControlType, Reader& fields)>& visit) {
    return for_each_record(batch, true, [&](Reader& key, Reader& value) {
        key.int16();  // its version
        visit(static_cast<ControlType>(key.int16()), value);
    });
}

Result<std::int64_t> replay_metadata_snapshot(const fs::path& folder,
                                              const MetadataBatchVisitor& visit) {
    std::int64_t from = 0;
    if (const auto snapshots = files_of(folder, ".checkpoint"); !snapshots.empty()) {
        from = offset_of(snapshots.back());
        // A snapshot numbers its batches from 0, so they are given the offset that it ends at.
        TRY_VOID(read_batches(snapshots.back(), 0, [&](BatchStart start, std::string_view batch) {
            start.first_offset = from;
            return visit(start, batch);
        }));
    }
    return from;
}

Result<void> replay_metadata_log(const fs::path& folder, const MetadataBatchVisitor& visit) {
    TRY(const auto from, replay_metadata_snapshot(folder, visit));
    return replay_metadata_segments(folder, from, visit);
}

Result<void> replay_metadata_segments(const fs::path& folder, std::int64_t from,
                                      const MetadataBatchVisitor& visit) {
    for (const auto& segment : files_of(folder, ".log")) {
        TRY_VOID(read_batches(segment, from, visit));
    }
    return {};
}

}  // namespace ballast::kafka
