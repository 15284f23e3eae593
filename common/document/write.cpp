#include <algorithm>
#include <cstddef>

#include "common/base/bytes.hpp"
#include "common/document/document.hpp"
#include "common/document/schema.hpp"
#include "common/document/security_mode.hpp"
#include "common/document/value_writers.hpp"

namespace ballast::document {
namespace {

bool has_controller_settings(const Document& document) {
    return std::ranges::any_of(schema(), [&](const SchemaKey& key) {
        return key.path.starts_with("controllers.") && key.path != "controllers.migration" &&
               key.value.show != nullptr &&
               key.value.show(document) != key.value.show(unset_document());
    });
}

bool is_section_stored(std::string_view section, const Document& document) {
    if (section == "controllers") {
        // In combined mode, the settings are kept for the dedicated controllers that may follow.
        return document.controllers.replicas != 0 ||
               (is_combined(document) && has_controller_settings(document));
    }
    if (section == "authorization") {
        return document.authorization.is_on;
    }
    return (section != kSecurityKey && section != "created") || has_current_defaults(document);
}

// Writes a key, and those of the maps above it that the previous key has not opened.
void write_key(std::string& out, std::string_view previous, std::string_view path,
               std::string_view text) {
    std::string indent;
    std::size_t begin = 0;
    for (auto dot = path.find('.'); dot != std::string_view::npos; dot = path.find('.', begin)) {
        if (!previous.starts_with(path.substr(0, dot + 1))) {
            out.append(indent).append(path.substr(begin, dot - begin)).append(":\n");
        }
        indent += "  ";
        begin = dot + 1;
    }
    out.append(indent).append(path.substr(begin)).append(text.starts_with('\n') ? ":" : ": ");
    for (const char c : text) {
        out += c;
        if (c == '\n') {
            out.append(indent).append("  ");
        }
    }
    out += '\n';
}

// All that counts for the revision.
std::string revised_text(const Document& document) {
    std::string out;
    std::string_view previous;
    for (const auto& key : schema()) {
        const auto text = key.value.write == nullptr ? "" : key.value.write(document);
        if (!text.empty() && is_section_stored(section_of(key.path), document)) {
            write_key(out, previous, key.path, text);
            previous = key.path;
        }
    }
    return out;
}

}  // namespace

std::string to_yaml(const Document& document) {
    auto out = revised_text(document);
    if (!has_current_defaults(document) && document.mode != SecurityMode::unset) {
        write_key(out, "", kSkippedSecurityKey, to_string(document.mode));
    }
    return out;
}

std::string revision(const Document& document) {
    return sha256_hex(revised_text(document)).substr(0, 12);
}

}  // namespace ballast::document
