#include "coordinator/platform/local/kafka_home.hpp"

#include <fmt/format.h>

#include <cstdint>
#include <cstdlib>
#include <vector>

#include "common/base/text.hpp"
#include "coordinator/platform/local/program_folder.hpp"

namespace ballast {
namespace {

bool has_version(const std::filesystem::path& home, const std::string& version) {
    std::error_code error;
    for (const auto* scala : {"2.13", "2.12"}) {
        const auto jar = home / "libs" / fmt::format("kafka_{}-{}.jar", scala, version);
        if (std::filesystem::is_regular_file(jar, error)) {
            return true;
        }
    }
    return false;
}

}  // namespace

std::string kafka_version_in(const std::filesystem::path& home) {
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(home / "libs", error)) {
        const auto stem = entry.path().stem().string();
        if (entry.path().extension() == ".jar" && stem.starts_with("kafka_2.1") &&
            stem.find('-') != std::string::npos && !stem.contains("test")) {
            return stem.substr(stem.find('-') + 1);
        }
    }
    return {};
}

std::string find_kafka_version(const std::string& wanted, const std::filesystem::path& cache) {
    std::vector<std::int64_t> newest;
    std::string found = wanted;
    for (const auto& all : {cache / "kafka", program_folder().parent_path() / "kafka"}) {
        std::error_code error;
        for (const auto& entry : std::filesystem::directory_iterator(all, error)) {
            const auto version = entry.path().filename().string();
            std::vector<std::int64_t> numbers;
            for (const auto part : split(version, '.')) {
                numbers.push_back(parse_integer(part).value_or(-1));
            }
            if ((version == wanted || version.starts_with(wanted + ".")) &&
                has_version(entry.path(), version) && numbers > newest) {
                newest = std::move(numbers);
                found = version;
            }
        }
    }
    return found;
}

Result<std::filesystem::path> find_kafka_home(const std::string& version,
                                              const KafkaChoices& choices) {
    if (!choices.flag.empty()) {
        auto home = std::filesystem::absolute(choices.flag).lexically_normal();
        if (has_version(home, version)) {
            return home;
        }
        const auto other = kafka_version_in(home);
        return fail(ErrorKind::not_found,
                    other.empty()
                        ? fmt::format("--kafka-home {} does not contain libs/kafka_2.13-{}.jar: "
                                      "specify the directory of an unpacked Kafka {} distribution",
                                      home.string(), version, version)
                        : fmt::format("--kafka-home {} contains Kafka {}, but the cluster "
                                      "configuration specifies {}: set `kafka: {{version: {}}}` in "
                                      "the configuration, or specify another directory",
                                      home.string(), other, version, other));
    }
    const char* preset = std::getenv("KAFKA_HOME");
    const auto cached = choices.cache / "kafka" / version;
    const auto packaged = program_folder().parent_path() / "kafka" / version;
    for (const auto& home :
         {choices.recorded, std::filesystem::path(preset == nullptr ? "" : preset), cached,
          packaged}) {
        if (home.is_absolute() && has_version(home, version)) {
            return home;
        }
    }
    return fail(ErrorKind::not_found,
                fmt::format("Kafka {0} is not installed on this host (searched {1}, {2}{3}): "
                            "install the package ballast-kafka-{0}, run `./quickstart --kafka "
                            "{0}`, or specify an unpacked distribution with --kafka-home",
                            version, cached.string(), packaged.string(),
                            preset == nullptr ? "" : std::string(", ") + preset));
}

}  // namespace ballast
