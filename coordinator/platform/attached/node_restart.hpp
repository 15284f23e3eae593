// Follows one run of the user's restart command. Its exit status alone proves nothing, so a restart
// counts only once the node was seen to leave and to return. Pure.
#pragma once

#include <optional>
#include <string>
#include "common/base/clock.hpp"
#include "common/base/process_identity.hpp"
#include "common/base/result.hpp"
#include "coordinator/direct/controller_state.hpp"

namespace ballast::coordinator {

struct NodeRestart {
    std::string command_id;
    std::string incarnation = "attached";  // the last command during which the node left
    ProcessIdentity process;
    bool is_active = false;
    std::string failure;

    bool has_left() const { return incarnation == command_id; }
    bool operator==(const NodeRestart&) const = default;
};

enum class Presence : std::uint8_t { serves, gone, unknown };

// Kafka's replies do not tell a restarted controller from one that paused. A closed port does, and
// so does a host that vanishes while the fetches stop. After that, it must fetch again.
Presence controller_presence(const PortReading& port, Fetching fetching, bool has_left);
struct RestartObservation {
    Presence presence = Presence::unknown;
    std::optional<SteadyTime::duration> since_exit = {};  // empty while the command runs
    std::optional<int> exit_status = {};  // An earlier coordinator's child has none.
};

NodeRestart follow_restart(NodeRestart restart, const RestartObservation& seen);

// The state of the operation that started the command.
enum class RestartOwner : std::uint8_t { waits, is_cancelling, has_ended };
class OperationBook;
// `followed` is how long this coordinator has followed the command. It bounds the wait if the wall
// clock has jumped back.
RestartOwner owner_of(const std::string& command, const OperationBook& book, WallTime now,
                      SteadyTime::duration followed);

// Whether to end the command, if it still runs, and to stop following the restart. `serving` is how
// long the node has served without a break since the cancel.
bool should_abandon(const NodeRestart& restart, RestartOwner owner, bool is_running,
                    SteadyTime::duration serving);

std::string restart_to_json(const NodeRestart& restart);
// Errors: invalid.
Result<NodeRestart> parse_restart(std::string_view text);

}  // namespace ballast::coordinator
