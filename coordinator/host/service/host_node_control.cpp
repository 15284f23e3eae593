#include "coordinator/host/service/host_node_control.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/document/role_settings.hpp"
#include "coordinator/host/install/machine_departures.hpp"
#include "coordinator/host/install/machine_install.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/bundle_keys.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/log_directory.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/removed_nodes.hpp"

namespace ballast {
namespace {

bool has_unit(const std::string& cluster, const std::string& node) {
    return is_present(std::filesystem::path(kUnits) / unit_name(cluster, node));
}

}  // namespace

bool HostNodeControl::is_running(const std::string& node) {
    const auto place = folder_.node(node);
    return processes_.find_init(place).state != InitFact::State::none ||
           processes_.find_jvm(place).has_value();
}

// The cluster configuration, with any further log directories that the node has accepted.
Result<document::Document> HostNodeControl::document_for(const std::string& node) const {
    TRY(auto document, read_cluster_document(folder_));
    if (const auto accepted = stored_document(folder_.node(node).accepted())) {
        auto& dirs = document.kafka.storage_dirs;
        for (const auto& dir : accepted->kafka.storage_dirs) {
            if (std::ranges::count(dirs, dir) == 0) {
                dirs.push_back(dir);
            }
        }
        document.kafka.version = accepted->kafka.version;
        document = with_startup_keys(std::move(document), *accepted);
    }
    return document;
}

Result<MachinePrograms> HostNodeControl::programs_for(const document::Document& document,
                                                      Role role) const {
    const auto recorded = previous_homes(folder_.root, document);
    const auto& version = document.kafka.version;
    TRY(const auto kafka,
        find_kafka_home(version, {.recorded = find_kafka_homes(recorded)[version],
                                  .cache = user_folders().value_or(UserFolders{}).cache}));
    const auto own = settings_of(document, role).jvm.home;
    TRY(const auto java, find_java({.flag = recorded.java,
                                    .document = own.empty() ? document.kafka.jvm.home : own}));
    return MachinePrograms{.programs = program_folder(),
                           .kafka_home = kafka,
                           .java_home = java.home,
                           .archives = folder_.root / "archives"};
}

Result<void> HostNodeControl::start(const MachineRecord& part) {
    MachinePrograms programs{.programs = program_folder()};
    std::vector<std::string> log_dirs;
    if (!part.nodes.empty()) {
        const auto& node = part.nodes.front();
        TRY(const auto document, document_for(node));
        TRY(const auto role, parse_role(node.substr(0, node.rfind('-'))));
        TRY(programs, programs_for(document, role));
        log_dirs = document.kafka.storage_dirs;
        if (!is_present(folder_.node(node).identity())) {
            make_machine_archives(part, programs, processes_);
        }
    }
    TRY(const auto secrets, secrets_on_host(part.cluster, with_systemd_));
    const auto services = services_of(part, folder_.root, secrets, programs);
    if (!with_systemd_) {
        TRY_VOID(start_services(services, programs.programs, processes_));
        return {};
    }
    TRY(const auto units, units_of(part, services, programs.programs, user_.name, log_dirs));
    return with_privileges([&]() -> Result<void> {
        TRY_VOID(start_units(units));
        return {};
    });
}

Result<bool> HostNodeControl::stop(const std::string& cluster, const std::string& node) {
    const auto init = processes_.find_init(folder_.node(node));
    const pid_t pid = init.state == InitFact::State::alive ? init.process.pid : 0;
    const auto told = told_to_stop_.find(node);
    if (told == told_to_stop_.end() || (pid != 0 && told->second != pid)) {
        if (with_systemd_ && has_unit(cluster, node)) {
            TRY_VOID(with_privileges([&] {
                return run_tool({"/usr/bin/systemctl", "disable", "--now", "--no-block",
                                 unit_name(cluster, node)});
            }));
        } else if (pid != 0) {
            const auto sent = processes_.terminate(init.process);
            if (!sent && sent.error().kind != ErrorKind::not_found) {
                return std::unexpected(sent.error());
            }
        }
        told_to_stop_[node] = pid;
    }
    if (init.state != InitFact::State::none) {
        return false;
    }
    if (const auto jvm = processes_.find_jvm(folder_.node(node))) {
        return fail(ErrorKind::refused,
                    fmt::format("its JVM is still running without an agent; stop it with `kill {}`",
                                jvm->process.pid));
    }
    told_to_stop_.erase(node);
    return true;
}

Result<bool> HostNodeControl::remove(const std::string& cluster, const std::string& node,
                                     bool purge) {
    const auto place = folder_.node(node);
    if (node.starts_with(to_string(Role::kafka)) && is_present(place.root)) {
        TRY(const auto document, document_for(node));
        if (const auto partitions = partitions_on(place, document); !partitions.empty()) {
            return fail(ErrorKind::refused,
                        fmt::format("it was not removed, because its log directories still have {} "
                                    "partition(s), such as {}; if other brokers have this data, "
                                    "move those directories away",
                                    partitions.size(), partitions.front()));
        }
    }
    // The disks are checked once more after the broker has stopped.
    const bool was_running = is_running(node);
    TRY(const bool stopped, stop(cluster, node));
    if (was_running || !stopped) {
        return false;
    }
    if (with_systemd_ && has_unit(cluster, node)) {
        TRY_VOID(with_privileges([&] { return remove_unit(cluster, node); }));
    }
    std::error_code error;
    // The link leads to the copy of its keys in memory.
    if (const auto live = std::filesystem::read_symlink(place.pki(), error); !error) {
        std::filesystem::remove(live / file_name::kNodeKey, error);
    }
    if (is_present(place.root)) {
        TRY_VOID(put_aside(folder_, node, purge));
    }
    std::filesystem::remove_all(folder_.root / "keys" / node, error);
    if (error) {
        return std::unexpected(system_error("cannot remove its keys", error.value()));
    }
    return true;
}

}  // namespace ballast
