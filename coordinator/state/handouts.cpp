#include "coordinator/state/handouts.hpp"

#include "common/base/text.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {

Result<std::string> read_default_token(const ClusterFolder& folder) {
    const auto file = folder.coordinator_token();
    TRY(const auto text, read_file(file));
    const auto line = trim(std::string_view(text).substr(0, text.find('\n')));
    const auto colon = line.find(':');
    if (colon == std::string_view::npos || colon + 1 == line.size()) {
        return fail(ErrorKind::invalid, file.string() + ": the first line must be ROLE:TOKEN");
    }
    return std::string(line.substr(colon + 1));
}

Handouts read_handouts(const ClusterFolder& folder) {
    constexpr std::size_t kLargest = std::size_t{16} << 20U;
    const auto text = read_file(folder.pki() / "handouts.txt", kLargest).value_or("");
    Handouts handouts;
    for (const auto line : split(text, '\n')) {
        if (const auto fields = split(line, '\t'); fields.size() >= 2) {
            handouts.insert({std::string(fields[0]), std::string(fields[1]),
                             std::string(fields.size() > 2 ? fields[2] : "")});
        }
    }
    return handouts;
}

Result<void> write_handouts(const ClusterFolder& folder, const Handouts& handouts) {
    std::string text;
    for (const auto& [caller, kind, user] : handouts) {
        text += join(std::vector{caller, kind, user}, "\t") + "\n";
    }
    return store_private_file(folder.pki() / "handouts.txt", text);
}

}  // namespace ballast
