// Ends a user's access, for a command and for a declaration alike. All calls block.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/guard/user_rights.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast {

// A step that Kafka or the list refuses is only noted, so that nothing can keep a user from being
// deleted. The cluster and the document outlive this object.
class UserRemoval {
  public:
    UserRemoval(const AdminCluster& cluster, const document::Document& document, std::string user);

    // Without this call, the ACLs and quotas stay. Errors: as ask_any_broker().
    Result<void> read_rights(const coordinator::Inventory& kept = {});
    const guard::UserRights& rights() const { return rights_; }

    // They refer to this object, and their caller holds lock_state().
    RemovalSteps steps();

    // One sentence for each step that was refused.
    const std::vector<std::string>& refusals() const { return refusals_; }
    // Waits for the brokers' proof. Returns one sentence for each way in which the earlier
    // credentials may still work. The caller must not hold lock_state().
    std::vector<std::string> await_enforcement() const;

  private:
    const AdminCluster& cluster_;
    const document::Document& document_;
    std::string user_;
    guard::UserRights rights_;
    std::vector<std::string> refusals_;

    Result<void> remove_rights() const;
    Result<void> note_refusal(Result<void> done, const char* what);
};

// What an administrator should know after the deletion, one sentence each.
std::vector<std::string> removal_warnings(const std::string& user, const guard::UserRights& rights,
                                          const document::Document& document);

}  // namespace ballast
