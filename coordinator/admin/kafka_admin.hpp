// Reads and changes the topics, users, ACLs and quotas of a cluster, or of its model in a
// simulation. All calls block.
#pragma once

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

struct UserState {
    bool exists = false;  // Kafka or the coordinator has a credential.
    bool is_in_kafka = false;
    bool needs_password = false;
    bool needs_certificate = false;  // It has none, or it expires soon or is of an earlier CA.
    bool differs_from_file = false;  // Its password file has another password.
    std::string file_fingerprint = {};
    // It is that of the password that the file would replace, or that a deletion would discard.
    std::string stored_fingerprint = {};
};

class KafkaAdmin {
  public:
    template <class Change>
    using Approved = guard::Approved<Change>;

    virtual ~KafkaAdmin() = default;

    virtual Result<KafkaState> read(const ReadScope& scope) = 0;
    // Fails if the effective settings cannot be read.
    virtual Result<TopicDescription> describe(const std::string& topic) = 0;
    // `logins` are those of the inventory.
    virtual Result<UserState> read_user(const document::DeclaredUser& user,
                                        const std::set<std::string>& logins) = 0;
    // A group need not exist to have settings.
    virtual Result<std::map<std::string, coordinator::GroupSettings>> read_groups(
        const std::vector<std::string>& groups) = 0;
    virtual guard::AclContext acl_context() = 0;
    // Whether there is any topic besides the internal ones.
    virtual Result<bool> has_client_topics() = 0;

    // These return the refusal that the change would get.
    virtual Result<void> validate(const guard::TopicCreation& change) = 0;
    virtual Result<void> validate(const guard::TopicChange& change) = 0;
    virtual Result<void> validate(const guard::BrokerChange& change) = 0;
    virtual Result<void> validate(const guard::GroupChange& change) = 0;
    virtual Result<void> validate(const guard::QuotaChange& change) = 0;
    virtual Result<void> validate(const document::DeclaredUser& user) = 0;

    virtual Result<void> send(const Approved<guard::TopicCreation>& change) = 0;
    virtual Result<void> send(const Approved<guard::TopicChange>& change) = 0;
    virtual Result<void> send(const Approved<guard::TopicDeletion>& change) = 0;
    virtual Result<void> send(const Approved<guard::BrokerChange>& change) = 0;
    virtual Result<void> send(const Approved<guard::GroupChange>& change) = 0;
    virtual Result<void> send(const Approved<guard::AclChange>& change) = 0;
    virtual Result<void> send(const Approved<guard::QuotaChange>& change) = 0;
    virtual Result<void> send(const Approved<guard::UserChange>& change,
                              const document::DeclaredUser& user, const UserState& found) = 0;
};

}  // namespace ballast
