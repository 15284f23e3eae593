#include "coordinator/agents/broker_settings.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/features.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/own_changes.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/setting_rules.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;
using kafka::ApiKey;
using Entries = std::vector<kafka::ConfigEntry>;

namespace {

enum class Reach : std::uint8_t { all_brokers, this_broker };

class Conversation {
  public:
    explicit Conversation(const AskedAgent& asked)
        : asked_(asked), channel_(asked.agent, BrokerChannel::Use::changes) {}

    net::awaitable<Result<void>> begin() { return exchange_.negotiate({.time = asked_.limit}); }

    bool has_eligible_leaders() const {
        return kafka::level_of(exchange_.api_versions().features, kafka::kEligibleLeaders) > 0;
    }

    // What the broker itself works by; none named: all.
    net::awaitable<Result<Entries>> settings(const BrokerSettings& named) {
        auto names =
            to_vector(named, [&](const auto& setting) { return as_kafka_takes_it(setting).name; });
        return describe(std::move(names), false);
    }

    net::awaitable<Result<Entries>> describe(std::vector<std::string> names, bool documentation) {
        const kafka::DescribeConfigs request{
            .resources = {{.resource = {kafka::ResourceType::broker, std::to_string(asked_.broker)},
                           .keys = names.empty() ? std::nullopt : std::optional(names)}},
            .synonyms = true,
            .documentation = documentation};
        CO_TRY(auto answer, co_await exchange_.ask(
                                ApiKey::describe_configs, kafka::encode_describe_configs(request),
                                kafka::decode_describe_configs, {.time = asked_.limit}));
        if (answer.size() != 1 || answer.front().error != 0) {
            co_return fail(
                ErrorKind::unreachable,
                answer.empty() ? "the broker returned no configuration" : answer.front().message,
                "BROKER_DOWN");
        }
        co_return std::move(answer.front().entries);
    }

    net::awaitable<Result<void>> change(BrokerSettings settings, Reach reach) {
        CO_TRY(const auto refusal, co_await alter(settings, false, reach));
        co_return refusal.empty() ? Result<void>()
                                  : fail(ErrorKind::refused, refusal, "SETTING_REFUSED");
    }

    // Its answer's words where Kafka refuses; empty: it does not.
    net::awaitable<Result<std::string>> alter(const BrokerSettings& settings, bool validate_only,
                                              Reach reach = Reach::all_brokers) {
        const auto broker = reach == Reach::this_broker ? std::to_string(asked_.broker) : "";
        kafka::IncrementalAlterConfigs request{
            .resources = {{.resource = {kafka::ResourceType::broker, broker}, .changes = {}}},
            .validate_only = validate_only};
        for (const auto& setting : settings) {
            request.resources.front().changes.push_back(
                {.name = setting.name,
                 .operation =
                     setting.value ? kafka::ConfigOperation::set : kafka::ConfigOperation::remove,
                 .value = setting.value.value_or("")});
        }
        CO_TRY(const auto body, approve_own(kafka::OwnPurpose::journaled, request));
        CO_TRY(const auto answer, co_await exchange_.ask(ApiKey::incremental_alter_configs, body,
                                                         kafka::decode_incremental_alter_configs,
                                                         {.time = asked_.limit}));
        if (answer.size() != 1) {
            co_return fail(ErrorKind::invalid, "the broker's response does not match the request",
                           "BAD_FRAME");
        }
        const auto& result = answer.front();
        if (const auto error = kafka::error_name(result.error);
            error == "REQUEST_TIMED_OUT" || error == "NOT_CONTROLLER") {
            co_return fail(ErrorKind::timed_out, "the broker cannot reach the active controller");
        }
        co_return result.error == 0 ? std::string()
        : result.message.empty()    ? std::string(kafka::error_name(result.error))
                                    : result.message;
    }

  private:
    AskedAgent asked_;
    BrokerChannel channel_;
    kafka::Exchange exchange_{channel_, "ballast-coordinator"};
};

net::awaitable<Result<std::vector<SettingVerdict>>> judge(Conversation& kafka,
                                                          const BrokerSettings& wanted,
                                                          const BrokerSettings& own) {
    CO_TRY(const auto entries, co_await kafka.settings(wanted));
    std::vector<SettingVerdict> verdicts;
    for (const auto& setting : wanted) {
        auto verdict = judge_setting(setting, entries, own);
        if (verdict.result == SettingClass::live) {
            CO_TRY(const auto refusal,
                   co_await kafka.alter(next_step({verdict.setting}, entries), true));
            if (!refusal.empty()) {
                verdict = judge_refusal(std::move(verdict), refusal);
            }
        }
        verdict.previous = cluster_value(entries, verdict.setting.name);
        if (auto value = trial_value(verdict.setting, entries);
            value && verdict.result != SettingClass::refused) {
            CO_TRY(const auto refusal,
                   co_await kafka.alter(next_step({{verdict.setting.name, value}}, entries), true,
                                        Reach::this_broker));
            verdict.trial_value = refusal.empty() ? std::move(value) : std::nullopt;
        }
        verdicts.push_back(std::move(verdict));
    }
    co_return verdicts;
}

net::awaitable<Result<bool>> step_towards(Conversation& kafka, BrokerSettings settings,
                                          Reach reach) {
    CO_TRY(const auto before, co_await kafka.settings(settings));
    if (is_in_force(settings, before)) {
        co_return true;
    }
    CO_TRY_VOID(co_await kafka.change(next_step(settings, before), reach));
    CO_TRY(const auto after, co_await kafka.settings(settings));
    co_return is_in_force(settings, after);
}

// The cluster-wide value comes first, so that the broker does not fall back in between. Returns
// whether the overrides were gone already.
net::awaitable<Result<bool>> withdraw_overrides(Conversation& kafka, BrokerSettings settings,
                                                BrokerSettings withdrawn) {
    CO_TRY(const auto entries, co_await kafka.settings(withdrawn));
    std::erase_if(settings, [&](const BrokerSetting& setting) {
        const auto present = cluster_value(entries, setting.name);
        return !has_override(entries, setting.name) || present == setting.value ||
               is_own({setting}, {setting.name, present});
    });
    if (!settings.empty()) {
        CO_TRY_VOID(co_await kafka.change(settings, Reach::all_brokers));
        co_return false;
    }
    bool are_gone = true;
    for (auto& setting : withdrawn) {
        are_gone = are_gone && !has_override(entries, setting.name);
        setting = next_withdrawal(setting.name, entries);
    }
    // This is sent in any case, because the broker may not show a new override yet.
    CO_TRY_VOID(co_await kafka.change(withdrawn, Reach::this_broker));
    co_return are_gone;
}

}  // namespace

const char* config_source_name(kafka::ConfigSource source) {
    switch (source) {
        case kafka::ConfigSource::topic:
            return "topic";
        case kafka::ConfigSource::group:
            return "group";
        case kafka::ConfigSource::dynamic_broker:
            return "broker";
        case kafka::ConfigSource::dynamic_broker_default:
            return "cluster";
        case kafka::ConfigSource::static_broker:
            return "file";
        default:
            return "default";
    }
}

net::awaitable<Result<std::vector<SettingVerdict>>> judge_settings(AskedAgent asked,
                                                                   BrokerSettings wanted,
                                                                   BrokerSettings own) {
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    co_return co_await judge(kafka, wanted, own);
}

net::awaitable<Result<SettingInForce>> read_setting(AskedAgent asked, std::string name,
                                                    BrokerSettings own) {
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY(const auto found, co_await kafka.describe({name}, true));
    if (found.empty()) {
        CO_TRY(const auto all, co_await kafka.settings({}));
        const auto names = to_vector(all, &kafka::ConfigEntry::name);
        const auto near = nearest(name, names);
        co_return fail(ErrorKind::not_found,
                       fmt::format("Kafka has no setting {}{}", name,
                                   near ? fmt::format("; did you mean {}?", *near) : ""));
    }
    const auto& entry = found.front();
    const BrokerSettings same{{.name = name, .value = entry.value}};
    auto judged = co_await judge(kafka, same, own);
    // A cluster that is attached read-only is not even asked to validate a change.
    if (!judged && judged.error().code == "READ_ONLY") {
        judged = std::vector{judge_setting(same.front(), found, own)};
    }
    CO_TRY(auto verdicts, std::move(judged));
    co_return SettingInForce{.value = entry.value,
                             .is_secret = entry.sensitive,
                             .source = config_source_name(entry.source),
                             .verdict = std::move(verdicts.front()),
                             .explanation = entry.documentation};
}

net::awaitable<Result<std::vector<SettingDrift>>> look_for_drift(AskedAgent asked, std::string node,
                                                                 BrokerSettings documented,
                                                                 BrokerSettings own) {
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY(const auto entries, co_await kafka.settings({}));
    co_return find_drift(node, entries, documented, own);
}

net::awaitable<Result<bool>> set_live(AskedAgent asked, BrokerSettings settings,
                                      BrokerSettings withdrawn) {
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    if (!withdrawn.empty()) {
        CO_TRY(const bool are_gone, co_await withdraw_overrides(kafka, settings, withdrawn));
        if (!are_gone) {
            co_return false;
        }
    }
    co_return co_await step_towards(kafka, std::move(settings), Reach::all_brokers);
}

net::awaitable<Result<bool>> try_live(AskedAgent asked, BrokerSettings settings) {
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    co_return co_await step_towards(kafka, std::move(settings), Reach::this_broker);
}

net::awaitable<Result<DescribedSettings>> describe_settings(AskedAgent asked,
                                                            std::vector<std::string> names) {
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY(auto entries, co_await kafka.describe(std::move(names), false));
    co_return DescribedSettings{.entries = std::move(entries),
                                .eligible_leaders = kafka.has_eligible_leaders()};
}

net::awaitable<Result<void>> set_cluster_value(AskedAgent asked, BrokerSetting setting) {
    constexpr std::chrono::milliseconds kAskAgain{100};
    const BrokerSettings settings{setting};
    Conversation kafka(asked);
    CO_TRY_VOID(co_await kafka.begin());
    CO_TRY_VOID(co_await kafka.change(settings, Reach::all_brokers));
    for (auto left = asked.limit / kAskAgain; left > 0; --left) {
        CO_TRY(const auto entries, co_await kafka.settings(settings));
        if (cluster_value(entries, setting.name) == setting.value) {
            co_return Result<void>{};
        }
        co_await async_pause(kAskAgain);
    }
    co_return fail(ErrorKind::timed_out, "the broker does not report the change yet");
}

}  // namespace ballast::coordinator
