// The client users of a cluster, as Kafka and the cluster directory know them.
#pragma once

#include <json/value.h>

#include <filesystem>
#include <map>
#include <string>

#include "common/cluster/revocations.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast {

// The names of the user directories in `folder`, sorted.
std::vector<std::string> stored_users(const ClusterFolder& folder);

// The answers to a DescribeUserScramCredentials request, by the brokers that give one promptly.
std::map<std::string, std::vector<kafka::ScramUser>> scram_users_by_broker(
    const AdminCluster& cluster, const std::string& request);

// The users that have a password on any broker, because a single one may have lost them.
// Errors: as ask_any_broker().
Result<std::vector<kafka::ScramUser>> describe_scram_users(const AdminCluster& cluster);

// The directory whose pki/ca.crt the cluster trusts. Until the CA key is imported, a coordinator on
// a host has that file only in its own directory.
ClusterFolder folder_with_ca(const ClusterFolder& folder);

// Any broker that answers, and the CA in the cluster's folder. Its calls block.
class ClusterIssuer : public CredentialIssuer {
  public:
    // Without an approval, it only reads.
    explicit ClusterIssuer(const AdminCluster& cluster,
                           std::vector<guard::Approved<guard::UserChange>> approvals = {})
        : cluster_(cluster), approvals_(std::move(approvals)) {}

    // Answers the next call of mechanisms() for each of these users with one request.
    Result<void> look_up(const std::vector<std::string>& users);
    // From now on, the list is not read again. The caller holds lock_state(), and revokes nothing.
    void keep_revocations();
    const Revocations& revocations();
    Result<std::vector<kafka::ScramMechanism>> mechanisms(const std::string& user) override;
    Outcomes set_passwords(kafka::ScramMechanism mechanism,
                           std::vector<kafka::ScramPassword> passwords) override;
    // A controller that has lost the credential would crash on its deletion, and at each start
    // after it. So this first gives every node a credential whose password nobody knows.
    Result<void> delete_passwords(const std::vector<std::string>& users,
                                  kafka::ScramMechanism mechanism) override;
    Result<tls::Credentials> issue_certificate(const std::string& user) override;
    bool is_certificate_revoked(const std::string& user) override;
    Result<void> save() override { return cluster_.save_secrets(); }

  private:
    const AdminCluster& cluster_;
    std::vector<guard::Approved<guard::UserChange>> approvals_;
    std::map<std::string, std::vector<kafka::ScramMechanism>> looked_up_;
    Revocations revocations_;
    bool keeps_revocations_ = false;

    void await_brokers(const std::vector<std::string>& users, kafka::ScramMechanism mechanism,
                       bool exists);
};

// The warning for a user that has a pending password.
std::string unfinished_change(const std::string& name, const UserFiles& files);

// The schema UserList. Errors: as ask_any_broker().
Result<Json::Value> list_users(const AdminCluster& cluster);

// The schema UserCredentialFiles.
Json::Value credential_files_json(const CredentialFiles& files);

}  // namespace ballast
