// The coordinator's first word on a cluster that `up` has started: until then `health` would say
// that nothing is known.
#pragma once

#include <json/value.h>

#include <functional>
#include <string>
#include <string_view>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Whether it is worth telling after it has stood for so long: replicas catch up within seconds of a
// start, and until then the cluster is DEGRADED. Pure.
bool is_settled(std::string_view verdict, SteadyTime::duration stood);

// Asks until the verdict is settled, the deadline, or a Ctrl-C; gives the last one. Blocks.
std::string await_verdict(const Coordinator& coordinator, const Clock& clock, SteadyTime deadline,
                          const std::function<bool()>& broken_off);

// Errors: refused, if this answer of /v1/health has declarations that waiting does not apply.
Result<void> check_no_declaration_left(const Json::Value& health);

// Waits until the coordinator has applied the stored declarations. Blocks. Errors: refused (some of
// them are), timed_out (also after Ctrl-C, or if they make no progress).
Result<void> await_declarations(const Coordinator& coordinator, const Clock& clock,
                                SteadyTime deadline, const std::function<bool()>& broken_off);

}  // namespace ballast::cli
