// A backup that is accepted has only paths inside the cluster directory, and survives a round trip.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "coordinator/state/backup_file.hpp"

namespace {

void check(const ballast::Result<ballast::Backup>& backup) {
    if (!backup) {
        return;
    }
    for (const auto& [path, content] : backup->files) {
        const auto file = (std::filesystem::path("/cluster") / path).lexically_normal();
        if (file.string() != "/cluster/" + path || path.contains('\0')) {
            std::abort();
        }
    }
    const auto bytes = ballast::encode_backup(*backup, "");
    if (bytes && ballast::decode_backup(*bytes, "") != *backup) {
        std::abort();
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    check(ballast::decode_backup(bytes, ""));
    check(ballast::decode_backup(bytes, "a passphrase"));
    // Mutated files rarely pass the checksum, so the payload is also parsed directly.
    check(ballast::parse_backup_payload(bytes));
    return 0;
}
