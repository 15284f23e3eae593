// Settings that brokers take while they run, asked of and given to Kafka by way of a broker's
// agent.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/kafka/describe_configs.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"

namespace ballast::coordinator {

struct AskedAgent {
    agent_api::Agent& agent;            // outlives the call
    std::int32_t broker = 0;            // its id
    std::chrono::milliseconds limit{};  // for each request
};

// Changes nothing: Kafka itself is asked whether it would take each. `own` are those that Ballast
// has set before. Errors of all: those of a relay.
boost::asio::awaitable<Result<std::vector<SettingVerdict>>> judge_settings(AskedAgent asked,
                                                                           BrokerSettings wanted,
                                                                           BrokerSettings own);

// What somebody gave by hand to this broker, and to all.
boost::asio::awaitable<Result<std::vector<SettingDrift>>> look_for_drift(AskedAgent asked,
                                                                         std::string node,
                                                                         BrokerSettings documented,
                                                                         BrokerSettings own);

// Errors also: not_found, with the nearest name that there is.
boost::asio::awaitable<Result<SettingInForce>> read_setting(AskedAgent asked, std::string name,
                                                            BrokerSettings own);

// Gives them to Kafka where it has them not yet, or the next step on the way there; true when this
// broker works by all of them. Errors also: refused (SETTING_REFUSED), and nothing is changed then.
// It also removes this broker's own overrides of the settings in `withdrawn`.
boost::asio::awaitable<Result<bool>> set_live(AskedAgent asked, BrokerSettings settings,
                                              BrokerSettings withdrawn = {});
// Does the same with overrides of this broker alone.
boost::asio::awaitable<Result<bool>> try_live(AskedAgent asked, BrokerSettings settings);

struct DescribedSettings {
    std::vector<kafka::ConfigEntry> entries;  // with their synonyms
    bool eligible_leaders = false;            // the cluster has this feature
};
boost::asio::awaitable<Result<DescribedSettings>> describe_settings(AskedAgent asked,
                                                                    std::vector<std::string> names);

// Sets or deletes a cluster-wide value, and waits until this broker reports that. Errors also:
// refused (SETTING_REFUSED), timed_out.
boost::asio::awaitable<Result<void>> set_cluster_value(AskedAgent asked, BrokerSetting setting);

// The word that the API has for it.
const char* config_source_name(kafka::ConfigSource source);

}  // namespace ballast::coordinator
