#include "common/document/foreign_files.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"

namespace ballast::document {
namespace {

// "broker.id=0" is the first line that says something.
bool is_properties(std::string_view text) {
    for (const auto line : split(text, '\n')) {
        const auto content = trim(line);
        if (content.empty() || content.starts_with('#') || content.starts_with('!')) {
            continue;
        }
        const auto equals = content.find('=');
        return equals != std::string_view::npos && equals != 0 &&
               std::ranges::none_of(trim(content.substr(0, equals)), [](char c) {
                   return std::string_view(" :{}[]\"'").contains(c);
               });
    }
    return false;
}

std::string_view text_of(const yaml::Node& root, std::string_view key) {
    const auto* node = root.find(key);
    return node == nullptr ? std::string_view() : std::string_view(node->text);
}

}  // namespace

std::optional<yaml::Failure> find_foreign_file(std::string_view text, const yaml::Node* root) {
    if (root == nullptr || root->kind != yaml::Kind::map) {
        return is_properties(text) ? std::optional(yaml::Failure{
                                         {1, 1},
                                         "this is a properties file, not a cluster configuration",
                                         "convert it with `ballast config import FILE`"})
                                   : std::nullopt;
    }
    const auto version = text_of(*root, "apiVersion");
    const auto kind = text_of(*root, "kind");
    if (version.starts_with("kafka.strimzi.io/")) {
        return yaml::Failure{
            {1, 1},
            fmt::format("this is a Strimzi {} resource, not a cluster configuration", kind),
            "begin a file with apiVersion: ballast/v1, and copy the keys of spec.kafka.config to "
            "kafka.config"};
    }
    if (!version.starts_with("ballast/") && !kind.empty()) {
        return yaml::Failure{
            {1, 1},
            fmt::format("this is a Kubernetes {} resource, not a cluster configuration", kind),
            "begin a file with apiVersion: ballast/v1, name and kafka"};
    }
    if (const auto* services = root->find("services");
        version.empty() && services != nullptr && services->kind == yaml::Kind::map) {
        return yaml::Failure{{1, 1},
                             "this is a Compose file, not a cluster configuration",
                             "begin a file with apiVersion: ballast/v1, and put variables like "
                             "KAFKA_LOG_RETENTION_MS under kafka.config as log.retention.ms"};
    }
    return std::nullopt;
}

}  // namespace ballast::document
