#include "agent/node/preparation.hpp"

#include <unistd.h>

#include <algorithm>
#include <thread>

#include "agent/archive/archive_key.hpp"
#include "agent/archive/class_path.hpp"
#include "agent/config/client_gate.hpp"
#include "agent/config/default_heap.hpp"
#include "agent/config/jvm_command.hpp"
#include "agent/config/members_file.hpp"
#include "agent/config/zookeeper_config.hpp"
#include "agent/config/zookeeper_security.hpp"
#include "agent/extensions/extensions.hpp"
#include "agent/facts/full_disk.hpp"
#include "agent/facts/java_version.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/chosen_java.hpp"
#include "agent/node/controller_retirement.hpp"
#include "agent/node/jvm_environment.hpp"
#include "agent/node/kept_variables.hpp"
#include "agent/node/log_dir_record.hpp"
#include "agent/node/machine_rack.hpp"
#include "agent/node/scram_correction.hpp"
#include "agent/secrets/agent_credentials.hpp"
#include "agent/secrets/listener_secrets.hpp"
#include "common/cluster/plugins.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/migration.hpp"
#include "common/document/role_settings.hpp"

namespace ballast::agent {
namespace {

Result<void> prepare_volume(const document::Document& document, const PreparationInputs& inputs) {
    const auto identity = identity_by(document, inputs.identity);
    const auto paths = paths_of(inputs.folders, identity);
    TRY_VOID(begin_listener_secrets(document, inputs.folders, identity));
    TRY_VOID(update_listener_secrets(document, inputs.folders, identity, SystemClock().wall()));
    TRY_VOID(prepare_zookeeper_login(document, inputs));
    switch (identity.role) {
        case Role::kafka:
            TRY_VOID(make_agent_credentials(paths.secrets));
            if (present_replication(inputs.folders) == ReplicationSecurity::sasl) {
                TRY_VOID(
                    make_broker_credentials(paths.secrets, replication_password(inputs.folders)));
            }
            return prepare_kafka_volume(document, identity, inputs.folders);
        case Role::controller:
            TRY_VOID(make_controller_credentials(
                paths.secrets, replication_password(inputs.folders),
                document.security.replication_tls,
                document.security.controller_port == ports::kControllerMoved));
            return prepare_kafka_volume(document, identity, inputs.folders);
        case Role::zookeeper:
            if (!keep_super_password(paths.secrets)) {
                // It serves all the same; its agent changes no members then.
            }
            return prepare_zookeeper_volume(document, identity, paths);
    }
    return fail(ErrorKind::internal, "this role has no volume");
}

// The archive that fits, where there is one; a missing one only costs a second.
std::filesystem::path fitting_archive(const PreparationInputs& inputs,
                                      const std::vector<std::filesystem::path>& jars) {
    if (!inputs.use_archive || inputs.identity.archive_dir.empty()) {
        return {};
    }
    const auto key = archive_key(inputs.identity.java_home, jars);
    if (!key) {
        return {};
    }
    // A broker's has what a controller needs.
    const auto role = runs_kafka(inputs.identity.role) ? Role::kafka : inputs.identity.role;
    auto file = archive_file(inputs.identity.archive_dir, *key, role);
    return ::access(file.c_str(), R_OK) == 0 ? file : std::filesystem::path();
}

// Folders that hold what a JVM wrote before, or that its first start will fill.
std::vector<std::filesystem::path> data_folders(const document::Document& document,
                                                const NodeIdentity& identity,
                                                const NodePaths& paths) {
    auto folders = data_dirs(document, identity.role, paths);
    constexpr ByRole<std::string_view> kProofs{.kafka = file_name::kMetaProperties,
                                               .zookeeper = "version-2",
                                               .controller = file_name::kMetaProperties};
    const auto proof = kProofs[identity.role];
    std::erase_if(folders, [&](const auto& folder) {
        std::error_code ignored;
        return !identity.birth && !std::filesystem::exists(folder / proof, ignored);
    });
    return folders;
}

// A broker that fell back to ZooKeeper for want of addresses would go by stale metadata.
Result<void> check_knows_controllers(const document::Document& document,
                                     const NodeIdentity& identity) {
    const auto from = document::metadata_from(document, identity.role);
    if (identity.quorum.is_used() ||
        from.value_or(MetadataFrom::zookeeper) == MetadataFrom::zookeeper) {
        return {};
    }
    return fail(ErrorKind::refused,
                "the cluster configuration has controllers, but the coordinator has not sent their "
                "addresses to this node yet",
                "CONTROLLERS_UNKNOWN");
}

// All of a start that changes nothing.
struct PlannedStart {
    document::Document document;
    JvmCommandLine command;
    Variables variables;
    std::string program;  // its version
    std::int64_t default_heap = 0;
};

Result<PlannedStart> plan_start(PreparationInputs inputs) {
    TRY(auto document, document_of(inputs));
    inputs.identity = with_java(inputs.folders, inputs.identity, document);
    if (!inputs.variables_unknown.empty()) {
        return fail(ErrorKind::refused, inputs.variables_unknown, "BAD_OPTIONS");
    }
    TRY_VOID(check_not_retired(inputs.folders));
    TRY_VOID(check_knows_controllers(document, inputs.identity));
    TRY(const auto kafka, find_kafka(inputs.identity.kafka_home, document.kafka.version));
    TRY(const auto jars,
        with_zookeeper(
            kafka,
            inputs.identity.role == Role::zookeeper ? document.zookeeper.version : std::string(),
            has_zookeeper_tls(document.security, inputs.identity.role)));
    const auto java = inputs.identity.java_home / "bin" / "java";
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(java, ignored) || ::access(java.c_str(), X_OK) != 0) {
        return fail(ErrorKind::refused,
                    java.string() +
                        " is not executable; set jvm.home or JAVA_HOME to a Java 17 installation",
                    "JAVA_MISSING");
    }
    // Behind Kafka's own, for which the archive was made: it fits whatever follows.
    auto class_path = jars;
    if (runs_kafka(inputs.identity.role)) {
        TRY_VOID(check_no_data_dropped(inputs.folders, document));
        TRY(const auto plugins, plugin_jars(document.kafka.plugins));
        class_path.insert(class_path.end(), plugins.begin(), plugins.end());
    }
    TRY_VOID(
        check_listener_secrets(document, inputs.folders, inputs.identity, SystemClock().wall()));
    if (has_zookeeper_tls(document.security, inputs.identity.role)) {
        TRY_VOID(check_zookeeper_credentials(replication_password(inputs.folders)));
    }
    const auto memory = read_host_memory();
    // A JVM that only creates a CDS archive needs no share of the host.
    const auto heap = inputs.more_options.empty()
                          ? default_heap(document, inputs.identity,
                                         paths_of(inputs.folders, inputs.identity), memory)
                          : 0;
    auto command =
        build_jvm_command({.document = &document,
                           .identity = &inputs.identity,
                           .paths = paths_for_start(inputs),
                           .jars = class_path,
                           .memory_limit = memory.limit,
                           .default_heap = heap,
                           .processors = static_cast<int>(std::thread::hardware_concurrency()),
                           .environment = inputs.environment,
                           .archive = fitting_archive(inputs, jars),
                           .more_options = inputs.more_options,
                           .can_load_agents = can_load_agents(inputs.identity.java_home)});
    if (!command) {
        return fail(ErrorKind::refused, command.error().message, "BAD_OPTIONS");
    }
    TRY_VOID(check_new_node_is_corrected(inputs, document, command->argv));
    TRY(auto variables, variables_for_jvm(inputs.environment, inputs.identity, document));
    return PlannedStart{.document = std::move(document),
                        .command = *std::move(command),
                        .variables = std::move(variables),
                        .program = program_version(inputs.identity.role, jars),
                        .default_heap = heap};
}

}  // namespace

NodePaths paths_for_start(const PreparationInputs& inputs) {
    auto paths = paths_of(inputs.folders, inputs.identity);
    paths.has_rotated_password = runs_kafka(inputs.identity.role) &&
                                 password_serial(replication_password(inputs.folders)) > 0;
    // A JVM that creates a CDS archive must have no directory in its class path.
    paths.may_gate_clients = has_client_gate(inputs.identity) && inputs.more_options.empty();
    return paths;
}

NodePaths paths_of(const NodeFolder& folders, const NodeIdentity& identity) {
    return {.config = folders.config(),
            .volume = folders.volume(),
            .log = folders.log(),
            .secrets = identity.secrets_dir,
            .id = identity.id};
}

std::vector<std::filesystem::path> data_dirs(const document::Document& document, Role role,
                                             const NodePaths& paths) {
    return runs_kafka(role) ? log_dirs(document, paths)
                            : std::vector<std::filesystem::path>{zookeeper_data_dir(paths)};
}

Result<void> prepare_zookeeper_login(const document::Document& document,
                                     const PreparationInputs& inputs) {
    const auto& secrets = inputs.identity.secrets_dir;
    const auto& security = document.security;
    if (!has_zookeeper_tls(security, inputs.identity.role)) {
        for (const auto* file : {kZooKeeperPassword, kZooKeeperJaas, kZooKeeperAlone}) {
            std::error_code ignored;  // they are not there, as a rule
            std::filesystem::remove(secrets / file, ignored);
        }
        return {};
    }
    // With the authority that the agent itself trusts the servers by.
    TRY_VOID(
        update_listener_secrets(document, inputs.folders, inputs.identity, SystemClock().wall()));
    return make_zookeeper_credentials(secrets, inputs.identity.role, security,
                                      replication_password(inputs.folders));
}

PresentFiles present_files(const NodeFolder& folders, const NodeIdentity& identity) {
    PresentFiles present;
    if (runs_kafka(identity.role)) {
        present.metadata_dir = recorded_metadata_dir(folders);
    }
    switch (identity.role) {
        case Role::kafka:
            present.replication = present_replication(folders);
            if (const auto told = load_machine_rack(folders)) {
                present.rack = told->rack.value_or("");
            }
            break;
        case Role::controller:
            present.replication = ReplicationSecurity::sasl;
            break;
        case Role::zookeeper: {
            const auto paths = paths_of(folders, identity);
            if (!is_left_out(paths, identity.id)) {
                present.dynamic_file = present_dynamic_file(paths);
            }
            if (const auto password = read_file(paths.secrets / kZooKeeperSuper)) {
                present.super_digest = super_digest(*password);
            }
            break;
        }
    }
    return present;
}

Result<document::Document> document_of(const PreparationInputs& inputs) {
    return inputs.document ? Result<document::Document>(*inputs.document)
                           : load_accepted(inputs.folders);
}

NodeIdentity identity_by(const document::Document& document, const NodeIdentity& identity) {
    return using_only(document::metadata_from(document, identity.role), identity);
}

Result<void> check_start(const PreparationInputs& inputs) {
    TRY_VOID(plan_start(inputs));
    return {};
}

Result<Prepared> jvm_of_last_start(const PreparationInputs& inputs) {
    const auto paths = paths_of(inputs.folders, inputs.identity);
    TRY(auto planned, plan_start(inputs));
    const auto data = data_folders(planned.document, inputs.identity, paths);
    // An older agent may have made the last start, and not have written all that the command names.
    TRY_VOID(make_secrets_folder(paths.secrets));
    TRY_VOID(write_extensions(paths.secrets / kExtensions));
    return Prepared{.argv = std::move(planned.command.argv),
                    .environment = jvm_environment(std::move(planned.variables), data),
                    .working_directory = paths.log.string()};
}

Result<Prepared> prepare_start(const PreparationInputs& inputs) {
    // This is read first, so a change in between at worst causes one more restart.
    const auto serial = password_serial(replication_password(inputs.folders));
    const auto paths = paths_for_start(inputs);
    TRY(auto planned, plan_start(inputs));
    for (const auto& folder : {paths.config, paths.log, inputs.folders.state()}) {
        TRY_VOID(make_folders(folder, 0700));
    }
    TRY_VOID(keep_default_heap(paths, planned.default_heap));
    const auto& document = planned.document;
    const auto data = data_folders(document, inputs.identity, paths);
    TRY_VOID(prepare_volume(document, inputs));
    auto present = present_files(inputs.folders, inputs.identity);
    present.members = inputs.members;
    const auto identity = identity_by(document, inputs.identity);
    const auto files = render_node(document, identity, paths, present);
    TRY_VOID(write_rendered(files));
    if (paths.may_gate_clients && has_client_gate(identity)) {
        TRY_VOID(close_client_gate(identity));
    }
    if (paths.has_rotated_password) {
        TRY_VOID(write_file_durably(paths.secrets / kLoadedPasswordSerial, std::to_string(serial),
                                    kPrivateFile));
    }
    TRY_VOID(keep_variables(inputs.folders, inputs.identity.role, inputs.environment));
    // By default, Kafka notices truncated records only every five minutes.
    if (const std::string key = "log.retention.check.interval.ms";
        identity.role == Role::kafka && full_disk(paths.volume) == FullDisk::tried &&
        !document.kafka.config.contains(key)) {
        planned.command.argv.insert(planned.command.argv.end(), {"--override", key + "=5000"});
    }
    return Prepared{.argv = std::move(planned.command.argv),
                    .environment = jvm_environment(std::move(planned.variables), data),
                    .working_directory = paths.log.string(),
                    .heap_bytes = planned.command.heap_bytes,
                    .revision = document::revision(document),
                    .rack = rack_of(document, inputs.identity, present.rack),
                    .program = std::move(planned.program),
                    .metadata_from = runs_kafka(identity.role)
                                         ? std::optional(metadata_from(identity))
                                         : std::nullopt};
}

}  // namespace ballast::agent
