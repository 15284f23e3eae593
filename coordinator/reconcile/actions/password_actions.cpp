// The request and the actions of a rotation of the inter-broker password.
#include <fmt/format.h>
#include <algorithm>
#include "common/agent_api/at_once.hpp"
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/cluster/limits.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/password_stages.hpp"

namespace ballast::coordinator {
namespace {

struct PasswordSerials {
    std::string node;
    std::int64_t stored = 0;
    std::int64_t loaded = 0;
};

// ZooKeeper servers keep their password, but their agents must be able to read the new file.
Result<std::vector<PasswordSerials>> ask_password_serials(const AdminCluster& cluster) {
    const auto answers = agent_api::ask_all(
        cluster.agents, cluster.nodes, {.target = "/v1/password-serials"}, agent_api::kAnswerLimit);
    std::vector<PasswordSerials> all;
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& node = cluster.nodes[i];
        if (!answers[i]) {
            return fail(ErrorKind::refused,
                        node.name + " does not answer, and every node must take part", "NOT_SAFE");
        }
        TRY(const auto root, parse_json(*answers[i]));
        TRY(const auto stored, JsonView(root).integer("stored"));
        TRY(const auto loaded, JsonView(root).integer("loaded"));
        if (runs_kafka(node.role)) {
            all.push_back({node.name, stored, loaded});
        }
    }
    return all;
}

Result<ActionReport> take_password_step(const ActionContext& context,
                                        const Operation& /*operation*/, const Action& action) {
    const auto& folder = context.cluster.folder;
    TRY(const auto lock, lock_state(folder));
    TRY(const auto text, find_replication_password(folder));
    const auto before = parse_replication_passwords(text);
    TRY_VOID(update_file_durably(
        folder.pki() / kReplicationPassword,
        to_text(after_password_step(before, action.name, random_hex(kPasswordBytes))),
        kPrivateFile));
    TRY_VOID(context.cluster.save_secrets());
    if (action.name == kAcceptNewPassword && !before.previous.empty()) {
        return ActionReport{.notes = {"this completes an earlier rotation; if a host was removed "
                                      "since it began, rotate once more"}};
    }
    return ActionReport{};
}

// A pod gets the file only when it is replaced. Everywhere else it must arrive before the restart.
Result<ActionReport> find_outdated_passwords(const ActionContext& context,
                                             const Operation& /*operation*/,
                                             const Action& /*action*/) {
    const auto wanted = password_serial(context.cluster.folder.pki() / kReplicationPassword);
    const auto nodes = ask_password_serials(context.cluster);
    if (!nodes) {
        return ActionReport{.pending = nodes.error().message};
    }
    ActionReport report;
    for (const auto& [node, stored, loaded] : *nodes) {
        if (stored != wanted && context.instances.control != NodeControl::chart) {
            return ActionReport{.pending = node +
                                           " does not have the new password file yet; its host "
                                           "service must run this version of Ballast"};
        }
        if (loaded != wanted) {
            report.items.push_back(node);
        }
    }
    TRY_VOID(report.items.empty() ? forget_replaced_passwords(context.cluster.folder)
                                  : Result<void>());
    return report;
}

}  // namespace

std::vector<ActionRow> password_actions() {
    return {{kAcceptNewPassword, take_password_step},
            {kUseNewPassword, take_password_step},
            {kForgetOldPassword, take_password_step},
            {kFindOutdatedPasswords, find_outdated_passwords}};
}

Result<Prepared> prepare(const ActionContext& context,
                         const api::RotatePasswordRequest& /*request*/) {
    Goal goal;
    goal.policy = context.policy;
    if (!context.instances.can_scale()) {
        return fail(ErrorKind::refused,
                    "cannot send a new password to hosts that have not joined the cluster; run "
                    "`ballast join` on each host first",
                    "HOSTS_NOT_JOINED");
    }
    const auto present =
        parse_replication_passwords(find_replication_password(context.cluster.folder).value_or(""));
    if (present.current.empty()) {
        return fail(ErrorKind::refused,
                    "the coordinator has no inter-broker password to rotate; see "
                    "docs/reference/security-details.md");
    }
    TRY(const auto nodes, ask_password_serials(context.cluster));
    RollOptions roll{.policy = goal.policy};
    for (const auto& [node, stored, loaded] : nodes) {
        if (std::max(stored, loaded) > present.serial) {
            return fail(ErrorKind::refused,
                        fmt::format("{} has a newer inter-broker password than the coordinator; "
                                    "restore pki/{} from that node or from a newer backup",
                                    node, kReplicationPassword),
                        "NOT_SAFE");
        }
        roll.nodes.push_back(node);
    }
    if (const auto refused = plan_roll(context.view, roll).refused; !refused.empty()) {
        return fail(ErrorKind::refused,
                    "nothing was changed, because the rotation needs rolling restarts, and " +
                        refused.front().message,
                    refused.front().unknown ? "NOT_KNOWN" : "NOT_SAFE");
    }
    return Prepared{.goal = std::move(goal)};
}

}  // namespace ballast::coordinator
