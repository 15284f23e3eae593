#include "coordinator/cli/security/acl_consent.hpp"

#include <fmt/format.h>

#include <set>

#include "common/base/text.hpp"
#include "coordinator/admin/declared/declaration_report.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast::cli {
namespace {

std::string acl_harms(const Json::Value& plan) {
    std::set<std::string> messages;
    for (const auto& effect : plan["effects"]) {
        if (effect["needs_consent"].asBool()) {
            messages.insert(effect["message"].asString());
        }
    }
    return summary_of({messages.begin(), messages.end()});
}

AdminCall acl_call(const char* prefix, const AclRequest& request) {
    AdminCall call{.method = "POST", .path = prefix + request.route};
    call.body["acls"] = acls_json(request.acls);
    return call;
}

std::string missing_acl_flags(const Json::Value& plan, ConfirmFlags confirmed) {
    std::vector<std::string> flags;
    if (weakens_security(plan) && !confirmed.allow_less_security) {
        flags.emplace_back("--allow-less-security");
    }
    if (!harm_to_confirm(plan).empty() && !confirmed.yes) {
        flags.emplace_back("--yes");
    }
    return join(flags, " and ");
}

}  // namespace

Result<void> confirm_acl_plan(const Json::Value& plan, ConfirmFlags confirmed, Terminal& terminal) {
    const auto flags = missing_acl_flags(plan, confirmed);
    const bool opens = weakens_security(plan) && !confirmed.allow_less_security;
    if (flags.empty() ||
        (!opens &&
         terminal.confirm("Other clients may be locked out: " + acl_harms(plan) + ".", "yes"))) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("no ACL was changed, because {}. If that is intended, add {}",
                            acl_harms(plan), flags),
                opens ? "LESS_SECURITY" : "NOT_CONFIRMED");
}

Result<Json::Value> plan_acl_change(const ClusterChoice& choice, const AclRequest& request) {
    return call_admin(choice, acl_call("/v1/plan/", request));
}

// Most changes need no consent, and so only one request.
Result<Json::Value> make_acl_change(const ClusterChoice& choice, const AclRequest& request,
                                    Terminal& terminal) {
    auto call = acl_call("/v1/", request);
    if (auto made = call_admin(choice, call); made || made.error().code != "NOT_CONFIRMED") {
        return made;
    }
    TRY(const auto plan, plan_acl_change(choice, request));
    TRY_VOID(confirm_acl_plan(plan, request.confirmed, terminal));
    accept_losses(call.body, plan, request.confirmed.yes);
    return call_admin(choice, call);
}

}  // namespace ballast::cli
