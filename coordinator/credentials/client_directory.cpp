#include "coordinator/credentials/client_directory.hpp"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <string_view>
#include <system_error>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/document/listeners.hpp"
#include "common/net/address.hpp"
#include "coordinator/credentials/client_config.hpp"

namespace ballast {
namespace {

namespace fs = std::filesystem;

constexpr const char* kDirectoryReadme = "README.txt";
constexpr const char* kDirectoryUser = "username";
constexpr std::string_view kReadmeTitle = "Kafka client settings from `ballast client-config`\n";
constexpr auto kDirectoryFiles = std::to_array<std::string_view>(
    {kDirectoryReadme, kDirectoryUser, kUserPassword, kUserCertificate, kUserKey, kUserPair,
     file_name::kCaCertificate, "bootstrap.servers", "security.protocol", "sasl.mechanism",
     "sasl.jaas.config", "client.properties", "librdkafka.properties", "kafka_config.py"});
// Python creates it when it imports kafka_config.py.
constexpr std::string_view kPythonCache = "__pycache__";

struct PythonKey {
    std::string_view of_librdkafka;
    std::string_view of_kafka_python;
};
constexpr auto kPythonKeys = std::to_array<PythonKey>({{"bootstrap.servers", "bootstrap_servers"},
                                                       {"security.protocol", "security_protocol"},
                                                       {"ssl.ca.location", "ssl_cafile"},
                                                       {"ssl.certificate.location", "ssl_certfile"},
                                                       {"ssl.key.location", "ssl_keyfile"},
                                                       {"sasl.mechanism", "sasl_mechanism"},
                                                       {"sasl.username", "sasl_plain_username"},
                                                       {"sasl.password", "sasl_plain_password"}});

// Its paths are relative to the directory.
ClientLogin login_in_directory(const ClientFileInputs& inputs, const ClientDirectory& files) {
    return {.bootstrap = inputs.bootstrap,
            .listener = inputs.listener,
            .authority = files.contains(file_name::kCaCertificate) ? file_name::kCaCertificate : "",
            .user = inputs.user,
            .folder = {},
            .password = files.contains(kUserPassword) ? files.at(kUserPassword) : ""};
}

// The module contains no secret, because Python would copy that into its cache.
std::string python_dictionary(const ClientLogin& login, std::string_view PythonKey::* name) {
    const auto settings = client_config_json(login, "librdkafka")["settings"];
    std::string out = "{\n";
    for (const auto& key : kPythonKeys) {
        const std::string own(key.of_librdkafka);
        if (!settings.isMember(own)) {
            continue;
        }
        auto value = to_json(settings[own]);
        if (own == "sasl.password") {
            value = fmt::format(R"((_here / "{}").read_text(encoding="utf-8"))", kUserPassword);
        } else if (own.ends_with(".location")) {
            value = fmt::format("str(_here / {})", value);
        } else if (own == "security.protocol") {
            value = to_upper(value);
        }
        out += fmt::format("    \"{}\": {},\n", key.*name, value);
    }
    return out + "}\n";
}

std::string directory_readme(const ClientLogin& for_librdkafka) {
    const auto& user = for_librdkafka.user;
    const auto limit = limit_of_reach(for_librdkafka.bootstrap);
    return fmt::format(
        "{}\n{}{}\n"
        "Java, and Kafka's tools\n"
        "  kafka-topics.sh --bootstrap-server {} --command-config client.properties --list\n\n"
        "kcat, and other programs with librdkafka\n"
        "  kcat -F librdkafka.properties -L\n"
        "  Run it in this directory, because the paths in that file are relative.\n{}\n"
        "Python, with this directory in PYTHONPATH\n"
        "  import kafka_config\n"
        "  kafka.KafkaProducer(**kafka_config.kafka_python)\n"
        "  confluent_kafka.Producer(kafka_config.confluent_kafka)\n\n"
        "For other clients, each of the remaining files holds one value.\n",
        kReadmeTitle,
        user.empty() ? "The listener needs no login.\n"
                     : fmt::format("Anyone who can read these files can log in as {}.\n", user),
        limit.empty() ? "" : "Note that " + limit + ".\n", for_librdkafka.bootstrap,
        uses_scram(for_librdkafka.listener)
            ? "  With Kafka 4, SCRAM needs librdkafka 2.6.1 or later.\n"
            : "");
}

bool is_directory_file(std::string_view name) {
    return std::ranges::count(kDirectoryFiles, name) > 0;
}

// Returns whether there are files to replace.
Result<bool> check_replaceable(const fs::path& directory, const ClientDirectory& files) {
    std::error_code error;
    const auto status = fs::symlink_status(directory, error);
    if (!fs::exists(status)) {
        return false;
    }
    const auto refuse = [&](std::string_view why) {
        return fail(ErrorKind::refused,
                    fmt::format("{} {}; name a new directory", directory.string(), why));
    };
    if (!fs::is_directory(status)) {
        return refuse("exists and is not a directory");
    }
    if (fs::equivalent(directory, ".", error)) {
        return refuse("is the working directory, which cannot be replaced");
    }
    if (fs::is_empty(directory, error)) {
        return false;
    }
    if (!read_file(directory / kDirectoryReadme).value_or("").starts_with(kReadmeTitle)) {
        return refuse("is not empty");
    }
    for (const auto& entry : fs::directory_iterator(directory, error)) {
        const auto name = entry.path().filename().string();
        if (name != kPythonCache && !is_directory_file(name)) {
            return refuse(fmt::format("contains {}, which would be lost", name));
        }
    }
    if (error) {
        return std::unexpected(system_error("cannot list " + directory.string(), error.value()));
    }
    const auto user = files.find(kDirectoryUser);
    if (read_file(directory / kDirectoryUser).value_or("") !=
        (user == files.end() ? "" : user->second)) {
        return refuse("has the settings of another user");
    }
    return true;
}

Result<void> fill_and_publish(const fs::path& draft, const fs::path& directory, bool replaces,
                              const ClientDirectory& files, FileCalls& calls) {
    for (const auto& [name, content] : files) {
        if (!is_directory_file(name)) {
            return fail(ErrorKind::refused, fmt::format("'{}' is not a file of a client", name));
        }
        TRY_VOID(write_file_durably(draft / name, content, kPrivateFile, calls));
    }
    if (!replaces) {
        return rename_durably(draft, directory, calls);
    }
    if (::renameat2(AT_FDCWD, draft.c_str(), AT_FDCWD, directory.c_str(), RENAME_EXCHANGE) != 0) {
        return std::unexpected(system_error(
            fmt::format("remove {} first, because it cannot be replaced", directory.string()),
            errno));
    }
    // Renaming the directory to itself syncs its parent.
    return rename_durably(directory, directory, calls);
}

}  // namespace

ClientDirectory client_directory(const ClientFileInputs& inputs, bool offers_plain) {
    auto files = client_files(inputs);
    if (files.empty()) {
        return files;
    }
    const auto login = login_in_directory(inputs, files);
    auto for_librdkafka = login;
    if (offers_plain && login.listener.tls && uses_scram(login.listener)) {
        for_librdkafka.listener.authentication = "plain";
    }
    files["librdkafka.properties"] = client_config(for_librdkafka, "librdkafka");
    files["kafka_config.py"] = fmt::format(
        "\"\"\"Settings for kafka-python and confluent-kafka. See README.txt.\"\"\"\n\n"
        "import pathlib\n\n_here = pathlib.Path(__file__).resolve().parent\n\n"
        "kafka_python = {}\nconfluent_kafka = {}",
        python_dictionary(login, &PythonKey::of_kafka_python),
        python_dictionary(for_librdkafka, &PythonKey::of_librdkafka));
    files[kDirectoryReadme] = directory_readme(for_librdkafka);
    return files;
}

std::string limit_of_reach(const std::string& bootstrap) {
    const auto first = bootstrap.substr(0, bootstrap.find(','));
    const auto host = first.substr(0, first.rfind(':'));
    if (host == "localhost" || host == "[::1]" || is_loopback(host)) {
        return "the addresses are on loopback, so they work only on the cluster's own host";
    }
    return host.contains(".svc.") || host.ends_with(".svc")
               ? "the addresses work only inside the Kubernetes cluster"
               : "";
}

Result<void> write_client_directory(const fs::path& directory, const ClientDirectory& files,
                                    FileCalls& calls) {
    std::error_code error;
    auto target = fs::absolute(directory, error).lexically_normal();
    target = target.has_filename() ? target : target.parent_path();
    TRY(const bool replaces, check_replaceable(target, files));
    TRY_VOID(make_folders(target.parent_path(), kPrivateFolder));
    auto draft = (target.parent_path() / ".ballast-client-XXXXXX").string();
    if (::mkdtemp(draft.data()) == nullptr) {
        return std::unexpected(system_error("cannot create " + target.string(), errno));
    }
    auto written = fill_and_publish(draft, target, replaces, files, calls);
    fs::remove_all(draft, error);
    return written;
}

}  // namespace ballast
