#include "coordinator/import/properties_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/document/config_keys.hpp"
#include "common/document/owned_keys.hpp"

namespace ballast {
namespace {

std::string from_latin1(std::string_view text) {
    std::string out;
    for (const char byte : text) {
        append_utf8(out, static_cast<unsigned char>(byte));
    }
    return out;
}

// The lines that begin a setting: no comments, blank lines or continuations.
std::vector<std::string_view> setting_lines(std::string_view text) {
    std::vector<std::string_view> lines;
    bool continues = false;
    for (const auto line : split(text, '\n')) {
        const auto content = trim(line);
        if (!continues &&
            (content.empty() || content.starts_with('#') || content.starts_with('!'))) {
            continue;
        }
        if (!continues) {
            lines.push_back(line);
        }
        continues = content.ends_with('\\');
    }
    return lines;
}

std::size_t indentation(std::string_view line) {
    return line.find_first_not_of(" \t");
}

// A properties file may have `key: value`, but no nesting, and its quotes belong to the value.
bool is_yaml_line(std::string_view line, std::string_view next) {
    const auto content = trim(line);
    const auto separator = content.find_first_of(":=");
    if (content == "---" || content.starts_with("- ") || content.starts_with("apiVersion:")) {
        return true;
    }
    if (separator == std::string_view::npos || content[separator] != ':') {
        return false;
    }
    const auto value = trim(content.substr(separator + 1));
    const bool opens_block = value.empty() || value.find_first_of("|>#&") == 0;
    return value.find_first_of("\"'[{") == 0 ||
           (opens_block && !next.empty() && indentation(next) > indentation(line));
}

// Returns an empty string for a properties file.
std::string_view other_format(std::string_view text) {
    const auto lines = setting_lines(text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto content = trim(lines[i]);
        if (i == 0 && content.find_first_of("{[<") == 0) {
            return "JSON, XML or INI";
        }
        if (is_yaml_line(lines[i], i + 1 < lines.size() ? lines[i + 1] : "")) {
            return "YAML";
        }
        if (content.starts_with("KAFKA_") || content.starts_with("ZOO_") ||
            content.starts_with("ZOOKEEPER_") || content.starts_with("export ")) {
            return "a list of environment variables";
        }
    }
    return {};
}

Result<void> check_keys_are_known(const ImportedProperties& properties) {
    // Plugins can have more settings than Kafka in a file, so few known keys are enough.
    constexpr std::size_t kMostPerKnownKey = 5;
    const std::array tables{document::ConfigKeys(Role::kafka, "3.9.2"),
                            document::ConfigKeys(Role::kafka, "4.4.0"),
                            document::ConfigKeys(Role::zookeeper, "")};
    const auto known =
        static_cast<std::size_t>(std::ranges::count_if(properties, [&](const auto& entry) {
            const auto& key = entry.first;
            return document::find_owned_key(Role::kafka, key) || key.starts_with("server.") ||
                   std::ranges::any_of(tables, [&](const auto& table) {
                       const auto* const found = table.find(key);
                       return found != nullptr && found->type != "topic";
                   });
        }));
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
                    fmt::format("Kafka and ZooKeeper know only {} of the file's {} keys; give a "
                                "server.properties or zoo.cfg",
                                known, properties.size()));
    }
    return {};
}

}  // namespace

Result<ImportedProperties> read_server_properties(std::string_view text,
                                                  std::vector<std::string>& warnings) {
    if (const auto format = other_format(text); !format.empty()) {
        return fail(ErrorKind::invalid,
                    fmt::format("the file is {}, not a properties file{}; give the "
                                "server.properties that a broker runs with",
                                format,
                                format == "YAML"
                                    ? ", and has no KafkaTopic, KafkaUser or provisioning.topics"
                                    : ""));
    }
    const auto as_kafka_reads = parse_properties(from_latin1(text));
    auto properties = is_valid_utf8(text) ? parse_properties(text) : as_kafka_reads;
    if (properties.empty()) {
        return fail(ErrorKind::invalid, "the file has no settings");
    }
    TRY_VOID(check_keys_are_known(properties));
    for (const auto& [key, value] : properties) {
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
