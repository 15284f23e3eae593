// Replaces one broker's copy of a partition. The names are shared with the actions.
#pragma once

#include <string_view>

#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

// It gets its previous items in place of nodes. Its last items are the brokers with a sound copy,
// and its notes say what each copy has.
inline constexpr std::string_view kReadReplicas = "read-replicas";
inline constexpr std::string_view kElectSoundReplica = "elect-sound-replica";
// Its item, if it has one, says why the broker would keep its copy.
inline constexpr std::string_view kCheckSetAside = "check-set-aside";
// Its nodes are the brokers with a sound copy.
inline constexpr std::string_view kRequestSetAside = "request-set-aside";
// Its items are where the copy is now, or else an empty text and the reason.
inline constexpr std::string_view kEndSetAside = "end-set-aside";

// This Goal::step means that the broker has no JVM, so it is started and not restarted.
inline constexpr const char* kStartsStoppedBroker = "start";
inline constexpr const char* kNoSoundCopy = "NO_SOUND_COPY";
inline constexpr const char* kCopyNeeded = "COPY_NEEDED";

struct ReplacedReplica {
    std::string topic;
    std::int32_t partition = 0;
    std::vector<std::int32_t> ids = {};  // These are its replicas in their present order.
    std::vector<std::string> nodes = {};
    std::set<std::string> in_sync = {};
    std::string leader = {};
    std::optional<int> min_isr = {};
};
// Errors: refused (NOT_KNOWN if the metadata is old), not_found.
Result<ReplacedReplica> find_replaced_replica(const Goal& goal, const ClusterView& view);

std::string no_sound_copy(const Goal& goal);

// Returns why the agent would keep its copy once the broker is stopped, with a way out, or an empty
// text. `in_sync` is the number of other replicas that are in sync then.
std::string why_copy_would_stay(const ClusterView& view, const Goal& goal,
                                const ReplacedReplica& replica, std::size_t in_sync,
                                bool has_eligible_leaders);

}  // namespace ballast::coordinator
