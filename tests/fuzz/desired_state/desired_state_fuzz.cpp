// A desired state, a placement, the inter-broker passwords, a backup schedule and revoked users.
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "common/base/json.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/cluster/revocations.hpp"
#include "coordinator/state/backup_schedule.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const auto state = parse_desired_state(text);
    const auto placement = parse_placement(text);
    const auto schedule = parse_backup_schedule(parse_json(text).value_or(Json::Value()));
    if ((state && state->generation < 0) || parse_placement(to_string(placement)) != placement ||
        parse_replication_passwords(text).serial < 0 || (schedule && schedule->keep < 1)) {
        std::abort();
    }
    if (const auto list = parse_revocations(text); list && revocations_text(*list) != text) {
        std::abort();
    }
    return 0;
}
