// The agent of one node, put together: init's socket, the node's table of states, probes, logs and
// the API, on one thread; others for what blocks on disks.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "agent/agent_upgrade.hpp"
#include "agent/api/routes.hpp"
#include "agent/canary/canary.hpp"
#include "agent/events/agent_deaths.hpp"
#include "agent/facts/registration_watch.hpp"
#include "agent/journal_keeper.hpp"
#include "agent/logs/log_store.hpp"
#include "agent/node/node.hpp"
#include "agent/secrets/fetched_secrets.hpp"
#include "agent/secrets/kept_secrets.hpp"
#include "agent/servers.hpp"
#include "agent/start/agent_settings.hpp"
#include "agent/watch/exit_inquiry.hpp"
#include "agent/watch/health_watch.hpp"
#include "agent/watch/jvm_watch.hpp"
#include "agent/watch/log_intake.hpp"
#include "agent/watch/running_watch.hpp"
#include "agent/watch/symptom_watch.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/document/document.hpp"
#include "common/init_protocol/init_client.hpp"

namespace ballast::agent {

class Agent {
  public:
    struct Inputs {
        NodeFolder folders;
        NodeIdentity identity;
        Journal journal;
        std::string accepted_revision;  // empty: none was accepted
        std::string rack;               // that a broker's JVM has; empty: none
        agent_api::Versions versions;
        AgentSettings settings;
        int init_fd = -1;
        std::string coordinator;      // its address; empty: it need not be asked before a stop
        bool asks_for_birth = false;  // by nodes.json
        std::optional<MetadataFrom> metadata_from;       // of Kafka's last start
        std::map<std::string, std::string> environment;  // as in PreparationInputs
        std::string variables_unknown;
        std::optional<Finding> blind;  // a warning for as long as the JVM runs
    };

    explicit Agent(Inputs inputs);

    // Until init lets it go. The program's exit code.
    int run();

  private:
    Inputs in_;
    SystemClock clock_;
    mutable WriterThread own_log_;
    boost::asio::io_context loop_{1};
    boost::asio::thread_pool disk_{1};
    boost::asio::thread_pool probes_{1};       // of disks, each of which may hang
    boost::asio::thread_pool log_readers_{2};  // a search may take minutes
    AgentLife own_life_;
    AgentHistory before_;  // whether the agent before this one died
    boost::asio::signal_set signals_;
    boost::asio::steady_timer timer_;
    LogStore logs_;
    LogStore events_;
    AgentMetrics metrics_;
    JournalKeeper journal_;
    Node node_;
    InitClient init_;
    HealthWatch health_;
    KeptSecrets secrets_;
    FetchedSecrets fetched_;
    RunningWatch watch_;
    AgentUpgrade upgrade_;
    metrics::Collector collector_;
    Canary canary_;
    SymptomWatch symptoms_;
    JvmWatch jvm_watch_;
    ApiParts api_;
    LogIntake intake_;
    RegistrationWatch registrations_;
    Servers servers_;
    JvmLife life_;
    bool holds_back_ = false;              // an exit is forgotten only once the journal has it
    std::deque<init::Message> held_back_;  // orders behind that one
    int exit_code_ = 0;

    NodePorts ports();
    void order(init::Message message);
    void forget_exit();
    PreparationInputs preparation() const;
    NodeReport report() const;
    ProbeInput probes(const NodeReport& report) const;
    bool serve();
    void on_init_message(const init::Message& message);
    void on_hello(const init::Hello& hello);
    void stop_for_init();
    boost::asio::awaitable<void> watch_controlled_shutdown();
    void look_back();
    void ask_heap();
    void on_started(const JvmRunning& jvm);
    void look_after(const JvmRunning& jvm, JvmAge age);
    void watch_clients(std::chrono::seconds time, bool judges_change);
    void on_exited(const init::Exited& exited);
    boost::asio::awaitable<void> deregister_broker();
    boost::asio::awaitable<void> fence_dead_broker();
    boost::asio::awaitable<Result<void>> take_offer(std::string command,
                                                    document::Document document);
    boost::asio::awaitable<Result<void>> take_peers(Peers peers);
    boost::asio::awaitable<void> reload_settings();
    // With the peers that its JVM uses.
    NodeIdentity running_identity() const { return using_only(in_.metadata_from, in_.identity); }
    // Explains the end off the loop, then goes on with `then`.
    void explain(const JvmExit& exit, std::function<void(const JvmExit&, const ExitVerdict&)> then);
    void on_entry(const LogEntry& entry);
    void prepare(std::uint64_t ticket);
    void set_timer(std::chrono::milliseconds delay, std::uint64_t ticket);
    void on_served();
    void keep_birth();
    void renew_reserve(const std::string& incarnation);
    void after(std::chrono::seconds delay, std::function<void()> then);
    void tell(const NodeEvent& event);
    void tell_action(const std::string& code, const std::string& what);
    void log(const std::string& line) const;
    void end(int code, const std::string& why);
};

}  // namespace ballast::agent
