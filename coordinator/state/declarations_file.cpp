#include "coordinator/state/declarations_file.hpp"

#include <utility>

namespace ballast {

Result<document::Declarations> read_declarations(const ClusterFolder& folder) {
    const auto file = folder.root / kDeclarationsFile;
    const auto text = read_file(file);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<document::Declarations>()
                                                         : std::unexpected(text.error());
    }
    auto declared = document::read_declarations(*text, file.string());
    return declared ? Result<document::Declarations>(*std::move(declared))
                    : fail(ErrorKind::invalid, document::to_lines(declared.error()));
}

Result<void> write_declarations(const ClusterFolder& folder, const document::Declarations& declared,
                                FileCalls& calls) {
    const auto file = folder.root / kDeclarationsFile;
    if (std::error_code absent; declared.empty() && !std::filesystem::exists(file, absent)) {
        return {};
    }
    TRY_VOID(update_file_durably(file, document::to_yaml(declared), kPrivateFile, calls));
    return {};
}

}  // namespace ballast
