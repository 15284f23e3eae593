#include "coordinator/cli/operations/confirmed_rollback.hpp"

#include "common/base/advice.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {

Result<Json::Value> start_rollback(const PostRollback& post, ConfirmFlags flags,
                                   Terminal& terminal) {
    Json::Value body(Json::objectValue);
    // Each repetition adds one of the two confirmations, so there are at most three requests.
    while (true) {
        auto operation = post(body);
        if (operation) {
            return operation;
        }
        const auto& refusal = operation.error();
        if (refusal.code == "CLIENT_ERRORS") {
            return std::unexpected(lifted_by(refusal, "allow_client_errors"));
        }
        const bool may_lose = refusal.code == coordinator::kMayLoseRecords;
        const bool less_secure = refusal.code == coordinator::kLessSecurity;
        const char* const member = may_lose ? "accept_loss" : "accept_less_security";
        if ((!may_lose && !less_secure) || body.isMember(member)) {
            return operation;
        }
        print_warning(terminal, refusal.message);
        if (const auto confirmed = confirm_change(may_lose, less_secure, flags, terminal);
            !confirmed) {
            return fail(confirmed.error().kind, confirmed.error().message, refusal.code);
        }
        body[member] = true;
    }
}

}  // namespace ballast::cli
