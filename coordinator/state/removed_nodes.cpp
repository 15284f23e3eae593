#include "coordinator/state/removed_nodes.hpp"

#include <fmt/format.h>

#include "common/base/files.hpp"

namespace ballast {

Result<void> put_aside(const ClusterFolder& folder, const std::string& name, bool purge) {
    const auto removed = folder.root / "removed";
    TRY_VOID(make_folders(removed, 0700));
    auto place = removed / name;
    std::error_code error;
    for (int next = 2; std::filesystem::exists(place, error); ++next) {
        place = removed / fmt::format("{}-{}", name, next);
    }
    TRY_VOID(rename_durably(folder.node(name).root, place));
    if (purge) {
        std::filesystem::remove_all(place, error);
    }
    return error ? fail(ErrorKind::io, fmt::format("{}: {}", place.string(), error.message()))
                 : Result<void>();
}

}  // namespace ballast
