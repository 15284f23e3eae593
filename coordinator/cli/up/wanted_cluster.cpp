#include "coordinator/cli/up/wanted_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/document/migration.hpp"
#include "common/document/security_mode.hpp"
#include "common/net/address.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/platform/local/path_rules.hpp"

namespace ballast::cli {
namespace {

// The cluster that is meant when nobody names one.
Result<WantedPlace> default_place(const ClusterIndex& index) {
    const char* preset = std::getenv("BALLAST_CLUSTER");
    if (preset == nullptr || *preset == '\0') {
        if (const auto only = find_cluster("", "")) {
            TRY(const auto record, read_record(*only));
            return WantedPlace{record.name, *only};
        } else if (only.error().kind != ErrorKind::not_found) {
            return std::unexpected(only.error());
        }
    }
    const std::string name = preset == nullptr || *preset == '\0' ? "demo" : preset;
    return WantedPlace{name, {index.default_folder(name)}};
}

constexpr const char* kOutside = "external";
constexpr int kOutsidePort = 9094;

const document::Listener* outside_listener(const document::Document* document) {
    if (document == nullptr) {
        return nullptr;
    }
    const auto& listeners = document->kafka.listeners;
    const auto found =
        std::ranges::find(listeners, std::string(kOutside), &document::Listener::name);
    return found == listeners.end() ? nullptr : &*found;
}

// A listener that the file or the cluster already has keeps its TLS and its authentication.
Result<void> add_outside_listener(const std::string& address, document::Document& document,
                                  const document::Document* present) {
    TRY_VOID(check_address(address));
    if (is_loopback(address) || address == "0.0.0.0" || address == "::") {
        return fail(
            ErrorKind::invalid,
            fmt::format("--listen {}: other hosts cannot connect to that address; specify an "
                        "address at which they can reach this host (see `ip -br address`)",
                        address));
    }
    document::Listener outside{.name = kOutside,
                               .port = kOutsidePort,
                               .type = "name",
                               .advertised = with_port(address, kOutsidePort) + "+{id}"};
    const auto* known = outside_listener(&document);
    known = known == nullptr ? outside_listener(present) : known;
    if (known != nullptr) {
        outside.tls = known->tls;
        outside.authentication = known->authentication;
        outside.more_mechanisms = known->more_mechanisms;
    } else if (document.mode != document::SecurityMode::open) {
        outside = secured(std::move(outside));
    }
    auto& listeners = document.kafka.listeners;
    if (const auto same = std::ranges::find(listeners, outside.name, &document::Listener::name);
        same != listeners.end()) {
        *same = std::move(outside);
    } else {
        listeners.push_back(std::move(outside));
    }
    return {};
}

}  // namespace

Result<WantedPlace> choose_place(const UpOptions& options, const std::string& cluster_of_file,
                                 const ClusterIndex& index) {
    std::string name = options.name.value_or(cluster_of_file);
    if (!options.dir.empty()) {
        const ClusterFolder folder{canonical_folder(options.dir)};
        const auto record = read_record(folder);
        if (!record && record.error().kind != ErrorKind::not_found) {
            return std::unexpected(record.error());
        }
        if (record && !name.empty() && record->name != name) {
            return fail(
                ErrorKind::refused,
                fmt::format(
                    "{} contains cluster {}, not {}: choose another --dir, or omit the name",
                    folder.root.string(), record->name, name));
        }
        if (record) {
            name = record->name;
        }
        if (name.empty()) {
            TRY(const auto place, default_place(index));
            name = place.name;
        }
        return WantedPlace{name, folder};
    }
    if (name.empty()) {
        TRY(auto place, default_place(index));
        name = place.name;
    }
    TRY(const auto entries, index.list());
    const auto found = std::ranges::find(entries, name, &IndexEntry::name);
    return WantedPlace{
        name, {found == entries.end() ? canonical_folder(index.default_folder(name)) : found->dir}};
}

Result<WantedDocument> apply_flags(const UpOptions& options, const std::string& name,
                                   const document::Document& base,
                                   const document::Document* present) {
    WantedDocument wanted{base, {}};
    auto& document = wanted.document;
    if (document.name.empty()) {
        document.name = name;
    }
    const auto apply = [&](auto& value, const auto& flag, const char* flag_name, const char* key) {
        if (!flag) {
            return;
        }
        if (!options.file.empty() && value != *flag) {
            wanted.notes.push_back(fmt::format("{} {} overrides {}: {} in {}", flag_name, *flag,
                                               key, value, options.file.string()));
        }
        value = *flag;
    };
    apply(document.name, options.name, "--name", "name");
    apply(document.kafka.version, options.kafka, "--kafka", "kafka.version");
    apply(document.kafka.replicas, options.brokers, "--brokers", "kafka.replicas");
    apply(document.zookeeper.replicas, options.zookeepers, "--zookeepers", "zookeeper.replicas");
    apply(document.controllers.replicas, options.controllers, "--controllers",
          "controllers.replicas");
    if (is_migrating(document) && !is_migrating(base)) {
        return fail(ErrorKind::invalid,
                    "--controllers applies only to KRaft clusters (for example with --kafka 4); to "
                    "migrate a ZooKeeper cluster, run `ballast migrate kraft`");
    }
    document.name = name;
    if (options.security) {
        const auto mode = document::parse_security_mode(*options.security);
        if (!options.file.empty() && mode != document.mode) {
            return fail(ErrorKind::invalid,
                        fmt::format("--security cannot override a file: put `security: {}` into {}",
                                    *options.security, options.file.string()));
        }
        document.mode = mode;
    }
    if (options.listen) {
        TRY_VOID(add_outside_listener(*options.listen, document, present));
    }
    if (options.security && document.mode == document::SecurityMode::strict) {
        document.authorization.allow_everyone = false;
    }
    if (options.security || options.listen || options.zookeepers) {
        document = with_implied_security(std::move(document));
    }
    if (present == nullptr) {
        document = with_administrator(std::move(document));
    }
    if (const auto problems = document::check(document); !problems.empty()) {
        return fail(ErrorKind::invalid, document::to_lines(problems), kInvalidDocument);
    }
    for (const auto* jvm : {&document.kafka.jvm, &document.zookeeper.jvm}) {
        if (!options.java_home.empty() && !jvm->home.empty() && options.java_home != jvm->home) {
            wanted.notes.push_back(fmt::format("--java-home {} overrides jvm.home: {}",
                                               options.java_home.string(), jvm->home));
        }
    }
    return wanted;
}

Result<void> check_new_folder(const ClusterFolder& folder) {
    if (const auto problem = path_problem(folder.root); !problem.empty()) {
        return fail(
            ErrorKind::refused,
            fmt::format(
                "cannot create a cluster in {}, which has {}: choose another directory with --dir",
                printable(folder.root.string()), problem));
    }
    // What a broken-off `up` leaves before there is a cluster.
    constexpr std::array<std::string_view, 4> kOurs = {file_name::kUpLock, file_name::kDocument,
                                                       ".cluster.yaml.tmp", ".cluster.json.tmp"};
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder.root, error)) {
        const auto name = entry.path().filename().string();
        if (std::ranges::find(kOurs, name) == kOurs.end()) {
            return fail(ErrorKind::refused,
                        fmt::format("{} is not a cluster directory and is not empty (it contains "
                                    "{}): choose a new or empty directory with --dir",
                                    folder.root.string(), name));
        }
    }
    return {};
}

}  // namespace ballast::cli
