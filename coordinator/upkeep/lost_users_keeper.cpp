#include "coordinator/upkeep/lost_users_keeper.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/scram_records.hpp"
#include "common/base/text.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/upkeep/lost_users.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// The JVMs of Kafka that serve, by their nodes' names.
using ServingJvms = std::map<std::string, std::string>;

ServingJvms serving_jvms(const ClusterView& view) {
    ServingJvms jvms;
    for (const auto& node : view.nodes) {
        if (node.role != Role::zookeeper && node.ready && is_fresh(view, node.heard)) {
            jvms[node.name] = node.incarnation;
        }
    }
    return jvms;
}

net::awaitable<Result<kafka::StoredScram>> ask_scram_records(agent_api::Agent& agent,
                                                             bool with_history,
                                                             std::chrono::milliseconds limit) {
    http::ClientRequest request;
    request.target = agent_api::kScramRecordsPath;
    request.target += with_history ? "?history=true" : "";
    CO_TRY(const auto answer, co_await agent.ask(std::move(request), limit));
    co_return agent_api::read_scram_records(answer);
}

net::awaitable<Result<kafka::QuorumDescription>> ask_quorum_end(kafka::Exchange& exchange,
                                                                kafka::CallLimit limit) {
    co_return co_await exchange.ask(kafka::ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                    kafka::decode_any_describe_quorum, limit);
}

std::set<kafka::ScramKey> keys_of_users(const std::vector<kafka::ScramUser>& users) {
    std::set<kafka::ScramKey> keys;
    for (const auto& user : users) {
        for (const auto mechanism : user.mechanisms) {
            keys.emplace(user.name, mechanism);
        }
    }
    return keys;
}

class ClusterScram final : public ScramAccess {
  public:
    ClusterScram(AdminCluster cluster, const ServingJvms& serving) : cluster_(std::move(cluster)) {
        std::erase_if(cluster_.nodes,
                      [&](const NodeIdentity& node) { return !serving.contains(node.name); });
    }

    Result<std::vector<NodeCredentials>> read_nodes(bool with_history) override {
        auto answers = read_disks(cluster_.nodes, false);
        TRY(auto leader, read_quorum_leader(with_history));
        std::vector<NodeCredentials> nodes;
        for (std::size_t i = 0; i < answers.size(); ++i) {
            if (answers[i] && cluster_.nodes[i].name != leader.node) {
                nodes.push_back({.node = cluster_.nodes[i].name, .stored = *std::move(answers[i])});
            }
        }
        nodes.push_back(std::move(leader));
        const auto served = scram_users_by_broker(cluster_, kafka::encode_describe_scram_users());
        for (auto& node : nodes) {
            if (const auto users = served.find(node.node); users != served.end()) {
                node.served = keys_of_users(users->second);
            }
        }
        return nodes;
    }

    Result<kafka::StoredScram> read_leader() override {
        TRY(auto leader, read_quorum_leader(false));
        return std::move(leader.stored);
    }

    std::vector<std::string> users_with_password() override {
        auto users = stored_users(cluster_.folder);
        std::erase_if(users, [this](const std::string& user) { return !password_of(user); });
        return users;
    }

    Result<std::string> password_of(const std::string& user) override {
        if (!is_plain_user_name(user)) {
            return fail(ErrorKind::not_found, "Ballast has no user with such a name");
        }
        TRY(const auto text, read_file(users_folder(cluster_.folder) / user / kUserPassword));
        return std::string(trim(text));
    }

    Result<void> lock() override {
        if (!lock_) {
            TRY(auto taken, lock_state(cluster_.folder));
            lock_.emplace(std::move(taken));
        }
        return {};
    }

    Result<void> write(const kafka::ScramKey& key, const std::string& password,
                       const std::string& salt) override {
        TRY(const auto approved, guard::approve(guard::UserChange{.user = key.first}, {}));
        auto request = request_for(approved, key.second, password, salt);
        auto done = ask_kafka(cluster_, kafka::ApiKey::alter_user_scram_credentials, request,
                              kafka::decode_alter_scram_users);
        OPENSSL_cleanse(request.data(), request.size());
        return done;
    }

    // Whoever replaced or deleted this password has consented to its end.
    Result<void> remove(const kafka::ScramKey& key) override {
        const guard::UserChange change{.user = key.first, .kind = guard::UserChange::Kind::remove};
        guard::Consent consent;
        add_own_consent(consent, effects_of(change));
        TRY(const auto approved, guard::approve(change, consent));
        return ClusterIssuer(cluster_, {approved}).delete_passwords({key.first}, key.second);
    }

  private:
    AdminCluster cluster_;
    std::optional<FileLock> lock_;

    std::vector<Result<kafka::StoredScram>> read_disks(const std::vector<NodeIdentity>& nodes,
                                                       bool with_history) const {
        std::vector<BrokerAgent> agents;
        for (const auto& node : nodes) {
            agents.push_back({.name = node.name, .id = node.id, .api = cluster_.agents(node)});
        }
        AskedBrokers asked(std::move(agents), std::chrono::seconds{with_history ? 30 : 10});
        return asked.ask_each<kafka::StoredScram>(
            asked.all(), [with_history](AskedBroker& one, kafka::CallLimit limit) {
                return ask_scram_records(*one.agent.api, with_history, limit.time);
            });
    }

    Result<NodeCredentials> read_quorum_leader(bool with_history) const {
        TRY(const auto quorum,
            ask_any_broker<kafka::QuorumDescription>(broker_agents(cluster_), ask_quorum_end));
        const auto leader = std::ranges::find(cluster_.nodes, quorum.leader, &NodeIdentity::id);
        if (quorum.error != 0 || quorum.high_watermark < 0 || leader == cluster_.nodes.end()) {
            return fail(ErrorKind::unreachable, "the quorum has no leader that serves");
        }
        auto answers = read_disks({*leader}, with_history);
        TRY(auto stored, std::move(answers.front()));
        if (stored.end_offset < quorum.high_watermark) {
            return fail(ErrorKind::io, "the leader's log was not read to its end");
        }
        return NodeCredentials{.node = leader->name, .stored = std::move(stored)};
    }
};

Result<UserLook> look_at_users(UserRepair& repair, const AdminCluster& cluster,
                               const ServingJvms& serving) {
    TRY(const auto document, cluster.document());
    if (has_zookeeper(document)) {  // Until a migration ends, brokers may follow ZooKeeper.
        return UserLook{};
    }
    ClusterScram access(cluster, serving);
    return repair.look(access);
}

}  // namespace

net::awaitable<void> keep_scram_users(UpkeepParts parts, Administer administer) {
    using namespace std::chrono_literals;
    UserRepair repair;
    ServingJvms seen;
    SteadyTime due;
    for (;;) {
        co_await async_pause(2s);
        const auto& view = parts.views.view();
        const auto serving = serving_jvms(view);
        if (!has_fresh_metadata(view) || !view.kafka.quorum.leader || !check_state_current(view) ||
            (serving == seen && parts.clock.steady() < due)) {
            continue;
        }
        seen = serving;
        Result<UserLook> look;
        const auto ran = co_await administer([&](const AdminCluster& cluster) {
            look = look_at_users(repair, cluster, serving);
            return std::string();
        });
        due = parts.clock.steady() + 15s;
        if (!ran || !look) {
            continue;
        }
        for (const auto& event : look->events) {
            parts.tell(event);
        }
        if (look->is_unfinished) {
            due = {};
        } else if (look->compared_nodes == serving.size() &&
                   std::ranges::none_of(look->notices, &Notice::degrades)) {
            due = parts.clock.steady() + 5min;
        }
        parts.set_notices(std::move(look->notices));
    }
}

}  // namespace ballast::coordinator
