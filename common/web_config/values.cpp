#include "common/web_config/values.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"

namespace ballast::web {

std::unexpected<Error> Values::wrong(yaml::Position at, const std::string& key,
                                     const std::string& message, const std::string& hint) const {
    return fail(ErrorKind::invalid,
                fmt::format("{}:{}:{}: {}{}{}{}", file_.string(), at.line, at.column, key,
                            key.empty() ? "" : ": ", message, hint.empty() ? "" : "; " + hint));
}

Result<std::string> Values::text(const yaml::Node& node, const std::string& key) const {
    if (node.kind == yaml::Kind::null) {
        return "";
    }
    if (node.kind != yaml::Kind::scalar) {
        return wrong(node.position, key, "expected a string");
    }
    return node.text;
}

Result<std::filesystem::path> Values::path(const yaml::Node& node, const std::string& key) const {
    TRY(const auto name, text(node, key));
    return name.empty() ? std::filesystem::path() : file_.parent_path() / name;
}

// YAML 1.1 has more words for them than true and false.
Result<bool> Values::boolean(const yaml::Node& node, const std::string& key) const {
    constexpr std::array<std::string_view, 4> kTrue{"true", "yes", "on", "y"};
    constexpr std::array<std::string_view, 4> kFalse{"false", "no", "off", "n"};
    const auto word = to_lower(node.text);
    const bool is_true = std::ranges::find(kTrue, word) != kTrue.end();
    if (node.kind == yaml::Kind::null ||
        (node.kind == yaml::Kind::scalar && !node.quoted &&
         (is_true || std::ranges::find(kFalse, word) != kFalse.end()))) {
        return is_true;
    }
    return wrong(node.position, key, "expected true or false");
}

Result<std::vector<std::string>> Values::list(const yaml::Node& node, const std::string& key,
                                              Words<std::string_view> words) const {
    std::vector<std::string> out;
    if (node.kind != yaml::Kind::sequence && node.kind != yaml::Kind::null) {
        return wrong(node.position, key, "expected a list");
    }
    for (const auto& item : node.items) {
        TRY(auto value, text(item, key));
        if (!words.empty()) {
            TRY(value, word(item, key, words, std::string_view()));
        }
        out.push_back(std::move(value));
    }
    return out;
}

}  // namespace ballast::web
