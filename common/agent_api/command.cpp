#include "common/agent_api/command.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <json/json.h>

#include <algorithm>
#include <array>

#include "common/base/alphanumeric.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/limits.hpp"

namespace ballast::agent_api {
namespace {

constexpr std::array<std::string_view, 9> kVerbs{"start",         "stop",        "restart",
                                                 "shutdown",      "hold",        "release",
                                                 "upgrade_agent", "thread_dump", "claim"};

bool is_id(std::string_view text) {
    return !text.empty() && text.size() <= 64 && is_alphanumeric_or(text, "._-");
}

bool is_line(std::string_view text, std::size_t longest) {
    return text.size() <= longest &&
           std::ranges::none_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
}

bool is_sha256(std::string_view text) {
    return text.size() == 64 &&
           std::ranges::all_of(text, [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f'); });
}

Result<void> parse_binary(const JsonView& view, Command& command) {
    if (command.verb != Verb::upgrade_agent) {
        if (view.has("binary") || view.has("sha256")) {
            return fail(ErrorKind::invalid,
                        "/binary and /sha256: allowed only with the verb upgrade_agent");
        }
        return {};
    }
    TRY(command.binary, view.string("binary"));
    if (!command.binary.starts_with('/') || !is_line(command.binary, kLongestPath)) {
        return fail(ErrorKind::invalid, "/binary: expected an absolute path on the node's host");
    }
    TRY(command.sha256, view.string("sha256"));
    if (!is_sha256(command.sha256)) {
        return fail(ErrorKind::invalid, "/sha256: expected 64 lowercase hexadecimal digits");
    }
    return {};
}

Result<void> parse_stopped_for(const JsonView& view, Command& command) {
    constexpr std::size_t kLongestPurpose = 128;
    if (!view.has("stopped_for")) {
        return {};
    }
    TRY(command.stopped_for, view.string("stopped_for"));
    if (command.verb != Verb::stop || !is_line(*command.stopped_for, kLongestPurpose)) {
        return fail(ErrorKind::invalid,
                    "/stopped_for: expected one line of at most 128 bytes, with the verb stop");
    }
    return {};
}

Result<void> parse_force_after(const JsonView& view, Command& command) {
    if (!view.has("force_after_seconds")) {
        return {};
    }
    TRY(const auto seconds, view.integer("force_after_seconds"));
    if (seconds < 1 || seconds > 86'400) {
        return fail(ErrorKind::invalid, "/force_after_seconds: expected 1 to 86400");
    }
    command.force_after = std::chrono::seconds{seconds};
    return {};
}

}  // namespace

std::string_view to_string(Verb verb) {
    return kVerbs.at(static_cast<std::size_t>(verb));
}

Result<Verb> parse_verb(std::string_view text) {
    const auto* const at = std::ranges::find(kVerbs, text);
    if (at == kVerbs.end()) {
        return fail(ErrorKind::invalid,
                    fmt::format("/verb: '{}' is not one of {}", text, fmt::join(kVerbs, ", ")));
    }
    return static_cast<Verb>(at - kVerbs.begin());
}

std::string to_json(const Command& command) {
    Json::Value json;
    json["id"] = command.id;
    json["verb"] = std::string(to_string(command.verb));
    if (command.verb != Verb::claim) {
        json["reason"] = command.reason;
    }
    if (command.expected_incarnation) {
        json["expected_incarnation"] = *command.expected_incarnation;
    }
    if (command.epoch) {
        json["epoch"] = Json::UInt64{*command.epoch};
        if (command.verb == Verb::restart) {
            json["allow_unavailable"] = command.allow_unavailable;
        }
    }
    if (command.force_after) {
        json["force_after_seconds"] = Json::Int64{command.force_after->count()};
    }
    if (command.verb == Verb::upgrade_agent) {
        json["binary"] = command.binary;
        json["sha256"] = command.sha256;
    }
    if (command.expires) {
        json["expires"] = to_rfc3339(*command.expires, true);
    }
    if (command.stopped_for) {
        json["stopped_for"] = *command.stopped_for;
    }
    return ballast::to_json(json);
}

Result<Command> parse_command(std::string_view json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    TRY_VOID(
        view.only({"id", "verb", "reason", "expected_incarnation", "epoch", "force_after_seconds",
                   "binary", "sha256", "expires", "allow_unavailable", "stopped_for"}));
    Command command;
    TRY(command.id, view.string("id"));
    if (!is_id(command.id)) {
        return fail(ErrorKind::invalid,
                    "/id: expected 1 to 64 characters from a-z, A-Z, 0-9, '-', '_' and '.'");
    }
    TRY(const auto verb, view.string("verb"));
    TRY(command.verb, parse_verb(verb));
    TRY(command.reason, view.string_or("reason", ""));
    // It becomes a part of a line of the agent's log.
    if (!is_line(command.reason, kLongestReason)) {
        return fail(ErrorKind::invalid,
                    fmt::format("/reason: expected one line of at most {} bytes", kLongestReason));
    }
    if (view.has("expected_incarnation")) {
        TRY(command.expected_incarnation, view.string("expected_incarnation"));
    }
    if (view.has("epoch")) {
        TRY(const auto epoch, view.integer("epoch"));
        if (epoch < 1) {
            return fail(ErrorKind::invalid, "/epoch: expected 1 or more");
        }
        command.epoch = static_cast<std::uint64_t>(epoch);
    }
    if (view.has("expires")) {
        TRY(const auto expires, view.string("expires"));
        TRY(command.expires, parse_rfc3339(expires));
    }
    TRY(command.allow_unavailable, view.boolean_or("allow_unavailable", false));
    if (command.verb == Verb::claim && !command.epoch) {
        return fail(ErrorKind::invalid, "/epoch: the verb claim requires the coordinator's epoch");
    }
    TRY_VOID(parse_force_after(view, command));
    TRY_VOID(parse_binary(view, command));
    TRY_VOID(parse_stopped_for(view, command));
    return command;
}

Json::Value to_json_value(const CommandState& command, Json::Value node) {
    Json::Value json;
    json["id"] = command.id;
    json["verb"] = command.verb;
    json["by"] = command.by;
    json["state"] = command.state;
    if (!command.message.empty()) {
        json["message"] = command.message;
    }
    json["node"] = std::move(node);
    return json;
}

Result<CommandState> read_command_state(std::string_view json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    CommandState command;
    TRY(command.id, view.string_or("id", ""));
    TRY(command.verb, view.string_or("verb", ""));
    TRY(command.by, view.string_or("by", ""));
    TRY(command.state, view.string("state"));
    TRY(command.message, view.string_or("message", ""));
    return command;
}

}  // namespace ballast::agent_api
