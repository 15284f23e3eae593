// The coordinator of one cluster, put together: the polls of the agents, the API, and init's
// socket, on one thread.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/thread_pool.hpp>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/http/server.hpp"
#include "common/init_protocol/init_client.hpp"
#include "common/tls/context.hpp"
#include "coordinator/agents/view_keeper.hpp"
#include "coordinator/api/routes.hpp"
#include "coordinator/coordinator_identity.hpp"
#include "coordinator/event_log.hpp"
#include "coordinator/operations/runner/operation_runner.hpp"
#include "coordinator/platform/platform.hpp"
#include "coordinator/upkeep/settings_keeper.hpp"

namespace ballast::coordinator {

class Coordinator {
  public:
    struct Inputs {
        CoordinatorIdentity identity;
        tls::Context agents;   // what it shows to the agents
        tls::Context clients;  // and to who asks; null: plain HTTP, on a loopback address
        std::filesystem::path tokens;
        std::unique_ptr<Platform> platform;
        Platform::Journal journal;
        std::optional<int> init_fd;  // empty: no init started it
        std::string version;
        CoordinatorPlacement placement = {};
        Deployment deployment = Deployment::local;
        std::int64_t chart_throttle = 0;  // as Goal::throttle, for scaling that the chart starts
        std::string sha256 = {};          // of this program
    };

    explicit Coordinator(Inputs inputs);

    // Until init lets it go, or a signal. The program's exit code.
    int run();

  private:
    enum class NoticesOf : std::uint8_t {
        platform,
        settings,
        registrations,
        declarations,
        certificates,
        backups,
        own_disk,
        healing,
        lost_users,
        leaks,
        slow_brokers,
        canary,
        open_access,
        drains,
        revocations,
        operators,
        lag,
        transactions,
        mirrors
    };

    Inputs in_;
    SystemClock clock_;
    boost::asio::io_context loop_{1};
    boost::asio::signal_set signals_;
    EventLog event_log_;
    boost::asio::thread_pool disk_{1};
    ViewKeeper keeper_;
    OperationRunner operations_;
    SettingsKeeper settings_;
    std::map<NoticesOf, std::vector<Notice>> notices_;
    TokenFile tokens_;
    Access access_;
    Events events_;
    ApiMetrics metrics_;
    Departures departures_;
    ApiParts api_;
    std::vector<std::unique_ptr<http::Server>> servers_;
    std::unique_ptr<InitClient> init_;
    int exit_code_ = 0;
    // These are last, so that their work ends first. Operations never wait behind the API's
    // clients.
    boost::asio::thread_pool workers_{4};
    boost::asio::thread_pool requests_{4};
    boost::asio::thread_pool large_requests_{1};

    std::vector<WatchedNode> watched_nodes() const;
    RunnerParts runner_parts();
    GateParts gate_parts();
    void start_upkeep();
    void spawn(boost::asio::awaitable<void> task);
    UpkeepParts upkeep_parts(NoticesOf task);
    void set_notices(NoticesOf task, std::vector<Notice> notices);
    boost::asio::awaitable<void> catch_up();
    std::shared_ptr<const ClusterView> view();
    const NodeView* serving_broker();
    boost::asio::awaitable<Result<std::vector<kafka::FeatureLevel>>>
    read_features();  // null: there is none
    boost::asio::awaitable<Result<UpgradeCheck>> check_upgrade_now(RollOptions options);
    boost::asio::awaitable<void> keep_inventory(std::string operation);
    boost::asio::awaitable<Result<void>> keep_inventory_of(agent_api::Agent& agent,
                                                           std::string operation);
    boost::asio::awaitable<Result<std::vector<SettingVerdict>>> judge_settings_now(
        BrokerSettings wanted);
    boost::asio::awaitable<Result<std::vector<SettingDrift>>> find_drift_now(
        BrokerSettings documented);
    bool is_our_limit(const std::string& setting, std::int32_t broker) const;
    boost::asio::awaitable<std::map<std::int32_t, DiskUse>> read_disks();
    boost::asio::awaitable<Result<SettingInForce>> read_setting_now(std::string node,
                                                                    std::string name);
    boost::asio::awaitable<Result<Operation>> begin_for_chart(OperationRequest wanted,
                                                              std::string body = {});
    boost::asio::awaitable<guard::Effects> foresee_for_chart(OperationRequest wanted);
    boost::asio::awaitable<Result<Operation>> scale_for_chart(Role role, int count,
                                                              OperationRequest request);
    boost::asio::awaitable<Result<Operation>> scale_pools_for_chart(const document::Kafka& wanted,
                                                                    OperationRequest request);
    boost::asio::awaitable<Result<Operation>> restore_vote(std::string node, std::string key);
    boost::asio::awaitable<Result<Operation>> begin_unasked(OperationRequest wanted,
                                                            std::string body = {});
    boost::asio::awaitable<void> cancel_for_chart(std::string operation);
    boost::asio::awaitable<void> offer_to_all(std::string document);
    boost::asio::awaitable<std::vector<document::Document>> read_node_documents();
    Result<void> listen(const std::string& address, std::uint16_t port, http::Router router,
                        const tls::Context& context);
    Result<void> listen_on_all();
    void attend_to_platform();
    std::optional<http::Endpoint> agent_endpoint(const std::string& name) const;
    void reload_identity(const std::string& text);
    // It has no nodes and no agents, so any thread may call this.
    AdminCluster stored_cluster() const;
    boost::asio::awaitable<Result<void>> administer(boost::asio::thread_pool& pool, AdminWork work);
    boost::asio::awaitable<Result<bool>> prepare_or_replace(std::string node,
                                                            Platform::Preparing first);
    void talk_to_init(int fd);
    void on_init_message(const init::Message& message);
    void log(const std::string& line) const;
    // Also for `ballast events`.
    void tell(const std::string& event, const std::string& by = {});
    void end(int code, const std::string& why);
};

}  // namespace ballast::coordinator
