// Keeps Ballast's own cluster-wide dynamic broker settings in line with the document.
// settings_plan.hpp decides; this reads the facts, stores the record and sends the changes. From
// the same facts it publishes the nodes that run another configuration (stray_nodes.hpp).
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/net/wakeup.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/upkeep/settings_plan.hpp"
#include "coordinator/upkeep/stray_nodes.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"
#include "map"

namespace ballast::coordinator {

// Event loop only.
class SettingsKeeper {
  public:
    // The book outlives this.
    SettingsKeeper(UpkeepParts parts, const OperationBook& book)
        : parts_(std::move(parts)), book_(book) {}

    // Runs for as long as the event loop.
    boost::asio::awaitable<void> run();
    // Waits for a complete look that begins after this call, a few seconds at most.
    boost::asio::awaitable<void> catch_up();
    // Likewise, but only if an operation or a node's revision has changed since the last look.
    boost::asio::awaitable<void> catch_up_on_strays();

    // The dynamic settings that Ballast has set. They are not drift.
    BrokerSettings own() const;
    // Those that `apply` may replace: also a min.insync.replicas that Kafka refuses to delete.
    BrokerSettings replaceable() const;

  private:
    UpkeepParts parts_;
    const OperationBook& book_;
    std::optional<SettingsRecord> record_;  // as stored; empty: not read yet
    std::optional<BrokerSetting> undeletable_;
    std::uint64_t asked_ = 0;  // calls of catch_up()
    std::uint64_t answered_ = 0;
    Wakeup questions_;
    Wakeup answers_;
    std::vector<Notice> notices_;
    std::optional<Notice> suspicion_;
    agent_api::DynamicSettings stored_;  // They are read only while brokers are down after a crash.
    std::map<std::string, std::string> checked_jvms_;  // These have no revived trial override.
    std::string stored_for_;
    std::string failure_;        // the last one that was reported
    KnownConfigurations known_;  // those that nodes run
    std::string searched_;       // what `known_` was last completed for
    std::string compared_;       // stray_basis() at the last complete look

    struct Reading {
        std::vector<BrokerConfigs> brokers;
        std::vector<NodeView> asked;  // the nodes of `brokers`
        bool are_all = true;
        bool eligible_leaders = false;
    };

    std::string operation_state() const;
    bool is_changing_document() const;
    std::string stray_basis() const;
    std::string trigger() const;
    boost::asio::awaitable<void> learn_configurations(document::Document present);
    boost::asio::awaitable<Result<void>> load_record();
    boost::asio::awaitable<Reading> read_brokers(std::vector<std::string> names);
    boost::asio::awaitable<Result<void>> remove_revived_overrides(NodeView broker);
    boost::asio::awaitable<void> look_at_crashes(document::Document present);
    // True if nothing had to change and all brokers agree.
    boost::asio::awaitable<Result<bool>> look();
    boost::asio::awaitable<Result<void>> send(NodeView broker, BrokerSettings changes,
                                              std::string operation);
    void publish(std::vector<Notice> notices);
};

}  // namespace ballast::coordinator
