// What a finding is about if it concerns single applications and not the brokers.
#pragma once

#include <string>
#include <vector>

namespace ballast::coordinator {

// Both lists can be empty, because Kafka does not say whom some errors hit.
struct Application {
    std::vector<std::string> topics = {};
    std::vector<std::string> groups = {};

    bool operator==(const Application&) const = default;
};

}  // namespace ballast::coordinator
