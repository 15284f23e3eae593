#include "common/agent_api/client_errors.hpp"

#include <algorithm>

#include "common/agent_api/acl_uses.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast::agent_api {
namespace {

// Takes the value at the start of `rest`, and the comma after it. JMX quotes a value that has
// special characters.
std::string take_bean_value(std::string_view& rest) {
    std::string value;
    const bool is_quoted = rest.starts_with('"');
    std::size_t at = is_quoted ? 1 : 0;
    for (; at < rest.size() && rest[at] != (is_quoted ? '"' : ','); ++at) {
        if (is_quoted && rest[at] == '\\' && at + 1 < rest.size()) {
            ++at;
            value += rest[at] == 'n' ? '\n' : rest[at];
        } else {
            value += rest[at];
        }
    }
    rest.remove_prefix(std::min(rest.size(), at + (is_quoted ? 2 : 1)));
    return value;
}

std::string short_text(std::string_view text) {
    constexpr std::size_t kLongestPart = 256;
    return std::string(utf8_prefix(valid_utf8(text.substr(0, 2 * kLongestPart)), kLongestPart));
}

// Returns the text before `end`, and leaves what follows it in `rest`.
std::optional<std::string> take_until(std::string_view& rest, std::string_view end) {
    const auto at = rest.find(end);
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    auto part = short_text(rest.substr(0, at));
    rest.remove_prefix(at + end.size());
    return part;
}

}  // namespace

ClientName client_of_bean(std::string_view bean) {
    constexpr std::size_t kLongestName = 512;
    ClientName name;
    auto rest = bean.substr(bean.find(':') + 1);
    for (auto equals = rest.find('='); equals != std::string_view::npos; equals = rest.find('=')) {
        const auto key = rest.substr(0, equals);
        rest.remove_prefix(equals + 1);
        auto value = take_bean_value(rest);
        if (key == "user") {
            // Kafka percent-encodes the names of users, but not client IDs.
            name.user = percent_decoded(value).value_or(value);
        } else if (key == "client-id") {
            name.client_id = std::move(value);
        }
    }
    // A client chooses its ID, which may have 32 KiB. The cut leaves whole UTF-8 characters.
    for (auto* const text : {&name.user, &name.client_id}) {
        if (text->size() > kLongestName) {
            *text = std::string(utf8_prefix(*text, kLongestName)) + "...";
        }
    }
    return name;
}

std::optional<Rejection> parse_rejection(std::string_view message) {
    if (const auto decision = parse_decision(message); decision && decision->use.is_denied) {
        return Rejection{.principal = short_text(decision->use.principal),
                         .operation = short_text(decision->use.operation),
                         .resource = short_text(decision->use.resource),
                         .name = short_text(decision->use.name)};
    }
    // "[SocketServer ...] Failed authentication with name/10.0.0.7 (channelId=...) (why)"
    if (!message.starts_with("[SocketServer ") || !take_until(message, "authentication with ") ||
        !take_until(message, "/")) {
        return std::nullopt;
    }
    const auto host = take_until(message, " (");
    return host ? std::optional(Rejection{.host = *host}) : std::nullopt;
}

std::optional<Rebalancing> parse_rebalance(std::string_view message) {
    constexpr std::size_t kLongestMessage = 4096;
    if (!message.starts_with("[Group")) {
        return std::nullopt;
    }
    const auto text = std::string(message.substr(0, kLongestMessage)) + "\n";
    // "[GroupCoordinator ...] Preparing to rebalance group G in state S with ... (reason: R)"
    if (std::string_view rest = text; take_until(rest, " Preparing to rebalance group ")) {
        const auto group = take_until(rest, " in state ");
        auto reason = take_until(rest, "(reason: ") ? take_until(rest, "\n") : std::nullopt;
        if (!group || !reason) {
            return std::nullopt;
        }
        reason->resize(reason->size() - (reason->ends_with(").")  ? 2
                                         : reason->ends_with(')') ? 1
                                                                  : 0));
        return Rebalancing{*group, *reason};
    }
    // The newer protocols: "... [GroupId G] Member M left the consumer group."
    std::string_view rest = text;
    const auto group = take_until(rest, "[GroupId ") ? take_until(rest, "]") : std::nullopt;
    if (!group || !(rest.contains(" fenced from the group") ||
                    (rest.contains(" left the ") && rest.ends_with(" group.\n")))) {
        return std::nullopt;
    }
    if (rest.starts_with('[')) {
        (void)take_until(rest, "]");  // the member's ID
    }
    auto reason = std::string(trim(take_until(rest, "\n").value_or("")));
    reason.resize(reason.size() - (reason.ends_with('.') ? 1 : 0));
    return Rebalancing{*group, reason};
}

}  // namespace ballast::agent_api
