#include "agent/api/command_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/this_coro.hpp>

#include "agent/facts/ensemble_facts.hpp"
#include "agent/health/last_look.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

Response answer(const ApiParts& parts, const CommandRecord& record, int status) {
    const auto told = parts.node.command_state(record);
    const agent_api::CommandState state{.id = told.id,
                                        .verb = told.verb,
                                        .by = told.by,
                                        .state = told.state,
                                        .message = told.message};
    return http::json_response(to_json_value(state, to_json_value(parts.report())), status);
}

// How long a person's command waits for the disk; a coordinator's waits as long as it may be good.
constexpr std::chrono::seconds kPatience{2};

// A command whose record cannot be kept: a person's is carried out all the same, since a disk that
// is full or hangs must not make a node ungovernable; a coordinator's is not, since its epoch would
// be forgotten.
Error not_kept(const Error& error) {
    return {
        ErrorKind::io,
        "the command was not carried out because it could not be saved to disk: " + error.message,
        "NOT_KEPT"};
}

// What a person orders is his to judge: the answer shows `next_start`.
bool needs_last_look(const Command& command) {
    return command.verb == Verb::restart && command.epoch;
}

net::awaitable<Result<void>> can_be_spared(const ApiParts& parts) {
    constexpr std::chrono::seconds kLimit{1};
    const auto& identity = parts.node.identity();
    if (identity.role == ballast::Role::zookeeper) {
        co_return may_leave(co_await gather_ensemble(identity, kLimit));
    }
    if (parts.collector == nullptr) {
        co_return Result<void>{};
    }
    const net::any_io_executor executor = parts.collector->thread().get_executor();
    co_return co_await run_on(executor,
                              last_look(executor, jmx::LocalJvm{parts.node.report().pid}));
}

net::awaitable<Result<void>> look(const ApiParts& parts, const Command& command) {
    using net::experimental::awaitable_operators::operator&&;
    if (parts.node.report().pid == 0) {
        co_return Result<void>{};
    }
    if (command.id == parts.start_requests.checked_restart) {
        co_return command.allow_unavailable ? Result<void>() : co_await can_be_spared(parts);
    }
    if (command.allow_unavailable) {
        co_return co_await parts.can_start_again();
    }
    const auto [starts, spared] = co_await (parts.can_start_again() && can_be_spared(parts));
    co_return starts ? spared : starts;
}

// What is refused or was done already needs no look.
net::awaitable<Result<Admission>> admit(const ApiParts& parts, const Command& command,
                                        const Caller& caller) {
    const auto admission = parts.node.admit(command, caller);
    if (admission != Admission::fresh || !needs_last_look(command)) {
        co_return admission;
    }
    const auto looked = co_await look(parts, command);
    // Another command may have come meanwhile.
    const auto admitted_still = parts.node.admit(command, caller);
    if (admitted_still == Admission::fresh && !looked) {
        co_return std::unexpected(looked.error());
    }
    co_return admitted_still;
}

}  // namespace

net::awaitable<Response> post_command(ApiParts& parts, Request request) {
    const auto command = agent_api::parse_command(request.body);
    if (!command) {
        co_return http::error_response(command.error());
    }
    const Caller caller{.name = request.peer.name,
                        .coordinator = request.peer.role == http::Role::coordinator};
    const auto admission = co_await admit(parts, *command, caller);
    parts.metrics.count_command(to_string(command->verb), !admission ? admission.error().code
                                                          : *admission == Admission::repeated
                                                              ? "repeated"
                                                              : "accepted");
    if (!admission) {
        co_return http::error_response(admission.error());
    }
    // From here on the command is carried out, whether or not its sender still listens.
    co_await net::this_coro::reset_cancellation_state(net::disable_cancellation());
    if (*admission == Admission::fresh) {
        parts.node.record(*command, caller.name);
        if (command->verb == Verb::restart ||
            (command->verb == Verb::start && parts.node.incarnation().empty())) {
            parts.start_requests.is_by_operator = !command->epoch;
        }
    } else {
        parts.node.raise_epoch(command->epoch.value_or(0));
    }
    // A repeated one waits here for the first one's write.
    const auto kept =
        co_await parts.keep(parts.node.journal(), caller.coordinator ? kLongestOrder : kPatience);
    if (!kept && caller.coordinator) {
        if (*admission == Admission::fresh) {
            parts.node.mark_command(command->id, "failed", kept.error().message);
        }
        co_return http::error_response(not_kept(kept.error()));
    }
    if (*admission == Admission::fresh && parts.node.carry_out(*command, caller.name) &&
        command->verb == Verb::upgrade_agent) {
        parts.upgrade_agent(*command);
    }
    const auto* record = parts.node.journal().find_command(command->id);
    if (record == nullptr) {
        co_return http::error_response(
            {ErrorKind::refused, "too many commands arrived at once", "OVERRUN"});
    }
    if (caller.coordinator && record->state == "failed") {
        co_return http::error_response({ErrorKind::refused,
                                        "the command was not carried out: " + record->message,
                                        "NOT_CARRIED_OUT"});
    }
    co_return answer(parts, *record, 202);
}

net::awaitable<Response> get_command(ApiParts& parts, Request request) {
    const auto& id = request.parameters["id"];
    if (const auto* record = parts.node.journal().find_command(id)) {
        co_return answer(parts, *record, 200);
    }
    co_return http::error_response(
        {ErrorKind::not_found, fmt::format("there is no recent command with the ID {}", id), {}});
}

}  // namespace ballast::agent
