// Values of a web.yml in the types that the exporter toolkit gives them. Each error is `invalid`
// and names file, line, key and what would be right; a null leaves a key as if it were not there.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::web {

template <class Value>
using Words = std::span<const std::pair<std::string_view, Value>>;

class Values {
  public:
    explicit Values(std::filesystem::path file) : file_(std::move(file)) {}

    std::unexpected<Error> wrong(yaml::Position at, const std::string& key,
                                 const std::string& message, const std::string& hint = {}) const;

    template <class Visit>
    Result<void> each(const yaml::Node& map, const std::string& key, Visit visit) const {
        if (map.kind != yaml::Kind::map && map.kind != yaml::Kind::null) {
            return wrong(map.position, key, "expected a map");
        }
        for (const auto& entry : map.entries) {
            TRY_VOID(visit(entry));
        }
        return {};
    }

    Result<std::string> text(const yaml::Node& node, const std::string& key) const;
    // Relative ones begin at the file's folder.
    Result<std::filesystem::path> path(const yaml::Node& node, const std::string& key) const;
    Result<bool> boolean(const yaml::Node& node, const std::string& key) const;

    // What one of the words stands for; `otherwise` for none.
    template <class Value>
    Result<Value> word(const yaml::Node& node, const std::string& key, Words<Value> words,
                       Value otherwise) const {
        TRY(const auto given, text(node, key));
        if (given.empty()) {
            return otherwise;
        }
        std::vector<std::string_view> names;
        for (const auto& [name, value] : words) {
            if (name == given) {
                return value;
            }
            names.push_back(name);
        }
        return wrong(node.position, key, fmt::format("'{}' is not a valid value", given),
                     fmt::format("valid values are {}", fmt::join(names, ", ")));
    }

    // Each item, in what stands for it where there are words.
    Result<std::vector<std::string>> list(const yaml::Node& node, const std::string& key,
                                          Words<std::string_view> words = {}) const;

  private:
    std::filesystem::path file_;
};

}  // namespace ballast::web
