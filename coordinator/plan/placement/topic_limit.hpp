// Which replicas of a topic count as moving, for the limits that brokers have meanwhile: as Kafka
// writes them, "0:1,0:2" are those of partition 0 on brokers 1 and 2.
#pragma once

#include <string>

namespace ballast::coordinator {

struct TopicLimit {
    std::string topic;
    std::string senders = {};
    std::string takers = {};

    bool operator==(const TopicLimit&) const = default;
};

}  // namespace ballast::coordinator
