#include "coordinator/plan/change_gate.hpp"

#include <string>
#include <vector>

#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

std::string differences_that(const DocumentChange& change,
                             bool DocumentChange::Difference::* risk) {
    std::vector<std::string> found;
    for (const auto& difference : change.differences) {
        if (difference.*risk) {
            found.push_back(difference.what);
        }
    }
    return join(found, "; ");
}

}  // namespace

Result<void> check_confirmed(const DocumentChange& change, Confirmations given) {
    if (change.may_lose() && !given.loss) {
        return fail(ErrorKind::refused,
                    "this change can cause records to be lost (" +
                        differences_that(change, &DocumentChange::Difference::may_lose) + ")",
                    kMayLoseRecords);
    }
    if (change.is_less_secure() && !given.less_security) {
        return fail(ErrorKind::refused,
                    "this change weakens security by allowing access that is denied now (" +
                        differences_that(change, &DocumentChange::Difference::less_secure) + ")",
                    kLessSecurity);
    }
    return {};
}

}  // namespace ballast::coordinator
