// The body of POST /v1/operations: what is taken begins an operation that the journal gives back as
// it was. The same bytes are also read as a node's record of drains.
#include <json/value.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "common/base/json.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/operations/drains/drain_copies.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "tests/unit/plan/clusters.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::coordinator;
    static const auto kView =
        test::cluster_of(4, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}, {{1, 2, 3}, {1, 2, 3}}}}});
    (void)parse_rollback_request({reinterpret_cast<const char*>(data), size});
    if (OperationBook adopted;
        DrainCopies().merge({reinterpret_cast<const char*>(data), size}, adopted, {})) {
        DrainWatch watch;
        tend_drains(adopted, watch, {.view = kView, .now = kView.now}, true);
    }
    const auto request = parse_operation_request({reinterpret_cast<const char*>(data), size});
    if (!request) {
        if (request.error().status != 400 && request.error().status != 422) {
            std::abort();
        }
        return 0;
    }
    OperationBook book;
    const auto begun = book.begin(*request, kView, {});
    if (!begun) {
        return 0;
    }
    const auto kept = read_operation(ballast::to_json(to_json_value(*begun->operation)));
    if (!kept || *kept != *begun->operation) {
        std::abort();
    }
    return 0;
}
