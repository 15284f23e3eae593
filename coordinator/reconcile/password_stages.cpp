#include "coordinator/reconcile/password_stages.hpp"

#include <utility>
#include "common/base/text.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

template <const std::string_view& step>
Decision change_password_file(const StageInput& input) {
    return perform(input, {.name = step}, "changing the password file");
}

// The next step is safe only when every node has loaded this one.
Decision load_password_file(const StageInput& input) {
    constexpr std::chrono::seconds kBecomesSafe{60};
    if (input.child != nullptr && input.child->state != OperationState::done) {
        return run_child(input, {});
    }
    auto found = perform(input, {.name = kFindOutdatedPasswords}, "waiting for the nodes");
    if (found.items.empty()) {
        return found;
    }
    auto rolled =
        run_child(input, {.work = {.options = {.nodes = found.items, .policy = input.goal.policy}}},
                  kBecomesSafe);
    return rolled.is_done()
               ? Decision::repeat(input.stage.name,
                                  "these nodes still need a restart: " + join(found.items, ", "))
               : rolled;
}

}  // namespace

ReplicationPasswords after_password_step(ReplicationPasswords passwords, std::string_view step,
                                         const std::string& fresh) {
    if (step == kAcceptNewPassword && passwords.previous.empty()) {
        passwords.next = fresh;
    } else if (step == kUseNewPassword && !passwords.next.empty()) {
        passwords.previous = std::exchange(passwords.current, std::exchange(passwords.next, {}));
    } else if (step == kForgetOldPassword && !passwords.previous.empty()) {
        passwords.previous.clear();
    } else {
        return passwords;
    }
    ++passwords.serial;
    return passwords;
}

std::vector<Stage> password_stages(const Goal& /*goal*/) {
    return {
        {kAcceptNewPassword, "create a new password", change_password_file<kAcceptNewPassword>},
        {"restart-accepting", "restart the nodes, so that they accept both passwords",
         load_password_file},
        {kUseNewPassword, "switch to the new password", change_password_file<kUseNewPassword>},
        {"restart-using", "restart the nodes, so that they log in with the new password",
         load_password_file},
        {kForgetOldPassword, "remove the old password", change_password_file<kForgetOldPassword>},
        {"restart-forgetting", "restart the nodes, so that they refuse the old password",
         load_password_file}};
}

Decision cancel_password_rotation(const StageInput& /*input*/) {
    return Decision::done(
        "nodes may still accept the old password; run `ballast secrets rotate` to finish");
}

}  // namespace ballast::coordinator
