// `ballast attach` and `ballast detach`.
#include <fmt/format.h>
#include <json/value.h>
#include <sys/stat.h>
#include <unistd.h>
#include "common/base/core_dumps.hpp"
#include "common/base/display_width.hpp"
#include "common/base/json_array.hpp"
#include "common/net/address.hpp"
#include "common/net/listener.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/existing/attached_service.hpp"
#include "coordinator/cli/existing/connection_options.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/roll_parts.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/direct_canary.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/revocation_file.hpp"
#include "coordinator/store/sqlite_journal.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kAttachLimit{10};

Result<ClusterFolder> folder_to_attach(const std::string& name, const ClusterChoice& choice,
                                       const ClusterIndex& index) {
    if (const auto problems = document::check({.name = name}); !problems.empty()) {
        return fail(ErrorKind::invalid, problems.front().message + "; " + problems.front().hint);
    }
    const auto known = find_cluster(name, {});
    ClusterFolder folder = choice.dir.empty()
                               ? known.value_or(ClusterFolder{index.default_folder(name)})
                               : ClusterFolder{canonical_folder(choice.dir)};
    std::error_code ignored;
    const bool is_unused = !std::filesystem::exists(folder.root, ignored) ||
                           std::filesystem::is_empty(folder.root, ignored);
    const bool is_same = is_attached(folder) &&
                         read_record(folder).value_or(ClusterRecord{.name = name}).name == name;
    if ((!is_unused && !is_same) || (known && known->root != folder.root)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is already in use; choose another name or --dir",
                                known.value_or(folder).root.string()));
    }
    return folder;
}

// Options that are not given stay as they were.
Result<coordinator::Attachment> wanted_attachment(const Reader& read, const ClusterFolder& folder) {
    TRY(auto attachment,
        is_attached(folder) ? coordinator::read_attachment(folder) : coordinator::Attachment());
    auto& connection = attachment.connection;
    connection.bootstrap = read.text("bootstrap-server").value_or(connection.bootstrap);
    if (read.flag("command-config") || !is_attached(folder)) {
        connection.properties = read.text("command-config").value_or("");
        connection.directory = canonical_folder(".");
    }
    for (auto [option, stored] : {std::pair("controllers", &connection.controllers),
                                  std::pair("metrics-address", &attachment.metrics_address)}) {
        if (const auto given = read.text(option)) {
            *stored = *given == "none" ? "" : *given;
        }
    }
    if (!attachment.metrics_address.empty()) {
        TRY_VOID(kafka::parse_endpoint(attachment.metrics_address, AgentPorts().metrics));
    }
    connection.allows_changes =
        !read.flag("read-only") && (connection.allows_changes || read.flag("allow-changes"));
    if (const auto command = read.text("restart-command")) {
        TRY(attachment.restart_command, coordinator::parse_restart_command(*command));
    }
    if (const auto lag = read.text("consumer-lag")) {
        attachment.reads_lag = *lag == "on";
    }
    return attachment;
}

Result<ClusterRecord> record_attached(const std::string& name, const ClusterFolder& folder,
                                      bool needs_block) {
    auto record = read_record(folder).value_or(
        ClusterRecord{.name = name, .created = to_rfc3339(SystemClock().wall())});
    if (needs_block) {
        TRY(record.block, AddressClaims().claim(name, folder.root, record.block, [](int block) {
            return !listener_at(coordinator_address(block), ports::kCoordinator)
                        .value_or(std::nullopt);
        }));
    }
    TRY_VOID(write_record(folder, record));
    return record;
}

Result<ClusterFolder> attach(const Reader& read, const ClusterChoice& choice) {
    const auto& name = read.argument();
    TRY(const auto folders, user_folders());
    ClusterIndex index(folders.data);
    TRY(auto folder, folder_to_attach(name, choice, index));
    TRY(auto attachment, wanted_attachment(read, folder));
    TRY(const auto cluster, coordinator::DirectCluster::open(attachment.connection));
    auto members = read_nodes(folder).value_or(std::vector<NodeIdentity>());
    // Kafka does not show whether a combined node is down or has become a dedicated controller.
    std::erase_if(members, [&](const NodeIdentity& node) {
        return read.flag("controllers") && node.role == Role::kafka &&
               !cluster->address_of({.id = node.id}).address.empty();
    });
    coordinator::remember_members(members, *cluster);
    const auto earlier_metrics =
        coordinator::read_attachment(folder).value_or(coordinator::Attachment()).metrics_address;
    TRY_VOID(run_here(cluster->bootstrap(kAttachLimit)));
    attachment.connection.cluster_id = cluster->cluster_id();
    const auto foreground = read.text("foreground");
    TRY_VOID(check_address(foreground.value_or("localhost")));
    TRY_VOID(make_folders(folder.root, kPrivateFolder));
    TRY_VOID(coordinator::write_attachment(folder, attachment));
    TRY(const auto lock, FileLock::wait(folder.lock()));
    const bool is_service = runs_as_service(folder);
    TRY_VOID(stop_attached_coordinator(folder));
    TRY(const auto record, record_attached(name, folder, !foreground));
    TRY_VOID(write_coordinator(folder, name, foreground.value_or(coordinator_address(record.block)),
                               coordinator::attached_members(*cluster)));
    TRY_VOID(index.add({name, folder.root}));
    if (!foreground) {
        const auto started = start_attached_coordinator(folder, record, is_service);
        if (!started && attachment.metrics_address != earlier_metrics) {
            const auto refused = std::exchange(attachment.metrics_address, earlier_metrics);
            TRY_VOID(coordinator::write_attachment(folder, attachment));
            TRY_VOID(start_attached_coordinator(folder, record, is_service));
            return fail(ErrorKind::refused,
                        fmt::format("the coordinator cannot listen on {}, so it runs without that "
                                    "option; choose another --metrics-address",
                                    refused));
        }
        TRY_VOID(started);
        return folder;
    }
    TRY(const auto program, sibling_program("ballast-coordinator"));
    // A Kubernetes volume makes the token readable for the pod's group at each mount.
    ::chmod(folder.coordinator_token().c_str(), kPrivateFile);
    ::execl(program.c_str(), program.c_str(), "run", "--node-dir",
            folder.coordinator().root.c_str(), nullptr);
    return std::unexpected(system_error("cannot run " + program.string(), errno));
}

// These would refuse every roll, however healthy the cluster is.
void warn_of_obstacles(const ClusterFolder& folder, Terminal& terminal) {
    const auto plan = ask_roll_plan({}, {.dir = folder.root}).value_or(api::Plan());
    std::set<std::string> codes{"ACL_MISSING", "CONTROLLER_UNREACHABLE", kAmbiguousCommand};
    for (const auto& blocker : plan.refused) {
        if (codes.erase(blocker.code) > 0) {
            terminal.write_error("warning: " + printable(blocker.message) + "\n");
        }
    }
}
Result<int> run_attach(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    forbid_core_dumps();
    TRY(const auto folder, attach(read, choice));
    TRY(const auto attachment, coordinator::read_attachment(folder));
    InterruptWait interrupts;
    Json::Value health;
    std::string verdict = "UNKNOWN";
    for (int tries = 0;
         tries < 20 && verdict == "UNKNOWN" && !interrupts.wait(std::chrono::milliseconds{250});
         ++tries) {
        health = ask({.dir = folder.root}, {.target = "/v1/health?catch_up=true"})
                     .value_or(Json::Value());
        verdict = health.get("verdict", verdict).asString();
    }
    const auto& connection = attachment.connection;
    terminal.result()["cluster_id"] = connection.cluster_id;
    terminal.result()["allow_changes"] = connection.allows_changes;
    terminal.result()["verdict"] = verdict;
    terminal.write(
        fmt::format("{0} is attached {1}, and its health is {2}\nnext: ballast health --name {0}\n",
                    read.argument(),
                    connection.allows_changes ? "with changes allowed" : "read-only", verdict));
    if (connection.allows_changes) {
        warn_of_obstacles(folder, terminal);
    }
    terminal.write(not_checked_lines(health));
    return kExitDone;
}

std::unexpected<Error> not_finished(const std::string& operation) {
    return fail(ErrorKind::refused,
                operation +
                    " has not finished, or still has a throttle or a replica order to restore; "
                    "wait for it, or run `ballast operations cancel " +
                    operation + "`",
                "OPERATION_ACTIVE");
}

Result<void> clean_up_cluster(const ClusterFolder& folder) {
    TRY(const auto journal, coordinator::open_journal(folder.coordinator().root / "operations.db"));
    TRY(const auto kept, journal->load());
    for (const auto& operation : kept.operations) {
        // A drain ends without a code only after it has seen its replica orders restored.
        const bool has_orders_restored =
            operation.handover.reordered.empty() ||
            (operation.work.kind == coordinator::OperationKind::drain && operation.code.empty());
        if (!is_over(operation.state) || operation.moves.limited_topics ||
            !operation.moves.limited_brokers.empty() || !has_orders_restored) {
            return not_finished(operation.id);
        }
    }
    TRY(const auto attachment, coordinator::read_attachment(folder));
    const auto deleted = coordinator::delete_canary_topic(folder, attachment.connection);
    return deleted ? deleted
                   : std::unexpected(in_context(
                         deleted.error(), "the canary topic was not deleted (--force leaves it)"));
}

Result<void> detach(const ClusterChoice& choice, bool is_forced) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    if (!is_attached(folder)) {
        return fail(
            ErrorKind::refused,
            choice.name +
                " is not an attached cluster; `ballast down` stops a cluster that Ballast runs");
    }
    if (runs_as_service(folder)) {
        return fail(ErrorKind::refused,
                    fmt::format("systemd runs this coordinator; run `sudo systemctl disable --now "
                                "ballast-{}` first, and delete that unit",
                                choice.name));
    }
    if (const auto active = active_operation(choice).value_or(""); !active.empty() && !is_forced) {
        return not_finished(active);
    }
    TRY(const auto lock, FileLock::wait(folder.lock()));
    TRY(const auto record, read_record(folder));
    TRY_VOID(stop_attached_coordinator(folder));
    if (auto cleaned = clean_up_cluster(folder); !cleaned && !is_forced) {
        if (record.block != 0) {
            (void)start_attached_coordinator(folder, record, false);
        }
        return cleaned;
    }
    if (record.block != 0) {
        TRY_VOID(AddressClaims().release(record.block, folder.root));
    }
    std::error_code error;
    for (const auto& path :
         {folder.record(), folder.coordinator().root, folder.lock(), folder.state_lock(),
          named_tokens_file(folder), folder.root / kRevocationsPath, cli_token_file(folder),
          folder.attachment()}) {
        std::filesystem::remove_all(path, error);
        if (error) {
            return std::unexpected(system_error("cannot remove " + path.string(), error.value()));
        }
    }
    std::filesystem::remove(folder.pki(), error);
    std::filesystem::remove(folder.root, error);  // It stays if the user keeps other files in it.
    TRY(const auto folders, user_folders());
    return ClusterIndex(folders.data).remove(folder.root);
}

Result<int> run_detach(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    forbid_core_dumps();
    TRY_VOID(detach({.name = read.argument(), .dir = choice.dir}, read.flag("force")));
    terminal.write(read.argument() + " is detached; its brokers keep running\n");
    return kExitDone;
}

}  // namespace

std::vector<CommandSpec> attach_rows() {
    const ArgumentSpec name{.value = value(ValueKind::cluster, "NAME"),
                            .help = "The name by which other commands select the cluster"};
    return {
        {.path = "attach",
         .run = run_attach,
         .summary = "Operate a Kafka cluster that Ballast did not create",
         .text = "Starts a coordinator on this host that connects to the brokers as a client. "
                 "Nothing is installed on them. These commands then work: health, status, top, "
                 "may-stop, plan, topic, group, acl, quota, export, events, token and dashboard. "
                 "With --allow-changes, so do rebalance, roll, upgrade and node drain.\nRun the "
                 "command "
                 "again to change options or to reload the client properties. After a reboot that "
                 "is needed too, unless you have installed `ballast coordinator unit`. "
                 "Options that you omit stay as they are, and the value none resets --controllers "
                 "and --metrics-address.",
         .arguments = {name},
         .options = {bootstrap_option(),
                     client_config_option(),
                     controllers_option(),
                     {.name = "allow-changes",
                      .value = flag(),
                      .help = "Permit commands that change the cluster"},
                     {.name = "read-only", .value = flag(), .help = "Withdraw that permission"},
                     restart_command(),
                     {.name = "consumer-lag",
                      .value = choice("on|off", {"on", "off"}),
                      .help = "Whether the coordinator keeps reading the lag of all consumer "
                              "groups (default: on)"},
                     {.name = "metrics-address",
                      .value = value(ValueKind::text, "HOST:PORT"),
                      .help = "Serve the metrics there, without a login (default: port 9404 of the "
                              "coordinator's loopback address)"},
                     {.name = "foreground",
                      .value = value(ValueKind::text, "ADDRESS"),
                      .help = "Become the coordinator, as in a container, and serve its metrics on "
                              "this address"},
                     result_output()},
         .examples = {{"ballast attach prod --bootstrap-server kafka-1:9092", "Watch a cluster"},
                      {"ballast attach prod --allow-changes",
                       "Permit rebalances and rolling restarts"}},
         .exit_codes = {{0, "the coordinator is running"},
                        {3, "the connection to the cluster failed"},
                        {4, "the name or directory is in use"}},
         .ignores_context = true},
        {.path = "detach",
         .run = run_detach,
         .summary = "Stop operating an attached cluster",
         .text = "Stops the coordinator, deletes its journal, and deletes the canary topic if it "
                 "created one. The brokers are not touched. The command is refused until "
                 "operations have ended and removed their throttles.",
         .arguments = {name},
         .options = {{.name = "force",
                      .value = flag(),
                      .help = "Detach even if that leaves throttles, replica orders or the canary "
                              "topic behind"},
                     result_output()},
         .examples = {{"ballast detach prod", "Remove all that attach has created"}},
         .exit_codes = {{0, "the cluster is detached"},
                        {1, "there is no such cluster"},
                        {3, "the cluster is unreachable"},
                        {4, "refused; the reason is printed"}},
         .ignores_context = true}};
}

}  // namespace ballast::cli
