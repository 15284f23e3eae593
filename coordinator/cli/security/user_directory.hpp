// The client users of a cluster, as Kafka and the cluster's folder know them.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include "coordinator/admin/users/user_accounts.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

inline std::filesystem::path users_folder(const ClusterFolder& folder) {
    return folder.root / "users";
}

// Any broker that answers, and the CA in the cluster's folder. Its calls block.
class ClusterIssuer : public CredentialIssuer {
  public:
    ClusterIssuer(ClusterChoice choice, ClusterFolder folder)
        : choice_(std::move(choice)), folder_(std::move(folder)) {}

    Result<std::vector<kafka::ScramMechanism>> mechanisms(const std::string& user) override;
    Result<void> set_password(const std::string& user, kafka::ScramMechanism mechanism,
                              std::string_view password) override;
    Result<void> delete_password(const std::string& user, kafka::ScramMechanism mechanism) override;
    Result<tls::Credentials> issue_certificate(const std::string& user) override;

  private:
    ClusterChoice choice_;
    ClusterFolder folder_;

    Result<void> alter(std::string request, const std::string& user,
                       kafka::ScramMechanism mechanism, bool exists_afterwards);
};

struct ListedUser {
    std::string certificate_ends;
    bool has_password = false;  // in Kafka
};

// Errors: as ask_any_broker().
Result<std::map<std::string, ListedUser>> list_users(const ClusterChoice& choice,
                                                     const ClusterFolder& folder);

}  // namespace ballast::cli
