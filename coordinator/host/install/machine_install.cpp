#include "coordinator/host/install/machine_install.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/host/install/install_checks.hpp"
#include "coordinator/host/install/machine_departures.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/hosts/bundle_keys.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/hosts/node_unit.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kJoin{30};
constexpr std::chrono::minutes kArchive{3};
constexpr const char* kHome = "/var/lib/ballast";
constexpr auto kSameGroup = static_cast<gid_t>(-1);

// Files belong to their user from the start, because running services read them at once.
class OwnedFiles final : public FileCalls {
  public:
    explicit OwnedFiles(uid_t owner) : owner_(owner) {}

    int open(const std::filesystem::path& file, int flags, mode_t mode) override {
        if ((flags & O_CREAT) == 0 || owner_ == ::geteuid()) {
            return FileCalls::open(file, flags, mode);
        }
        const int fd = FileCalls::open(file, flags, mode);
        if (fd >= 0 && ::fchown(fd, owner_, kSameGroup) != 0) {
            const int reason = errno;
            FileCalls::close(fd);
            errno = reason;
            return -1;
        }
        return fd;
    }

  private:
    uid_t owner_;
};

struct Installation {
    MachineRecord record;
    document::Document document;
    ClusterNodes cluster;
    std::filesystem::path home;
    std::vector<MachineService> services;
    std::filesystem::path programs;
    HostUser user;
    std::int64_t generation = 0;
    bool is_repeated = false;
};

}  // namespace

Result<void> unpack(const MachineFiles& files, const MachineRecord& record,
                    const std::filesystem::path& home, FileCalls& calls) {
    // The configuration precedes the files from which the next installation concludes that it is
    // current. The generation precedes the rest, so that no older bundle follows after a crash.
    std::vector<std::string> names{file_name::kDocument, kBundleFile, kInstalledHomes};
    for (const auto& entry : files) {
        names.push_back(entry.first);
    }
    for (const auto& name : names) {
        if (files.contains(name)) {
            TRY_VOID(store_private_file(home / name, files.at(name), calls));
        }
    }
    // Agents that run look there for the coordinator's address; the rest counts from a node's next
    // start on.
    for (const auto& node : record.nodes) {
        const auto nodes = ClusterFolder{home}.node(node).nodes();
        if (files.contains(file_name::kNodes) && is_present(nodes)) {
            TRY_VOID(update_file_durably(nodes, files.at(file_name::kNodes), kPrivateFile, calls));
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
        TRY_VOID(processes.start_detached(
            {programs / "ballast-init", "--node-dir", folder.root, "--agent", service.program},
            folder.init_log()));
        started.push_back(service.name);
    }
    return started;
}

Result<std::vector<std::string>> deliver_startup_keys(const MachineRecord& record,
                                                      const std::filesystem::path& home,
                                                      const document::Document& bundle,
                                                      const std::filesystem::path& programs,
                                                      Processes& processes, bool is_repeated) {
    const auto states =
        is_repeated ? coordinator::read_node_states({home}) : coordinator::NodeStates();
    std::vector<std::string> running;
    for (const auto& name : record.nodes) {
        const auto node = ClusterFolder{home}.node(name);
        const auto accepted = stored_document(node.accepted());
        if (!accepted || to_yaml(with_startup_keys(*accepted, bundle)) == to_yaml(*accepted)) {
            continue;
        }
        if (const auto desired = states.find(name);
            desired != states.end() && desired->second.state.generation > 0 &&
            to_yaml(with_startup_keys(bundle, desired->second.document)) != to_yaml(bundle)) {
            continue;
        }
        if (processes.find_init(node).state != InitFact::State::none) {
            running.push_back(name);
            continue;
        }
        // The node counts go along, because the agent discards an offer that has them.
        const auto next =
            with_bundle_keys(*accepted, bundle).value_or(with_startup_keys(*accepted, bundle));
        const auto file = node.root / "from-bundle.yaml";
        TRY_VOID(write_file_durably(file, to_yaml(next), kPrivateFile));
        const auto outcomes = processes.run({{.argv = {programs / "ballast-agent", "accept",
                                                       "--node-dir", node.root, "--document", file},
                                              .limit = kJoin}},
                                            [] { return false; });
        std::error_code ignored;
        std::filesystem::remove(file, ignored);
        TRY(const auto outcome, outcomes.front());
        if (outcome.status != 0) {
            return fail(ErrorKind::refused,
                        fmt::format("{} did not accept the bundle's settings: {}", name,
                                    trim(outcome.output)));
        }
    }
    return running;
}

namespace {

// `ballast apply` can have added log directories since the bundle was created.
void add_accepted_log_dirs(Installation& made) {
    auto& dirs = made.document.kafka.storage_dirs;
    for (const auto& node :
         read_nodes(ClusterFolder{made.home}).value_or(std::vector<NodeIdentity>())) {
        const auto accepted = stored_document(ClusterFolder{made.home}.node(node.name).accepted());
        if (!accepted) {
            continue;
        }
        for (const auto& dir : accepted->kafka.storage_dirs) {
            if (std::ranges::count(dirs, dir) == 0) {
                dirs.push_back(dir);
            }
        }
    }
}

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
    TRY(auto files, read_machine_archive(inputs.archive));
    Installation made;
    TRY(made.record, record_in(files));
    TRY(made.home, choose_home(made.record.cluster, inputs.dir, inputs.user));
    TRY(made.document, document_in(files));
    const auto& document = made.document;
    TRY(made.cluster, cluster_in(files));
    TRY(files, files_to_install(std::move(files), made.home, inputs.replace_ca));
    TRY(const auto set, parse_bundle_set(files.at(kBundleFile)));
    made.generation = set.generation;
    made.is_repeated = read_bundle_set(made.home).value_or(BundleSet{}).id == set.id;
    TRY(made.user, choose_host_user(made.home, inputs.user, has_systemd()));
    TRY(const auto folders, user_folders());
    const auto previous = previous_homes(made.home, document);
    MachinePrograms programs{
        .programs = program_folder(),
        .kafka_home =
            inputs.kafka_home.empty() ? previous.kafka : canonical_folder(inputs.kafka_home),
        .java_home =
            inputs.java_home.empty() ? previous.java : std::filesystem::absolute(inputs.java_home),
        .archives = {}};
    if (!made.record.nodes.empty()) {
        TRY(programs.kafka_home,
            find_kafka_home(
                document.kafka.version,
                {.flag = inputs.kafka_home, .recorded = previous.kafka, .cache = folders.cache}));
        TRY(const auto java,
            find_java(
                {.flag = programs.java_home, .document = document.kafka.jvm.home, .recorded = {}}));
        programs.java_home = java.home;
    }
    files[kInstalledHomes] = homes_text({.kafka = programs.kafka_home, .java = programs.java_home});
    add_accepted_log_dirs(made);
    // Before the list of nodes is replaced: a broker that is not in it cannot start again.
    TRY_VOID(check_former_brokers(made.home, made.cluster, document));
    TRY_VOID(make_home(made.home, made.user));
    OwnedFiles calls(made.user.id);
    TRY_VOID(unpack(files, made.record, made.home, calls));
    programs.archives = made.home / "archives";
    SystemProcesses processes;
    make_machine_archives(made.record, programs, processes);
    TRY(const auto secrets, secrets_on_host(made.record.cluster, has_systemd()));
    made.programs = programs.programs;
    made.services = services_of(made.record, made.home, secrets, programs);
    return made;
}

Result<std::vector<std::string>> give_to_systemd(const Installation& made) {
    TRY(const auto units, units_of(made.record, made.services, made.programs, made.user.name,
                                   made.document.kafka.storage_dirs));
    return start_units(units);
}

Result<InstalledMachine> update_nodes(const Installation& made, Processes& processes) {
    InstalledMachine done{.home = made.home,
                          .has_part = !made.services.empty(),
                          .kept_by_systemd = has_systemd(),
                          .generation = made.generation};
    if (const auto* const node =
            made.cluster.named(made.record.nodes.empty() ? "" : made.record.nodes.front())) {
        done.address = node->address;
    }
    TRY(done.ended, end_former_nodes(made.home, made.cluster, made.document, processes));
    TRY_VOID(end_former_coordinator(made.home, made.record, processes));
    if (made.generation > 0) {  // nobody confirmed the settings of an earlier release's bundle
        TRY(done.outdated, deliver_startup_keys(made.record, made.home, made.document,
                                                made.programs, processes, made.is_repeated));
    }
    return done;
}

}  // namespace

Result<std::filesystem::path> choose_home(const std::string& cluster,
                                          const std::filesystem::path& dir,
                                          const std::string& user) {
    if (!user.empty() && !has_systemd()) {
        return fail(ErrorKind::refused,
                    "this host does not run systemd, which is needed to start the nodes as " +
                        user + ": run this command as that user, with --dir");
    }
    if (dir.empty() && ::geteuid() != 0) {
        return fail(
            ErrorKind::refused,
            "only root can write to /var/lib/ballast: use sudo, or specify a directory with --dir");
    }
    return dir.empty() ? std::filesystem::path(kHome) / cluster : canonical_folder(dir);
}

Result<void> make_home(const std::filesystem::path& home, const HostUser& user) {
    TRY_VOID(open_way_to(home.parent_path()));
    TRY_VOID(make_folders(home, kPrivateFolder));
    // Its owner is the user of every later installation, even if this one fails.
    if (has_systemd() && ::chown(home.c_str(), user.id, kSameGroup) != 0) {
        return std::unexpected(system_error("cannot change the owner of " + home.string(), errno));
    }
    return {};
}

Result<std::filesystem::path> secrets_on_host(const std::string& cluster, bool with_systemd) {
    return with_systemd ? std::filesystem::path("/run/ballast") / cluster
                        : secrets_folder(cluster, 0);
}

Result<std::vector<std::string>> start_units(const std::vector<MachineUnit>& units) {
    std::vector<std::string> names;
    for (const auto& unit : units) {
        TRY_VOID(write_file_durably(std::filesystem::path(kUnits) / unit.name, unit.text));
        names.push_back(unit.name);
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

Result<InstalledMachine> install_machine(const InstallInputs& inputs) {
    TRY(const auto made, put_in_place(inputs));
    SystemProcesses processes;
    auto updated = update_nodes(made, processes);
    // Also after a failure: new directories and the files of other programs still belong to root.
    const auto owned = made.user.id == ::geteuid()
                           ? Result<void>()
                           : run_tool({"/usr/bin/chown", "-R", made.user.name, made.home.string()});
    TRY(auto done, std::move(updated));
    TRY_VOID(owned);
    TRY(done.started, done.kept_by_systemd
                          ? give_to_systemd(made)
                          : start_services(made.services, made.programs, processes));
    return done;
}

}  // namespace ballast
