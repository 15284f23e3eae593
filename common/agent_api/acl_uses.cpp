#include "common/agent_api/acl_uses.hpp"

#include "common/agent_api/members.hpp"
#include "common/base/text.hpp"

namespace ballast::agent_api {

void members(auto& json, AclUse& use) {
    json.required("principal", use.principal);
    json.required("operation", use.operation);
    json.required("resource", use.resource);
    json.required("name", use.name);
    json.required("denied", use.is_denied);
}

void members(auto& json, AclUsesRequest& request) {
    json.required("observation", request.observation);
    json("first", request.is_first);
    json("last", request.is_last);
    json("known", request.known);
}

void members(auto& json, AclUses& uses) {
    json.required("uses", uses.uses);
    json.required("total", uses.total);
    json.required("gap", uses.gap);
}

namespace {

// Returns the text before the separator at `at`, and leaves what follows it in `rest`.
std::optional<std::string_view> cut_at(std::string_view& rest, std::string_view separator,
                                       std::size_t at) {
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    const auto before = rest.substr(0, at);
    rest.remove_prefix(at + separator.size());
    return before;
}

// The authorizer for ZooKeeper writes "IdempotentWrite", and that for KRaft "IDEMPOTENT_WRITE".
std::string as_constant(std::string_view word) {
    std::string out;
    for (const char c : word) {
        const bool begins_word = !out.empty() && out.back() >= 'a' && c >= 'A' && c <= 'Z';
        out += begins_word ? std::string{'_', c} : std::string{c};
    }
    return to_upper(out);
}

}  // namespace

// "Principal = User:bob is Denied operation = WRITE from host = 10.0.0.7 on resource =
// Topic:LITERAL:orders for request = Produce with resourceRefCount = 1 based on rule DefaultDeny"
std::optional<AuthorizerDecision> parse_decision(std::string_view message) {
    const auto until = [&](std::string_view end) {
        return cut_at(message, end, message.find(end));
    };
    if (until("Principal = ") != "") {
        return std::nullopt;
    }
    auto subject = until("peration = ").value_or("");
    const auto principal = cut_at(subject, " is ", subject.rfind(" is "));
    const bool is_denied = subject.starts_with("Denied ");
    const auto operation = until(" from host = ");
    const auto resource = until(" on resource = ") ? until(":") : std::nullopt;
    const auto pattern = until(":");
    // A client chooses the name of its group, which may contain any of these words.
    constexpr std::string_view kAfterName = " for request = ";
    const auto name = cut_at(message, kAfterName, message.rfind(kAfterName));
    const auto request = until(" with resourceRefCount = ");
    if (!principal || !(is_denied || subject.starts_with("Allowed ")) || !operation || !resource ||
        !pattern || !name || !request) {
        return std::nullopt;
    }
    const auto count = until(" based on rule ");
    if (message.empty() || !parse_integer(count.value_or(message))) {
        return std::nullopt;
    }
    return AuthorizerDecision{.use = {.principal = std::string(*principal),
                                      .operation = as_constant(*operation),
                                      .resource = as_constant(*resource),
                                      .name = std::string(*name),
                                      .is_denied = is_denied},
                              .request = *request,
                              .rule = count ? message : "",
                              .is_hypothetical = count.value_or(message) == "0"};
}

Json::Value to_json_value(AclUsesRequest request) {
    return MemberWriter::to_value(request);
}

Json::Value to_json_value(AclUses uses) {
    return MemberWriter::to_value(uses);
}

Result<AclUsesRequest> read_acl_uses_request(std::string_view json) {
    return read_message<AclUsesRequest>(json);
}

Result<AclUses> read_acl_uses(std::string_view json) {
    return read_message<AclUses>(json, {.bytes = json.size()});  // The HTTP client bounds it.
}

}  // namespace ballast::agent_api
