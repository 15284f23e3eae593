// The topics in which Kafka and Ballast keep their own state, by their names.
#pragma once

#include <string_view>

#include "common/kafka/mirror_topic_name.hpp"

namespace ballast::kafka {

// Kafka does not mark this one as internal.
inline constexpr std::string_view kRemoteLogMetadata = "__remote_log_metadata";

// The cluster needs all records of these, so no advice may limit or delete them. The canary's topic
// is internal too, but its records are worthless.
inline bool is_state_topic(std::string_view name) {
    return name == "__consumer_offsets" || name == "__transaction_state" ||
           name == "__share_group_state" || name == kRemoteLogMetadata ||
           name.starts_with(kMirrorTopics);
}

}  // namespace ballast::kafka
