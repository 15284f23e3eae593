#include "coordinator/platform/local/lost_jvms.hpp"

#include <algorithm>
#include <tuple>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"

namespace ballast {
namespace {

using Kind = SpareAnswer::Kind;

std::string messages_of(const std::vector<JsonView>& blockers) {
    std::string messages;
    for (const auto& blocker : blockers) {
        messages += (messages.empty() ? "" : "; ") + blocker.string_or("message", "").value_or("");
    }
    return messages;
}

Result<SpareAnswer> parse(const Json::Value& answer) {
    const JsonView view(answer);
    TRY(const auto said, view.string("answer"));
    TRY(const auto blockers, view.objects("blockers"));
    TRY(const auto costs, view.objects("costs"));
    if (said == "yes") {
        return SpareAnswer{costs.empty() ? Kind::yes : Kind::at_a_cost, messages_of(costs)};
    }
    return SpareAnswer{said == "no" ? Kind::no : Kind::unknown, messages_of(blockers)};
}

}  // namespace

SpareAnswer read_spare_answer(const Result<Json::Value>& answer) {
    const auto parsed = answer ? parse(*answer) : std::unexpected(answer.error());
    return parsed ? *parsed : SpareAnswer{Kind::unknown, parsed.error().message};
}

std::vector<std::string> takeover_order(const std::vector<NodeIdentity>& nodes,
                                        const std::string& controller, const std::string& leader) {
    auto sorted = nodes;
    std::ranges::sort(sorted, {}, [&](const NodeIdentity& node) {
        return std::tuple(node.role != Role::kafka, node.name == controller || node.name == leader,
                          node.id);
    });
    return to_vector(sorted, &NodeIdentity::name);
}

Takeover decide_takeover(Kind answer, bool allowed, bool patient) {
    if (answer == Kind::yes || (answer == Kind::at_a_cost && allowed)) {
        return Takeover::now;
    }
    if (answer == Kind::at_a_cost) {  // waiting changes nothing
        return Takeover::leave_unless_allowed;
    }
    if (patient) {
        return Takeover::ask_again;
    }
    return answer == Kind::no ? Takeover::leave
           : allowed          ? Takeover::now
                              : Takeover::leave_unless_allowed;
}

Result<std::vector<LeftJvm>> take_over(const std::vector<std::string>& nodes, LostNodes& with,
                                       const TakeoverPolicy& policy, const Clock& clock) {
    std::vector<LeftJvm> left;
    for (const auto& node : nodes) {
        const auto until = clock.steady() + policy.patience;
        while (true) {
            const auto answer = with.may_stop(node);
            const auto step =
                decide_takeover(answer.kind, policy.consent.unavailable, clock.steady() < until);
            if (step == Takeover::now) {
                TRY_VOID(with.restart(node));
                break;
            }
            if (step != Takeover::ask_again) {
                left.push_back(
                    {node, answer.kind, answer.why, step == Takeover::leave_unless_allowed});
                break;
            }
            if (!with.wait(node, answer.why)) {
                return fail(ErrorKind::refused, "interrupted");
            }
        }
    }
    return left;
}

}  // namespace ballast
