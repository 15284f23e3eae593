// The client libraries that a broker sees. Clients report their own names and versions, and those
// that do not are "unknown".
#pragma once

#include <chrono>
#include <string>

namespace ballast::coordinator {

struct ConnectedClient {
    std::string listener;  // in upper case, as Kafka names it
    std::string software;
    std::string version;
    int connections = 0;
};

// A client has recently sent a version of a request that its broker counts as deprecated.
struct DeprecatedRequest {
    std::string software;
    std::string version;
    std::string request;  // such as "Produce"
    int request_version = 0;
    std::chrono::minutes recent_for{0};  // It stays recent for this long if no other follows.
};

}  // namespace ballast::coordinator
