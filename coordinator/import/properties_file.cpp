#include "coordinator/import/properties_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/display_width.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/document/config_keys.hpp"
#include "common/document/owned_keys.hpp"

namespace ballast {
namespace {

constexpr std::string_view kImportableFiles =
    "give a server.properties or zoo.cfg, or UTF-8 YAML with KafkaTopic, KafkaUser or "
    "provisioning.topics";

Result<void> check_keys_are_known(const ImportedProperties& properties, std::string_view text) {
    // Plugins can have more settings than Kafka in a file, so few known keys are enough.
    constexpr std::size_t kMostPerKnownKey = 5;
    const std::array tables{document::ConfigKeys(Role::kafka, "3.9.2"),
                            document::ConfigKeys(Role::kafka, "4.4.0"),
                            document::ConfigKeys(Role::zookeeper, "")};
    const auto is_known = [&](const std::string& key) {
        return document::find_owned_key(Role::kafka, key) || key.starts_with("server.") ||
               std::ranges::any_of(tables, [&](const auto& table) {
                   const auto* const found = table.find(key);
                   return found != nullptr && found->type != "topic";
               });
    };
    const auto known = static_cast<std::size_t>(
        std::ranges::count_if(properties, is_known, &ImportedProperties::value_type::first));
    constexpr std::array kOfServers{"broker.id", "node.id", "log.dirs", "zookeeper.connect",
                                    "process.roles"};
    if (properties.contains("bootstrap.servers") &&
        std::ranges::none_of(kOfServers,
                             [&](const char* key) { return properties.contains(key); })) {
        return fail(ErrorKind::invalid,
                    "the file has bootstrap.servers, so it configures a client or Kafka Connect; "
                    "give a broker's server.properties");
    }
    if (known * kMostPerKnownKey < properties.size()) {
        return fail(ErrorKind::invalid,
                    fmt::format("Kafka and ZooKeeper know only {} of the file's {} keys; {}", known,
                                properties.size(), kImportableFiles));
    }
    // List items, and whatever stands under a heading, would lose their meaning. The error does not
    // quote the line, because a lone word may be a password.
    int number = 0;
    for (const auto line : split(text, '\n')) {
        ++number;
        const auto content = trim(line);
        const std::string key(content.substr(0, content.find_first_of(": \t")));
        const auto found = properties.find(key);
        if (found != properties.end() &&
            (key == "-" || (found->second.empty() && !content.contains('=') && !is_known(key)))) {
            return fail(ErrorKind::invalid,
                        fmt::format("line {} is not a setting; {}", number, kImportableFiles));
        }
    }
    return {};
}

}  // namespace

Result<ImportedProperties> read_server_properties(std::string_view text,
                                                  std::vector<std::string>& warnings) {
    auto properties = parse_properties(text);
    if (properties.empty()) {
        return fail(ErrorKind::invalid, "the file has no settings");
    }
    TRY_VOID(check_keys_are_known(properties, text));
    const auto as_kafka_reads = parse_properties(from_latin1(text));
    for (const auto& [key, value] : properties) {
        if (!is_valid_utf8(key) || !is_valid_utf8(value)) {
            return fail(ErrorKind::invalid,
                        fmt::format("the setting {} is not UTF-8; write each character that is not "
                                    "ASCII as \\uXXXX, such as \\u00fc for ü",
                                    printable(key)));
        }
        if (as_kafka_reads.contains(key) && as_kafka_reads.at(key) != value) {
            warnings.push_back(
                fmt::format("the value of {} is imported as UTF-8, but Kafka has read the file as "
                            "ISO-8859-1; the new brokers get other characters than the old ones",
                            key));
        }
    }
    return properties;
}

}  // namespace ballast
