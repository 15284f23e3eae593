// `maintenance start` and `maintenance end`.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <span>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/host/service/host_service.hpp"
#include "coordinator/host/service/host_setup.hpp"

namespace ballast::cli {
namespace {

struct MaintenanceClient {
    std::string host;
    std::function<Result<api::Maintenance>(api::MaintenanceRequest)> send;
    // If it is not empty, this replaces the coordinator's word that the host may be switched off.
    std::string ready = {};
    std::vector<std::string> other_clusters = {};  // The host has them too.
    std::string prefix = {};                       // of each line
};

Result<MaintenanceClient> host_client(const std::filesystem::path& home) {
    TRY(const auto site, enter_installed_host(home));
    return MaintenanceClient{
        site.host, [ask = ask_as_host({home})](const auto& body) {
            return api::read<api::Maintenance>(ask("/v1/host/maintenance", api::write(body)));
        }};
}

// A joined host uses its own certificate for itself, so it needs no operator's credentials.
Result<MaintenanceClient> maintenance_client(const std::string& named,
                                             const ClusterChoice& choice) {
    const auto home = find_home(choice.name, choice.dir);
    const auto record = home ? read_machine_record(*home) : std::unexpected(home.error());
    if (record && (named.empty() || named == record->machine) &&
        is_present(HostServiceFiles(*home).credentials())) {
        std::vector<std::string> others;
        for (const auto& other : installed_homes()) {
            if (other != *home) {
                others.push_back(other.filename());
            }
        }
        TRY(auto client, host_client(*home));
        if (!others.empty()) {
            client.ready = fmt::format(
                "cluster {0} can spare host {1}, but the host also has {2}; to switch it off, run "
                "`ballast maintenance end --name {0}`, and then `ballast maintenance start` "
                "without selecting a cluster",
                record->cluster, client.host, printable(join(others, ", ")));
            client.other_clusters = std::move(others);
        }
        return client;
    }
    if (named.empty()) {
        return fail(ErrorKind::invalid,
                    "name the host, because this is not a joined host of the cluster" +
                        (record ? "" : " (" + record.error().message + ")"));
    }
    TRY(auto coordinator, coordinator_of(choice));
    auto ready = fmt::format("host {} may be switched off, as far as cluster {} is concerned",
                             named, coordinator.cluster);
    const auto send = [named, coordinator = std::move(coordinator)](api::MaintenanceRequest body) {
        body.host = named;
        return api::read<api::Maintenance>(ask_coordinator(
            coordinator,
            {.method = "POST", .target = "/v1/maintenance", .body = to_json(api::write(body))}));
    };
    return MaintenanceClient{named, send, std::move(ready)};
}

struct MaintenanceAnswer : api::Maintenance {
    bool is_unreachable = false;
};

// The coordinator may be away for a while, for example because its own host is being patched.
Result<MaintenanceAnswer> ask_or_wait(const MaintenanceClient& client,
                                      const api::MaintenanceRequest& body) {
    const auto answer = client.send(body);
    if (answer) {
        return MaintenanceAnswer{*answer};
    }
    const auto& error = answer.error();
    if (error.kind != ErrorKind::unreachable && error.kind != ErrorKind::timed_out) {
        return std::unexpected(error);
    }
    return MaintenanceAnswer{
        {*body.operation, "waiting", "the coordinator is not responding: " + error.message}, true};
}

constexpr const char* kInterrupted = "INTERRUPTED";

Result<void> maintenance_interrupted() {
    return fail(ErrorKind::io,
                "interrupted; what has begun continues, and the command can be repeated",
                kInterrupted);
}

// Otherwise the nodes would stop later, when the script that asked has moved on.
std::string withdraw_start(const MaintenanceClient& client, const MaintenanceAnswer& answer) {
    if (answer.operation.empty() && !answer.is_unreachable) {
        return "nothing was stopped";
    }
    return client.send({.action = "end"})
               ? "the maintenance is being undone"
               : fmt::format("run `ballast maintenance end {}` to undo what may have begun",
                             client.host);
}

Result<void> await_maintenance(const MaintenanceClient& client, const Reader& read,
                               SteadyTime began, Terminal& terminal) {
    const bool starts = read.path() == "maintenance start";
    const auto limit = read.duration("timeout");
    const SystemClock clock;
    terminal.result()["host"] = client.host;
    terminal.result()["other_clusters"] = text_array(client.other_clusters);
    api::MaintenanceRequest body{.action = starts ? "start" : "end"};
    if (starts) {
        body = granted(body, {}, read);
        body.reason = read.text("reason").value_or("");
    }
    InterruptWait interrupt;
    for (std::string shown;;) {
        TRY(const auto answer, ask_or_wait(client, body));
        const auto message = answer.state == "ready" && !client.ready.empty()
                                 ? client.ready
                                 : printable(answer.message);
        terminal.result()["operation"] = answer.operation;
        terminal.result()["state"] = answer.state;
        terminal.result()["message"] = message;
        if (answer.state == "failed") {
            return fail(ErrorKind::io, message);
        }
        if (starts && (answer.state == "starting" || answer.state == "ended")) {
            return fail(ErrorKind::io, "somebody has ended this maintenance meanwhile");
        }
        if (!message.empty() && std::exchange(shown, message) != message) {
            terminal.write(client.prefix + message + "\n");
        }
        if (answer.state == (starts ? "ready" : "ended") ||
            (read.flag("no-wait") && answer.state != "waiting")) {
            return {};
        }
        if (!answer.operation.empty()) {
            body.operation = answer.operation;
        }
        if (limit.count() > 0 && clock.steady() - began >= limit) {
            return fail(ErrorKind::timed_out,
                        fmt::format("timed out after {}; {}", format_duration(limit),
                                    starts ? "the host must not be switched off, and " +
                                                 withdraw_start(client, answer)
                                           : "run the command again to keep waiting"));
        }
        if (interrupt.wait(std::chrono::seconds{1})) {
            return maintenance_interrupted();
        }
    }
}

using Homes = std::span<const std::filesystem::path>;

// Each cluster's directory is entered as its own user.
Result<void> in_home(const std::filesystem::path& home,
                     const std::function<Result<void>(const MaintenanceClient&)>& work) {
    const auto cluster = printable(home.filename().string());
    auto done = with_privileges([&]() -> Result<void> {
        if (!is_present(HostServiceFiles(home).credentials())) {
            return fail(ErrorKind::refused,
                        "this host has not joined it; run `ballast join`, or stop its nodes "
                        "yourself and select each other cluster with --name");
        }
        TRY(auto client, host_client(home));
        client.prefix = cluster + ": ";
        client.ready = "the cluster can spare the host";
        return work(client);
    });
    return done ? done : std::unexpected(in_context(std::move(done).error(), "cluster " + cluster));
}

// Returns the clusters that have not taken the request yet, and should be asked again.
std::vector<std::filesystem::path> request_ends(Homes homes) {
    std::vector<std::filesystem::path> left;
    for (const auto& home : homes) {
        // The wait for the end reports an error.
        (void)in_home(home, [&](const MaintenanceClient& client) -> Result<void> {
            TRY(const auto answer, ask_or_wait(client, {.action = "end"}));
            if (answer.state == "waiting") {
                left.push_back(home);
            }
            return {};
        });
    }
    return left;
}

// No cluster's nodes may stay stopped while another cluster is unreachable or catches up.
Result<void> end_in_clusters(Homes homes, const Reader& read, Terminal& terminal) {
    const SystemClock clock;
    const auto began = clock.steady();
    const auto limit = read.duration("timeout");
    std::string shown;
    for (auto left = request_ends(homes);
         !left.empty() && (limit.count() == 0 || clock.steady() - began < limit);
         left = request_ends(left)) {
        if (const auto name = left.front().filename().string();
            std::exchange(shown, name) != name) {
            terminal.write(printable(name) + ": waiting for the coordinator and the agents\n");
        }
        if (InterruptWait().wait(std::chrono::seconds{1})) {
            return maintenance_interrupted();
        }
    }
    Result<void> outcome;
    for (const auto& home : homes) {
        const auto done = in_home(home, [&](const MaintenanceClient& client) {
            return await_maintenance(client, read, began, terminal);
        });
        if (!done && done.error().code == kInterrupted) {
            return done;
        }
        outcome = outcome ? done : outcome;
    }
    return outcome;
}

Result<void> check_still_ready(const MaintenanceClient& client, const std::string& operation) {
    TRY(const auto answer, client.send({.action = "start", .operation = operation}));
    return answer.state == "ready" ? Result<void>()
                                   : fail(ErrorKind::io, "it can no longer spare the host: " +
                                                             printable(answer.message));
}

// All hosts take their clusters in the same order, so that no two wait for each other.
Result<void> start_in_clusters(Homes homes, const Reader& read, Terminal& terminal) {
    const auto began = SystemClock().steady();
    std::vector<std::string> operations;
    const auto reserve = [&]() -> Result<void> {
        for (const auto& home : homes) {
            TRY_VOID(in_home(home, [&](const MaintenanceClient& client) {
                return await_maintenance(client, read, began, terminal);
            }));
            operations.push_back(terminal.result()["operation"].asString());
        }
        // The last cluster may have taken hours.
        for (std::size_t i = 0; i + 1 < homes.size(); ++i) {
            TRY_VOID(in_home(homes[i], [&](const MaintenanceClient& client) {
                return check_still_ready(client, operations[i]);
            }));
        }
        return {};
    };
    if (auto done = reserve(); !done) {
        terminal.result()["state"] = "failed";
        if (!operations.empty() && done.error().code != kInterrupted) {
            request_ends(homes.first(operations.size()));
            done.error().message += "; `ballast maintenance end` waits until all clusters are back";
        }
        return done;
    }
    const auto message =
        fmt::format("host {} may be switched off", terminal.result()["host"].asString());
    terminal.result()["message"] = message;
    terminal.write(message + "\n");
    return {};
}

Result<void> maintain(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto named = read.all_arguments().empty() ? "" : read.argument();
    const auto homes = installed_homes();
    const auto is_this_host = [&](const std::filesystem::path& home) {
        return named.empty() ||
               read_machine_record(home).value_or(MachineRecord{}).machine == named;
    };
    if (choice.name.empty() && choice.dir.empty() && homes.size() > 1 &&
        std::ranges::any_of(homes, is_this_host)) {
        return read.path() == "maintenance start" ? start_in_clusters(homes, read, terminal)
                                                  : end_in_clusters(homes, read, terminal);
    }
    TRY(const auto client, maintenance_client(named, choice));
    return await_maintenance(client, read, SystemClock().steady(), terminal);
}

int run_maintenance(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto done = maintain(read, choice, terminal);
    return done ? kExitDone : report_error(terminal, done.error());
}

}  // namespace

std::vector<CommandSpec> maintenance_rows() {
    const ArgumentSpec host{.value = value(ValueKind::text, "HOST"),
                            .help = "The host, as `ballast hosts` names it (default: this host)",
                            .required = false};
    return {
        {.path = "maintenance start",
         .run = run_maintenance,
         .summary = "Prepare a host to be switched off",
         .text =
             "Waits until no other operation is unfinished and each role can spare its node on "
             "the host. It then drains and stops the broker, and stops the controller or "
             "ZooKeeper server. The nodes stay stopped through a reboot. Until `ballast "
             "maintenance end`, other hosts and operations wait for their turn.\nThe command "
             "can be repeated, and a maintenance that has begun continues if it is interrupted. If "
             "another node fails meanwhile, the maintenance is undone, so that a repair can run, "
             "and the command waits for its turn again.\nOn a host with several clusters, it "
             "covers all of them, unless one is selected.",
         .arguments = {host},
         .options = {result_output()},
         .operation =
             OperationSpec{
                 .waits = Waits::always,
                 .restarts = true,
                 .timeout_help =
                     "Give up after this long, and undo what has begun (default: no limit)",
                 .unavailable_help =
                     "Accept downtime for partitions and quorums that can never spare a "
                     "node"},
         .examples = {{"ballast maintenance start", "Prepare this host"},
                      {"ballast maintenance start b --timeout 30m", "Prepare host b"}},
         .exit_codes =
             {{0, "the host may be switched off, as far as the selected clusters are concerned"},
              {1, "there is no such host, or the maintenance has halted or was cancelled"},
              {4, "refused; the reason is printed"},
              {5, "the wait timed out"}}},
        {.path = "maintenance end",
         .run = run_maintenance,
         .summary = "Return a host to service",
         .text = "Starts the nodes that `ballast maintenance start` has stopped, waits until they "
                 "are in sync, and returns the broker's leadership. It waits for a host or a "
                 "coordinator that is still booting, and succeeds if the host is not in "
                 "maintenance.\nIf the nodes make no progress, it prints the cause and keeps "
                 "waiting, and other operations may run meanwhile.",
         .arguments = {host},
         .options = {result_output()},
         .operation = OperationSpec{.waits = Waits::by_default, .starts = false},
         .examples = {{"ballast maintenance end", "Return this host to service"}},
         .exit_codes = {
             {0, "the host is back in service"},
             {1, "there is no such host, or the maintenance has halted or was cancelled"},
             {4, "refused; the reason is printed"},
             {5, "the wait timed out"}}}};
}

}  // namespace ballast::cli
