#include "coordinator/inventory/group_settings.hpp"

#include <fmt/format.h>

#include "common/kafka/broker_questions.hpp"
#include "common/kafka/list_config_resources.hpp"

namespace ballast::coordinator {

std::map<std::string, std::string> own_settings(const GroupSettings& settings) {
    std::map<std::string, std::string> own;
    for (const auto& entry : settings) {
        if (entry.source == kafka::ConfigSource::group && entry.value) {
            own[entry.name] = *entry.value;
        }
    }
    return own;
}

boost::asio::awaitable<Result<std::map<std::string, GroupSettings>>> read_group_settings(
    kafka::Exchange& exchange, std::vector<std::string> groups, kafka::CallLimit limit) {
    constexpr std::size_t kGroupsAtOnce = 500;
    std::map<std::string, GroupSettings> found;
    for (std::size_t next = 0; next < groups.size();) {
        kafka::DescribeConfigs request;
        for (; next < groups.size() && request.resources.size() < kGroupsAtOnce; ++next) {
            request.resources.push_back(
                {.resource = {kafka::ResourceType::group, groups[next]}, .keys = std::nullopt});
        }
        CO_TRY(auto answer, co_await ask_configs(exchange, std::move(request), limit));
        for (auto& group : answer) {
            CO_TRY_VOID(
                in_context(kafka::check_error(group.error, group.message),
                           fmt::format("cannot read the settings of group {}, which need Kafka 4",
                                       group.resource.name)));
            found[group.resource.name] = std::move(group.entries);
        }
    }
    co_return found;
}

boost::asio::awaitable<Result<void>> add_groups(kafka::Exchange& exchange, Inventory& inventory,
                                                kafka::CallLimit limit) {
    auto names =
        co_await exchange.ask(kafka::ApiKey::list_config_resources,
                              kafka::encode_list_config_resources(kafka::ResourceType::group),
                              kafka::decode_list_config_resources, limit);
    if (!names) {
        co_return names.error().code == "UNSUPPORTED_VERSION" ? Result<void>()
                                                              : std::unexpected(names.error());
    }
    CO_TRY(const auto groups, co_await read_group_settings(exchange, *std::move(names), limit));
    for (const auto& [name, settings] : groups) {
        if (auto own = own_settings(settings); !own.empty()) {
            inventory.groups[name] = std::move(own);
        }
    }
    co_return Result<void>{};
}

}  // namespace ballast::coordinator
