#include "coordinator/cli/mirror/mirror_target.hpp"

#include <chrono>
#include <utility>

#include "common/base/core_dumps.hpp"
#include "common/base/files.hpp"
#include "coordinator/cli/client/broker_access.hpp"
#include "coordinator/cli/mirror/mirror_clients.hpp"

namespace ballast::cli {

Result<MirrorTarget> MirrorTarget::open(const Reader& read, const ClusterChoice& choice) {
    forbid_core_dumps();
    MirrorTarget target;
    const auto file = read.text("target-config").value_or("");
    const auto bootstrap = read.text("to").value_or("");
    if (bootstrap.empty() && file.empty()) {
        target.choice_ = choice;
        TRY_VOID(target.read_login());
    } else {
        TRY_VOID(target.connect(bootstrap, file));
    }
    return target;
}

bool MirrorTarget::follow_login(SteadyTime now) {
    if (!choice_ || (looked_ && now - *looked_ < std::chrono::minutes{1})) {
        return false;
    }
    looked_ = now;
    // The caller reports the failed connection.
    return read_login().value_or(false);
}

Result<bool> MirrorTarget::read_login() {
    TRY(const auto chosen, find_nodes_for_client(*choice_));
    TRY(const auto access, broker_access(*choice_, chosen));
    auto login = access.bootstrap + java_properties(access.settings);
    if (const auto ca = access.settings.find("ssl.ca.location"); ca != access.settings.end()) {
        TRY(const auto certificates, read_file(ca->second));
        login += certificates;
    }
    if (login == login_) {
        return false;
    }
    TRY(const auto file, properties_in_memory(access));
    TRY_VOID(connect(access.bootstrap, file));
    login_ = std::move(login);
    return true;
}

Result<void> MirrorTarget::connect(const std::string& bootstrap, const std::string& file) {
    TRY(cluster_, open_java_client({.bootstrap = bootstrap,
                                    .properties = file,
                                    .directory = {},
                                    .allows_changes = true,
                                    .cluster_id = cluster_ ? cluster_->cluster_id() : ""}));
    file_ = file;
    return {};
}

}  // namespace ballast::cli
