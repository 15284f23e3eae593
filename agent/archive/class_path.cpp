#include "agent/archive/class_path.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/text.hpp"

namespace ballast::agent {

Result<std::vector<std::filesystem::path>> list_jars(const std::filesystem::path& kafka_home) {
    std::error_code error;
    const auto libs = std::filesystem::canonical(kafka_home / "libs", error);
    std::vector<std::filesystem::path> jars;
    if (!error) {
        for (const auto& entry : std::filesystem::directory_iterator(libs, error)) {
            if (entry.path().extension() == ".jar") {
                jars.push_back(entry.path());
            }
        }
    }
    const bool has_kafka = std::ranges::any_of(
        jars, [](const auto& jar) { return jar.filename().string().starts_with("kafka_2."); });
    if (!has_kafka) {
        return fail(
            ErrorKind::not_found,
            (kafka_home / "libs").string() +
                " contains no kafka_2.*.jar; run `./quickstart --kafka VERSION` to download Kafka",
            "KAFKA_MISSING");
    }
    std::ranges::sort(jars);
    return jars;
}

namespace {

// "netty-handler-" of netty-handler-4.1.105.Final.jar
std::string name_before_version(const std::filesystem::path& jar) {
    const auto name = jar.stem().string();
    for (std::size_t at = 0; at + 1 < name.size(); ++at) {
        if (name[at] == '-' && is_digit(name[at + 1])) {
            return name.substr(0, at + 1);
        }
    }
    return name;
}

// "3.8.4" of zookeeper-3.8.4.jar, whose name begins with "zookeeper-"; empty: it is another jar.
std::string version_behind(std::string_view begin, const std::filesystem::path& jar) {
    const auto name = jar.stem().string();
    return name.starts_with(begin) && name.size() > begin.size() && is_digit(name[begin.size()])
               ? name.substr(begin.size())
               : std::string();
}

}  // namespace

std::string program_version(Role role, const std::vector<std::filesystem::path>& jars) {
    constexpr ByRole<std::string_view> kJars{
        .kafka = "kafka_2.13-", .zookeeper = "zookeeper-", .controller = "kafka_2.13-"};
    for (const auto& jar : jars) {
        if (auto version = version_behind(kJars[role], jar); !version.empty()) {
            return version;
        }
    }
    return {};
}

Result<KafkaFiles> find_kafka(const std::filesystem::path& kafka_home, const std::string& version) {
    TRY(auto jars, list_jars(kafka_home));
    const auto present = program_version(Role::kafka, jars);
    const auto folder = kafka_home.has_filename() ? kafka_home : kafka_home.parent_path();
    auto name = folder.filename().string();
    const auto at = present.empty() ? std::string::npos : name.rfind(present);
    if (present == version || at == std::string::npos) {
        return KafkaFiles{.home = kafka_home, .jars = std::move(jars)};
    }
    const auto beside = folder.parent_path() / name.replace(at, present.size(), version);
    auto others = list_jars(beside);
    if (!others) {
        return fail(
            ErrorKind::not_found,
            fmt::format("Kafka {0} is not installed on this host ({1}); install the package "
                        "ballast-kafka-{0}, or run `./quickstart --kafka {0} --no-up`",
                        version, beside.string()),
            "KAFKA_MISSING");
    }
    return KafkaFiles{.home = beside, .jars = *std::move(others)};
}

Result<std::vector<std::filesystem::path>> with_zookeeper(const KafkaFiles& kafka,
                                                          const std::string& version,
                                                          bool has_tls) {
    if (version.empty() || version == program_version(Role::zookeeper, kafka.jars)) {
        return kafka.jars;
    }
    // An image has one Kafka, in /opt/kafka, and ZooKeeper beside it.
    const auto all = kafka.home.filename() == "kafka" ? kafka.home : kafka.home.parent_path();
    // A package of Kafka 3 brings its own, because packages cannot share files.
    std::error_code error;
    const auto packaged = kafka.home / "zookeeper" / version;
    const auto folder = std::filesystem::exists(packaged, error)
                            ? packaged
                            : all.parent_path() / "zookeeper" / version;
    std::vector<std::string> needed{"zookeeper-", "zookeeper-jute-"};
    if (has_tls) {
        needed.emplace_back("netty-handler-");
    }
    std::map<std::string, std::filesystem::path> own;  // by what stands before the version
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        own.emplace(name_before_version(entry.path()), entry.path());
    }
    for (const auto& part : needed) {
        if (!own.contains(part)) {
            return fail(ErrorKind::not_found,
                        fmt::format("ZooKeeper {0} is not installed on this host ({1} contains no "
                                    "{2}*.jar); reinstall the package of Kafka 3 from a current "
                                    "build, or run `./quickstart --zookeeper {0} --no-up`",
                                    version, folder.string(), part),
                        "ZOOKEEPER_MISSING");
        }
    }
    auto jars = kafka.jars;
    for (auto& jar : jars) {
        if (const auto found = own.find(name_before_version(jar)); found != own.end()) {
            jar = found->second;
        }
    }
    return jars;
}

}  // namespace ballast::agent
