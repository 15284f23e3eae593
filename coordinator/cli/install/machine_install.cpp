#include "coordinator/cli/install/machine_install.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/cli/install/machine_departures.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/hosts/node_unit.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kJoin{30};
constexpr std::chrono::minutes kArchive{3};
constexpr const char* kHome = "/var/lib/ballast";

Result<void> check_same(const MachineRecord& record, const std::filesystem::path& home) {
    const auto text = read_file(home / "machine.json");
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<void>()
                                                         : std::unexpected(text.error());
    }
    TRY(const auto present, record_in({{"machine.json", *text}}));
    return present.cluster == record.cluster && present.machine == record.machine
               ? Result<void>()
               : fail(ErrorKind::refused,
                      fmt::format("{} belongs to host {} of cluster {}, but the bundle is for host "
                                  "{} of cluster {}: use the matching bundle, or choose another "
                                  "directory with --dir",
                                  home.string(), present.machine, present.cluster, record.machine,
                                  record.cluster));
}

struct Installation {
    MachineRecord record;
    document::Document document;
    ClusterNodes cluster;
    std::filesystem::path home;
    std::vector<MachineService> services;
    std::filesystem::path programs;
};

}  // namespace

Result<void> unpack(const MachineFiles& files, const MachineRecord& record,
                    const std::filesystem::path& home) {
    TRY_VOID(check_same(record, home));
    // The coordinator keeps the document in force there: the same archive again takes nothing back.
    const auto installed = home / "installed.yaml";
    for (const auto& [name, content] : files) {
        const auto file = home / name;
        if (name == "cluster.yaml" && read_file(installed) == content && read_file(file)) {
            continue;
        }
        TRY_VOID(make_folders(file.parent_path(), kPrivateFolder));
        TRY([[maybe_unused]] const bool written, update_file_durably(file, content, kPrivateFile));
    }
    if (files.contains("cluster.yaml")) {
        TRY_VOID(update_file_durably(installed, files.at("cluster.yaml"), kPrivateFile));
    }
    // Agents that run look there for the coordinator's address; the rest counts from a node's next
    // start on.
    for (const auto& node : record.nodes) {
        const auto nodes = ClusterFolder{home}.node(node).nodes();
        std::error_code error;
        if (files.contains("nodes.json") && std::filesystem::exists(nodes, error)) {
            TRY([[maybe_unused]] const bool written,
                update_file_durably(nodes, files.at("nodes.json"), kPrivateFile));
        }
    }
    return {};
}

void make_machine_archives(const MachineRecord& record, const MachinePrograms& programs,
                           Processes& processes) {
    std::vector<ToolCommand> commands;
    for (const auto role : kZooKeepersRoles) {
        const auto is_of_role = [role](const std::string& node) {
            return node.starts_with(to_string(Role::zookeeper)) !=
                   runs_kafka(role);  // controllers share the brokers'
        };
        if (std::ranges::any_of(record.nodes, is_of_role)) {
            commands.push_back(
                {.argv = {programs.programs / "ballast-agent", "archive", "--role",
                          std::string(to_string(role)), "--kafka-home", programs.kafka_home,
                          "--java-home", programs.java_home, "--output", programs.archives,
                          "--address", role == Role::kafka ? "127.0.0.2" : "127.0.0.3"},
                 .limit = kArchive});
        }
    }
    (void)processes.run(commands, [] { return false; });
}

Result<std::vector<MachineUnit>> units_of(const MachineRecord& record,
                                          const std::vector<MachineService>& services,
                                          const std::filesystem::path& programs,
                                          const std::string& user,
                                          const std::vector<std::string>& log_dirs) {
    std::vector<MachineUnit> units;
    for (const auto& service : services) {
        const bool is_broker = service.name.starts_with(to_string(Role::kafka));
        TRY(auto text,
            render_unit(
                {.node = {.cluster = record.cluster, .name = service.name},
                 .node_dir = service.folder,
                 .init = programs / "ballast-init",
                 .agent = service.program,
                 .user = user,
                 .before = service.prepare,
                 .runtime_folder = service.prepare.empty()
                                       ? ""
                                       : fmt::format("ballast/{}/{}", record.cluster, service.name),
                 .log_dirs = is_broker ? log_dirs : std::vector<std::string>()}));
        units.push_back({.name = unit_name(record.cluster, service.name), .text = std::move(text)});
    }
    return units;
}

Result<std::vector<std::string>> start_services(const std::vector<MachineService>& services,
                                                const std::filesystem::path& programs,
                                                Processes& processes) {
    std::vector<std::string> started;
    for (const auto& service : services) {
        const NodeFolder folder{service.folder};
        if (processes.find_init(folder).state != InitFact::State::none) {
            continue;
        }
        if (!service.prepare.empty()) {
            const auto outcomes =
                processes.run({{.argv = service.prepare, .limit = kJoin}}, [] { return false; });
            TRY(const auto joined, outcomes.front());
            if (joined.status != 0) {
                return fail(ErrorKind::refused, fmt::format("{} cannot join the cluster: {}",
                                                            service.name, trim(joined.output)));
            }
        }
        TRY_VOID(make_folders(folder.run(), kPrivateFolder));
        TRY([[maybe_unused]] const auto process,
            processes.start_detached(
                {programs / "ballast-init", "--node-dir", folder.root, "--agent", service.program},
                folder.init_log()));
        started.push_back(service.name);
    }
    return started;
}

namespace {

// The nodes' user has to get to the cluster's folder, which is that user's alone.
Result<void> open_way_to(const std::filesystem::path& folder) {
    TRY_VOID(make_folders(folder));
    std::error_code error;
    if (folder == kHome) {
        std::filesystem::permissions(folder, std::filesystem::perms(0755), error);
    }
    return error ? std::unexpected(system_error("cannot open " + folder.string(), error.value()))
                 : Result<void>();
}

Result<Installation> put_in_place(const InstallInputs& inputs) {
    TRY(const auto files, read_machine_archive(inputs.archive));
    Installation made;
    TRY(made.record, record_in(files));
    if (!inputs.user.empty() && !has_systemd()) {
        return fail(ErrorKind::refused,
                    "this host does not run systemd, which is needed to start the nodes as " +
                        inputs.user + ": run this command as that user, with --dir");
    }
    if (inputs.dir.empty() && ::geteuid() != 0) {
        return fail(
            ErrorKind::refused,
            "only root can write to /var/lib/ballast: use sudo, or specify a directory with --dir");
    }
    made.home = inputs.dir.empty() ? std::filesystem::path(kHome) / made.record.cluster
                                   : canonical_folder(inputs.dir);
    TRY(made.document, document_in(files));
    const auto& document = made.document;
    TRY(made.cluster, cluster_in(files));
    TRY(const auto folders, user_folders());
    MachinePrograms programs{
        .programs = program_folder(), .kafka_home = {}, .java_home = {}, .archives = {}};
    if (!made.record.nodes.empty()) {
        TRY(programs.kafka_home,
            find_kafka_home(document.kafka.version,
                            {.flag = inputs.kafka_home, .recorded = {}, .cache = folders.cache}));
        TRY(const auto java,
            find_java(
                {.flag = inputs.java_home, .document = document.kafka.jvm.home, .recorded = {}}));
        programs.java_home = java.home;
    }
    TRY_VOID(check_same(made.record, made.home));
    // Before the list of nodes is replaced: a broker that is not in it cannot start again.
    TRY_VOID(check_former_brokers(made.home, made.cluster, document));
    TRY_VOID(open_way_to(made.home.parent_path()));
    TRY_VOID(unpack(files, made.record, made.home));
    programs.archives = made.home / "archives";
    SystemProcesses processes;
    make_machine_archives(made.record, programs, processes);
    auto secrets = std::filesystem::path("/run/ballast") / made.record.cluster;
    if (!has_systemd()) {
        TRY(secrets, secrets_folder(made.record.cluster, 0));
    }
    made.programs = programs.programs;
    made.services = services_of(made.record, made.home, secrets, programs);
    return made;
}

Result<std::vector<std::string>> give_to_systemd(const Installation& made,
                                                 const std::string& user) {
    TRY(const auto units, units_of(made.record, made.services, made.programs, user,
                                   made.document.kafka.storage_dirs));
    std::vector<std::string> names;
    for (const auto& unit : units) {
        TRY_VOID(write_file_durably(std::filesystem::path(kUnits) / unit.name, unit.text));
        names.push_back(unit.name);
    }
    if (user != "root") {
        TRY_VOID(run_tool({"/usr/bin/chown", "-R", user, made.home.string()}));
    }
    if (names.empty()) {
        return names;
    }
    TRY_VOID(run_tool({"/usr/bin/systemctl", "daemon-reload"}));
    std::vector<std::string> enable{"/usr/bin/systemctl", "enable", "--now"};
    enable.insert(enable.end(), names.begin(), names.end());
    TRY_VOID(run_tool(enable));
    return names;
}

}  // namespace

Result<InstalledMachine> install_machine(const InstallInputs& inputs) {
    TRY(const auto made, put_in_place(inputs));
    SystemProcesses processes;
    TRY(auto ended, end_former_nodes(made.home, made.cluster, made.document, processes));
    TRY_VOID(end_former_coordinator(made.home, made.record, processes));
    const bool kept = has_systemd();
    TRY(auto started, kept ? give_to_systemd(made, inputs.user.empty() ? "root" : inputs.user)
                           : start_services(made.services, made.programs, processes));
    return InstalledMachine{.home = made.home,
                            .started = std::move(started),
                            .ended = std::move(ended),
                            .has_part = !made.services.empty(),
                            .kept_by_systemd = kept};
}

}  // namespace ballast::cli
