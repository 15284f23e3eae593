#include "common/agent_api/command.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "common/agent_api/members.hpp"
#include "common/base/alphanumeric.hpp"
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

void binary_members(auto& json, Command& command) {
    if (command.verb != Verb::upgrade_agent) {
        for (const auto* const name : {"binary", "sha256"}) {
            json.check(!json.has(name, false), name, "allowed only with the verb upgrade_agent");
        }
        return;
    }
    json.required("binary", command.binary);
    json.check(command.binary.starts_with('/') && is_line(command.binary, kLongestPath), "binary",
               "expected an absolute path on the node's host");
    json.required("sha256", command.sha256);
    json.check(is_sha256(command.sha256), "sha256", "expected 64 lowercase hexadecimal digits");
}

}  // namespace

std::string_view to_string(Verb verb) {
    return kVerbs.at(static_cast<std::size_t>(verb));
}

Result<Verb> parse_verb(std::string_view text) {
    const auto* const at = std::ranges::find(kVerbs, text);
    if (at == kVerbs.end()) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' is not one of {}", text, fmt::join(kVerbs, ", ")));
    }
    return static_cast<Verb>(at - kVerbs.begin());
}

void members(auto& json, Command& command) {
    constexpr std::size_t kLongestPurpose = 128;
    json.required("id", command.id);
    json.check(is_id(command.id), "id",
               "expected 1 to 64 characters from a-z, A-Z, 0-9, '-', '_' and '.'");
    json.required("verb", as_word(command.verb, parse_verb));
    if (json.has("reason", command.verb != Verb::claim)) {
        json("reason", command.reason);
    }
    // It becomes a part of a line of the agent's log.
    json.check(is_line(command.reason, kLongestReason), "reason",
               fmt::format("expected one line of at most {} bytes", kLongestReason));
    json.if_any("expected_incarnation", command.expected_incarnation);
    json.if_any("epoch", command.epoch);
    json.check(command.epoch != 0U, "epoch", "expected 1 or more");
    json.check(command.epoch || command.verb != Verb::claim, "epoch",
               "the verb claim requires the coordinator's epoch");
    json.if_any("expires", in_millis(command.expires));
    if (json.has("allow_unavailable", command.epoch && command.verb == Verb::restart)) {
        json("allow_unavailable", command.allow_unavailable);
    }
    json.if_any("force_after_seconds", command.force_after);
    const auto seconds = command.force_after ? command.force_after->count() : 1;
    json.check(seconds >= 1 && seconds <= 86'400, "force_after_seconds", "expected 1 to 86400");
    binary_members(json, command);
    json.if_any("stopped_for", command.stopped_for);
    json.check(!command.stopped_for ||
                   (command.verb == Verb::stop && is_line(*command.stopped_for, kLongestPurpose)),
               "stopped_for", "expected one line of at most 128 bytes, with the verb stop");
    json.no_others();
}

void members(auto& json, CommandState& command) {
    json("id", command.id);
    json("verb", command.verb);
    json("by", command.by);
    json.required("state", command.state);
    json.if_any("message", command.message);
}

std::string to_json(const Command& command) {
    return ballast::to_json(to_object(command));
}

Result<Command> parse_command(std::string_view json) {
    return read_message<Command>(json);
}

Json::Value to_json_value(const CommandState& command, Json::Value node) {
    auto json = to_object(command);
    json["node"] = std::move(node);
    return json;
}

Result<CommandState> read_command_state(std::string_view json) {
    return read_message<CommandState>(json);
}

}  // namespace ballast::agent_api
