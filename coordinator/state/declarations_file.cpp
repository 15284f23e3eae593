#include "coordinator/state/declarations_file.hpp"

#include <utility>

#include "coordinator/state/owned_files.hpp"

namespace ballast {

Result<document::Declarations> parse_declarations(std::string_view text, const std::string& name) {
    auto declared = document::read_declarations(text, name);
    return declared ? Result<document::Declarations>(*std::move(declared))
                    : fail(ErrorKind::invalid, document::to_lines(declared.error()));
}

Result<document::Declarations> read_declarations(const ClusterFolder& folder) {
    const auto file = folder.root / kDeclarationsFile;
    const auto text = read_file(file);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<document::Declarations>()
                                                         : std::unexpected(text.error());
    }
    return parse_declarations(*text, file.string());
}

Result<void> note_restored_declarations(const ClusterFolder& folder, FileCalls& calls) {
    return store_private_file(folder.root / kRestoredDeclarations, "", calls);
}

}  // namespace ballast
