// A model of Kafka's topics, users, ACLs and quotas, and of the coordinator's files. It knows
// nothing of the guard's table.
#pragma once

#include <functional>

#include "coordinator/admin/change_set.hpp"
#include "coordinator/admin/declared/declaration_pass.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/model/revision.hpp"

namespace ballast::sim {

using document::TextMap;

// Returns the value as Kafka stores it, or nothing if Kafka refuses it.
std::optional<std::string> parse_like_kafka(const std::string& key, const std::string& value);

struct ModelTopic {
    int id = 0;
    int partitions = 1;
    int replicas = 2;
    TextMap config = {};

    std::string effective(const std::string& key) const;
    // A topic has records of all ages, sizes and kinds. Each bit is one that the brokers keep.
    unsigned kept_records() const;
};

struct Right {
    std::string user;
    std::string topic;
    std::string operation = "READ";

    auto operator<=>(const Right&) const = default;
};
// Whether an allow or deny ACL is about this right.
bool matches(const kafka::Acl& acl, const Right& right);

struct CoordinatorFiles {
    std::optional<std::string> declarations;
    std::optional<std::string> record;
    TextMap passwords;
    bool was_restored = false;
};

class KafkaModel final : public KafkaAdmin {
  public:
    std::map<std::string, ModelTopic> topics;
    TextMap logins;  // passwords by user
    std::optional<std::set<kafka::Acl>> acls = std::set<kafka::Acl>();
    coordinator::Quotas quotas;
    std::map<std::string, TextMap> groups;
    // It has the authorizer's settings. Each earlier one is a revision.
    document::Document configuration{.authorization = {.is_on = true}};
    std::vector<coordinator::Revision> revisions;
    TextMap password_files;  // by user
    CoordinatorFiles files;
    int lagging_replicas = 0;  // So many replicas of each partition are not in sync.
    bool is_reachable = true;
    bool allows_deletion = true;
    bool needs_another_mechanism = false;
    bool tells_lost_passwords = false;
    std::set<std::string> listed_logins;  // as in the inventory
    std::vector<Error> unenforced;        // what the brokers lack of any revocation
    std::string deletion_leaves;          // a way in for a deleted user
    // These plant bugs: they hide from Ballast what it needs to know.
    bool hides_open_resources = false;
    bool hides_replaced_passwords = false;
    bool hides_deleted_passwords = false;
    std::size_t largest_record = std::string::npos;
    // The coordinator is killed after this many steps, of which each write has two.
    int steps_left = -1;

    // These see each change that Ballast makes. A deleted topic has no `after`, and a right is a
    // user or a password.
    std::function<void(const ModelTopic& before, const ModelTopic* after)> on_topic = [](auto&,
                                                                                         auto) {};
    std::function<void(const std::string& right, bool is_granted)> on_right = [](auto&, auto) {};

    // It is called after each change of the ACLs or super users.
    std::function<void(const guard::AclChange& made)> on_access = [](auto&) {};

    // Whether Kafka's authorizer lets the user read the topic.
    bool allows(const std::string& user, const std::string& topic) const;
    // The same for any right and ACLs, without the super users.
    bool would_allow(const std::set<kafka::Acl>& given, const Right& right) const;
    bool is_super_user(const std::string& user) const;
    void create_topic(const std::string& name) { topics[name] = {.id = ++serial_}; }
    std::unique_ptr<DeclarationStore> store();

    // These do what the routes do.
    Result<DeclarationReport> pass(const PassOptions& options = {});
    Result<guard::Effects> command(ChangeSet changes, bool accepts_loss,
                                   bool allows_less_security = false);
    Result<void> set_super_users(std::vector<std::string> users, bool allows_less_security);
    Result<guard::Effects> alter(const std::string& topic, const TopicAlterOptions& options,
                                 bool accepts_loss);
    Result<void> change_user(const guard::UserChange& change);
    Result<void> drop(const std::string& name);

    Result<KafkaState> read(const ReadScope& scope) override;
    Result<TopicDescription> describe(const std::string& topic) override;
    Result<UserState> read_user(const document::DeclaredUser& user,
                                const std::set<std::string>& listed) override;
    Result<std::map<std::string, coordinator::GroupSettings>> read_groups(
        const std::vector<std::string>& names) override;
    std::vector<Error> await_revocations(const std::vector<std::string>& /*users*/) override {
        return unenforced;
    }
    guard::AclContext acl_context() override;
    Result<bool> has_client_topics() override { return !topics.empty(); }
    // Like Kafka, it decides on each change of a batch separately.
    Outcomes validate_batch(ChangeBatch batch) override;
    Outcomes validate_groups(std::span<const guard::GroupChange> changes) override;
    Outcomes send_batch(ChangeBatch batch) override;

    Result<void> validate(const guard::TopicCreation& change);
    Result<void> validate(const guard::TopicChange& change);
    Result<void> validate(const guard::BrokerChange& /*change*/) { return reach(); }
    Result<void> validate(const guard::QuotaChange& /*change*/) { return reach(); }
    Result<void> validate(const guard::GroupChange& change);
    Result<void> validate(const document::DeclaredUser& user);
    Result<void> send(const Approved<guard::TopicCreation>& change);
    Result<void> send(const Approved<guard::TopicChange>& change);
    Result<void> send(const Approved<guard::TopicDeletion>& change);
    Result<void> send(const Approved<guard::BrokerChange>& change);
    Result<void> send(const Approved<guard::GroupChange>& change);
    Result<void> send(const Approved<guard::AclChange>& change);
    Result<void> send(const Approved<guard::QuotaChange>& change);
    Result<void> send(const Approved<guard::UserChange>& change, const document::DeclaredUser& user,
                      const UserState& found);

    // A kill comes before the write, or between the write and its answer.
    Result<void> write(const std::function<void()>& change);

  private:
    int serial_ = 0;

    Result<void> reach() const;
    void set_login(const std::string& user, const std::string& password);
    void remove_login(const std::string& user);
};

kafka::Acl read_acl(const std::string& user, const std::string& topic, bool denies = false);

}  // namespace ballast::sim
