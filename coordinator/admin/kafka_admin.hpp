// Reads and changes the topics, users, ACLs and quotas of a cluster, or of its model in a
// simulation. All calls block.
#pragma once

#include "coordinator/admin/change_batch.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/guard/guard.hpp"
#include "coordinator/inventory/group_settings.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast {

struct ReadScope {
    std::vector<std::string> topics;
    bool has_access = false;  // ACLs, quotas and logins
};

struct KafkaState {
    coordinator::Inventory inventory;
    std::map<std::string, kafka::Topic> topics;
};

class KafkaAdmin {
  public:
    template <class Change>
    using Approved = guard::Approved<Change>;

    virtual ~KafkaAdmin() = default;

    virtual Result<KafkaState> read(const ReadScope& scope) = 0;
    // Fails if the effective settings cannot be read.
    virtual Result<TopicDescription> describe(const std::string& topic) = 0;
    // Announces that describe() will be called for some of these topics, in this order.
    // NOLINTNEXTLINE(performance-unnecessary-value-param): an override keeps the list.
    virtual void will_describe(std::vector<std::string> /*topics*/) {}
    // `logins` are those of the inventory.
    virtual Result<UserState> read_user(const document::DeclaredUser& user,
                                        const std::set<std::string>& logins) = 0;
    // Waits briefly for the brokers to refuse these deleted users. Returns one error for each way
    // in which their credentials may still work; it is `refused` if waiting cannot help.
    virtual std::vector<Error> await_revocations(const std::vector<std::string>& /*users*/) {
        return {};
    }
    // A group need not exist to have settings.
    virtual Result<std::map<std::string, coordinator::GroupSettings>> read_groups(
        const std::vector<std::string>& groups) = 0;
    virtual guard::AclContext acl_context() = 0;
    // Whether there is any topic besides the internal ones.
    virtual Result<bool> has_client_topics() = 0;
    virtual std::size_t most_batch_records() { return kMostBatchRecords; }
    std::vector<ChangeBatch> batches_of(std::span<const ApprovedChange> changes) {
        return split_into_batches(changes, changes.size() > 1 ? most_batch_records() : 0);
    }

    // These return the refusal that each change would get. Kafka cannot validate ACLs or deletions.
    virtual Outcomes validate_batch(ChangeBatch batch) = 0;
    virtual Outcomes validate_groups(std::span<const guard::GroupChange> changes) = 0;
    // It takes a batch of batches_of(), or a part of one.
    virtual Outcomes send_batch(ChangeBatch batch) = 0;
};

}  // namespace ballast
