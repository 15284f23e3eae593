// Ends the access of users, for a command and for a declaration alike. All calls block.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/guard/user_rights.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast {

// A step that Kafka or the list refuses for good is only noted, so that nothing can keep a user
// from being deleted. The cluster and the document outlive this object.
class UserRemoval {
  public:
    UserRemoval(const AdminCluster& cluster, const document::Document& document,
                std::vector<std::string> users);

    // Without this call, the ACLs and quotas stay. Errors: as ask_any_broker().
    Result<void> read_rights(const coordinator::Inventory& kept = {});
    const guard::UserRights& rights() const { return rights_; }
    // Notes who may log in with a ticket or a token. Call it first. Errors: as ask_any_broker().
    Result<void> read_logins();

    // These refer to this object, and their caller holds lock_state().
    RemovalSteps steps();
    // A full list does not keep a leaked password from being replaced.
    UserStep revocation_for_rotation();

    // One sentence for each way in that stays open whatever the brokers have loaded.
    std::vector<std::string> left_open(const std::string& user) const;
    // Waits for the brokers' proof, and returns all ways in which the earlier credentials of the
    // first user may still work. The caller must not hold lock_state().
    std::vector<std::string> await_enforcement() const;

  private:
    const AdminCluster& cluster_;
    const document::Document& document_;
    std::vector<std::string> users_;  // without the reserved ones
    guard::UserRights rights_;
    bool keeps_rights_ = true;
    std::map<std::string, std::vector<std::string>> left_;  // by user

    Result<void> revoke(bool needs_room);
    Result<void> remove_rights() const;
    Result<void> note_refusal(Result<void> done, const char* what,
                              const std::vector<std::string>& users);
};

// What an administrator should know after the deletion, one sentence each.
std::vector<std::string> removal_warnings(const std::string& user, const guard::UserRights& rights,
                                          const document::Document& document);

}  // namespace ballast
