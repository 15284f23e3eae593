// A backup that is accepted has only paths inside the cluster directory, and survives a round trip.
#include <json/value.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/base/json.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/owned_files.hpp"

namespace {

void check_paths(const ballast::StateFiles& files) {
    for (const auto& [path, content] : files) {
        const auto file = (std::filesystem::path("/cluster") / path).lexically_normal();
        if (file.string() != "/cluster/" + path || path.contains('\0')) {
            std::abort();
        }
    }
}

void check(const ballast::Result<ballast::Backup>& backup) {
    if (!backup) {
        return;
    }
    check_paths(backup->files);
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
    const auto root = ballast::parse_json(bytes).value_or(Json::Value());
    if (const auto files = ballast::decode_owned_files(root)) {
        check_paths(*files);
    }
    return 0;
}
