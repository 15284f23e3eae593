// `maintenance start` and `maintenance end`.
#include <fmt/format.h>
#include <json/value.h>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/hosts/coordinator_host.hpp"
#include "coordinator/cli/hosts/host_service.hpp"
#include "coordinator/cli/hosts/host_setup.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kNoAnswer = "the coordinator is not responding: ";

struct MaintenanceClient {
    std::string host;
    std::function<Result<Json::Value>(Json::Value body)> send;
};

// A joined host uses its own certificate for itself, so it needs no operator's credentials.
Result<MaintenanceClient> maintenance_client(const std::string& named,
                                             const ClusterChoice& choice) {
    const auto home = find_home(choice.name, choice.dir);
    const auto record = home ? read_machine_record(*home) : std::unexpected(home.error());
    if (record && (named.empty() || named == record->machine) &&
        is_present(HostServiceFiles(*home).credentials())) {
        TRY(const auto site, enter_installed_host(*home));
        return MaintenanceClient{site.host, [ask = ask_as_host({*home})](Json::Value body) {
                                     return ask("/v1/host/maintenance", std::move(body));
                                 }};
    }
    if (named.empty()) {
        return fail(ErrorKind::invalid,
                    "name the host, because this is not a joined host of the cluster" +
                        (record ? "" : " (" + record.error().message + ")"));
    }
    TRY(auto coordinator, coordinator_of(choice));
    return MaintenanceClient{
        named, [named, coordinator = std::move(coordinator)](Json::Value body) {
            body["host"] = named;
            return ask_coordinator(
                coordinator,
                {.method = "POST", .target = "/v1/maintenance", .body = to_json(body)});
        }};
}

// The coordinator may be away for a while, for example because its own host is being patched.
Result<Json::Value> ask_or_wait(const MaintenanceClient& client, const Json::Value& body) {
    auto answer = client.send(body);
    if (!answer && lacks_route(answer.error(), "/maintenance")) {
        return std::unexpected(outdated_coordinator());
    }
    if (answer || (answer.error().kind != ErrorKind::unreachable &&
                   answer.error().kind != ErrorKind::timed_out)) {
        return answer;
    }
    Json::Value waiting;
    waiting["operation"] = body.get("operation", "");
    waiting["state"] = "waiting";
    waiting["message"] = kNoAnswer + answer.error().message;
    return waiting;
}

// Otherwise the nodes would stop later, when the script that asked has moved on.
std::string withdraw_start(const MaintenanceClient& client, const Json::Value& answer) {
    if (answer["operation"] == "" && !answer["message"].asString().starts_with(kNoAnswer)) {
        return "nothing was stopped";
    }
    Json::Value body;
    body["action"] = "end";
    return client.send(body)
               ? "the maintenance is being undone"
               : fmt::format("run `ballast maintenance end {}` to undo what may have begun",
                             client.host);
}

Result<void> await_maintenance(const MaintenanceClient& client, const Reader& read,
                               Terminal& terminal) {
    const bool starts = read.path() == "maintenance start";
    const auto limit = read.duration("timeout");
    const SystemClock clock;
    const auto began = clock.steady();
    Json::Value body;
    body["action"] = starts ? "start" : "end";
    if (starts) {
        body["allow_unavailable"] = read.flag("allow-unavailable");
        body["reason"] = read.text("reason").value_or("");
    }
    InterruptWait interrupt;
    for (std::string shown;;) {
        TRY(const auto answer, ask_or_wait(client, body));
        add_to_result(answer, terminal);
        const auto message = printable(answer["message"].asString());
        if (answer["state"] == "failed") {
            return fail(ErrorKind::io, message);
        }
        if (starts && (answer["state"] == "starting" || answer["state"] == "ended")) {
            return fail(ErrorKind::io, "somebody has ended this maintenance meanwhile");
        }
        if (!message.empty() && std::exchange(shown, message) != message) {
            terminal.write(message + "\n");
        }
        if (answer["state"] == (starts ? "ready" : "ended")) {
            return {};
        }
        if (answer["operation"] != "") {
            body["operation"] = answer["operation"];
        }
        if (limit.count() > 0 && clock.steady() - began >= limit) {
            return fail(ErrorKind::timed_out,
                        fmt::format("timed out after {}; {}", format_duration(limit),
                                    starts ? "the host must not be switched off, and " +
                                                 withdraw_start(client, answer)
                                           : "run the command again to keep waiting"));
        }
        if (interrupt.wait(std::chrono::seconds{1})) {
            return fail(ErrorKind::io,
                        "interrupted; what has begun continues, and the command can be repeated");
        }
    }
}

int run_maintenance(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& names = read.all_arguments();
    const auto client = maintenance_client(names.empty() ? "" : names.front(), choice);
    if (client) {
        terminal.result()["host"] = client->host;
    }
    const auto done =
        client ? await_maintenance(*client, read, terminal) : std::unexpected(client.error());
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
             "can be repeated, and a maintenance that has begun continues if it is interrupted.",
         .arguments = {host},
         .options = {{.name = "allow-unavailable",
                      .value = flag(),
                      .help = "Accept downtime for partitions and quorums that can never spare a "
                              "node"},
                     operation_reason(),
                     timeout("",
                             "Give up after this long, and undo what has begun (default: no "
                             "limit)"),
                     result_output()},
         .examples = {{"ballast maintenance start", "Prepare this host"},
                      {"ballast maintenance start b --timeout 30m", "Prepare host b"}},
         .exit_codes = {{0, "the host may be switched off"},
                        {1,
                         "there is no such host, or the maintenance has halted or was cancelled"},
                        {4, "refused; the reason is printed"},
                        {5, "the wait timed out"}}},
        {.path = "maintenance end",
         .run = run_maintenance,
         .summary = "Return a host to service",
         .text = "Starts the nodes that `ballast maintenance start` has stopped, waits until they "
                 "are in sync, and returns the broker's leadership. It waits for a host or a "
                 "coordinator that is still booting, and succeeds if the host is not in "
                 "maintenance.",
         .arguments = {host},
         .options = {timeout("",
                             "Stop waiting after this long; the work continues (default: no "
                             "limit)"),
                     result_output()},
         .examples = {{"ballast maintenance end", "Return this host to service"}},
         .exit_codes = {
             {0, "the host is back in service"},
             {1, "there is no such host, or the maintenance has halted or was cancelled"},
             {4, "refused; the reason is printed"},
             {5, "the wait timed out"}}}};
}

}  // namespace ballast::cli
