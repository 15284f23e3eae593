#include "coordinator/host/service/host_setup.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstdlib>

#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast {

Result<http::Endpoint> parse_coordinator_url(const std::string& url) {
    constexpr std::string_view kScheme = "https://";
    const auto bare = url.substr(0, url.size() - (url.ends_with('/') ? 1 : 0));
    const auto found = bare.starts_with(kScheme) ? parse_host_and_port(bare.substr(kScheme.size()),
                                                                       ports::kCoordinatorTls)
                                                 : std::nullopt;
    if (!found) {
        return fail(ErrorKind::invalid,
                    "the coordinator's URL must have the form https://ADDRESS:PORT; copy "
                    "the command that `ballast join-token create` prints");
    }
    return http::Endpoint{.address = found->address, .port = found->port};
}

Result<Json::Value> ask_over_tls(const http::Endpoint& endpoint, tls::Context context,
                                 const std::string& path, const Json::Value& body) {
    constexpr std::chrono::seconds kLimit{15};
    TRY(const auto response, run_here(http::request(endpoint, std::move(context),
                                                    {.method = body.isNull() ? "GET" : "POST",
                                                     .target = path,
                                                     .body = body.isNull() ? "" : to_json(body)},
                                                    kLimit)));
    if (response.status >= 400) {
        return std::unexpected(http::to_error(response));
    }
    return parse_json(response.body, {.bytes = response.body.size()});  // the client bounds it
}

Result<MachineRecord> read_machine_record(const std::filesystem::path& home) {
    TRY(const auto text, read_file(home / file_name::kMachine));
    TRY(auto record, record_in({{file_name::kMachine, text}}));
    // Root makes unit names from it.
    if (!std::ranges::all_of(record.cluster, [](unsigned char c) {
            return std::isalnum(c) != 0 || c == '-' || c == '_';
        })) {
        return fail(ErrorKind::invalid, home.string() + "/machine.json: invalid cluster name");
    }
    return record;
}

SoftwareHomes recorded_homes(const std::filesystem::path& home) {
    return previous_homes(
        home, stored_document(home / kInstalledDocument).value_or(document::Document{}));
}

std::map<std::string, std::filesystem::path> find_kafka_homes(const SoftwareHomes& recorded) {
    const char* preset = std::getenv("KAFKA_HOME");
    std::vector<std::filesystem::path> candidates{recorded.kafka, preset == nullptr ? "" : preset};
    for (const auto& all :
         {recorded.kafka.parent_path(), user_folders().value_or(UserFolders{}).cache / "kafka",
          program_folder().parent_path() / "kafka"}) {
        std::error_code error;
        for (const auto& entry : std::filesystem::directory_iterator(all, error)) {
            candidates.push_back(entry.path());
        }
    }
    std::map<std::string, std::filesystem::path> homes;
    for (const auto& home : candidates) {
        if (const auto version = home.is_absolute() ? kafka_version_in(home) : "";
            !version.empty()) {
            homes.try_emplace(version, home);
        }
    }
    return homes;
}

void report_software(const SoftwareHomes& recorded, HostReport& report) {
    report.kafka_versions.clear();
    for (const auto& entry : find_kafka_homes(recorded)) {
        report.kafka_versions.push_back(entry.first);
    }
    report.java_version = find_java({.flag = recorded.java}).value_or(Java{}).version;
}

// Only the saved user ID stays root, and execve(2) drops that.
Result<void> become_user(const HostUser& user) {
    constexpr gid_t kNoGroup = 65534;
    if (user.id == ::geteuid()) {
        return {};
    }
    const auto* const entry = ::getpwuid(user.id);
    const gid_t group = entry != nullptr ? entry->pw_gid : kNoGroup;
    if (::initgroups(user.name.c_str(), group) != 0 || ::setresgid(group, group, group) != 0 ||
        ::setresuid(user.id, user.id, 0) != 0) {
        return std::unexpected(system_error("cannot switch to the user " + user.name, errno));
    }
    return {};
}

Result<void> with_privileges(const std::function<Result<void>()>& work) {
    uid_t real = 0;
    uid_t effective = 0;
    uid_t saved = 0;
    if (::getresuid(&real, &effective, &saved) != 0 || ::setresuid(saved, saved, saved) != 0) {
        return std::unexpected(system_error("cannot switch back to root", errno));
    }
    auto done = work();
    if (::setresuid(real, effective, saved) != 0) {
        std::abort();  // going on as root would be unsafe
    }
    return done;
}

}  // namespace ballast
