// Chooses the listener and the credentials for `ballast client-config`.
#pragma once

#include <json/value.h>

#include <filesystem>
#include <string>

#include "common/document/document.hpp"
#include "coordinator/admin/admin_cluster.hpp"

namespace ballast {

struct ClientConfigOptions {
    std::string user = {};       // empty: of nobody
    std::string listener = {};   // empty: the first with authentication, else the first with TLS
    std::string mechanism = {};  // empty: the listener's first
    std::string format = "java";
    bool with_password = false;
    bool with_files = false;               // adds the files that the settings refer to
    std::filesystem::path directory = {};  // the client's cluster directory; empty: the cluster's
};

// Errors: not_found.
Result<document::Listener> choose_listener(const document::Document& document,
                                           const ClientConfigOptions& options);
// The listener with only that type of authentication. Errors: not_found.
Result<document::Listener> choose_mechanism(const document::Listener& listener,
                                            const std::string& wanted);

// The schema ClientSettings. Errors: invalid (the format), not_found (the listener, the user or its
// credentials), io.
Result<Json::Value> client_settings(const AdminCluster& cluster,
                                    const ClientConfigOptions& options);

}  // namespace ballast
