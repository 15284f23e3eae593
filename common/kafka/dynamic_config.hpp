// A setting that Kafka keeps in its metadata instead of in server.properties.
#pragma once

#include <string>

#include "common/kafka/config_resource.hpp"

namespace ballast::kafka {

// A topic's override, a broker's dynamic configuration, or a cluster-wide default.
struct DynamicConfig {
    ConfigResource resource;
    std::string name;
    std::string value;
    bool operator==(const DynamicConfig&) const = default;
};

}  // namespace ballast::kafka
