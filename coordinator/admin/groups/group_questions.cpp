#include "coordinator/admin/groups/group_questions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <span>
#include <utility>

#include "common/kafka/broker_questions.hpp"
#include "common/kafka/describe_new_groups.hpp"
#include "common/kafka/find_coordinator.hpp"
#include "common/kafka/list_groups.hpp"
#include "common/kafka/share_group_offsets.hpp"

namespace ballast {

namespace net = boost::asio;
using kafka::ApiKey;

namespace {

using Groups = std::vector<kafka::DescribedGroup>;

constexpr std::int16_t kUnknownError = -1;
constexpr std::int16_t kGroupNotFound = 69;

struct NewType {
    kafka::GroupType type;
    ApiKey api;
    Result<Groups> (*decode)(std::string_view);
};
constexpr std::array kNewTypes{NewType{kafka::GroupType::consumer, ApiKey::consumer_group_describe,
                                       kafka::decode_consumer_group_describe},
                               NewType{kafka::GroupType::share, ApiKey::share_group_describe,
                                       kafka::decode_share_group_describe},
                               NewType{kafka::GroupType::streams, ApiKey::streams_group_describe,
                                       kafka::decode_streams_group_describe}};

net::awaitable<Result<std::vector<kafka::ListedGroup>>> ask_listed(kafka::Exchange& exchange,
                                                                   Names states,
                                                                   kafka::CallLimit limit) {
    CO_TRY(auto listed,
           co_await exchange.ask(ApiKey::list_groups, kafka::encode_list_groups(states),
                                 kafka::decode_list_groups, limit));
    if (listed.error != 0) {
        const auto code = kafka::error_name(listed.error);
        co_return fail(ErrorKind::refused, "the broker cannot list its groups yet: " + code, code);
    }
    co_return std::move(listed.groups);
}

bool is_dead(const kafka::DescribedGroup& group) {
    return group.error == 0 && group.state == kDead;
}

// A group that the broker lists counts as existing until a request for its type says otherwise.
// Returns the names of those of each type that DescribeGroups called Dead.
std::map<std::string, Names> mark_undescribed(const std::vector<kafka::ListedGroup>& listed,
                                              Groups& groups) {
    std::map<std::string, Names> by_type;
    for (auto& group : groups) {
        const auto known = is_dead(group)
                               ? std::ranges::find(listed, group.name, &kafka::ListedGroup::name)
                               : listed.end();
        if (known != listed.end() && known->state != kDead) {
            by_type[known->protocol_type].push_back(group.name);
            group.error = kUnknownError;
            group.message =
                fmt::format("groups of type '{}' cannot be described", known->protocol_type);
        }
    }
    return by_type;
}

void take_description(kafka::DescribedGroup& group, const Result<Groups>& answer) {
    if (!answer) {
        group.message = answer.error().message;
        return;
    }
    const auto found = std::ranges::find(*answer, group.name, &kafka::DescribedGroup::name);
    if (found != answer->end() && found->error == kGroupNotFound) {
        group.error = 0;  // It was deleted after it was listed, so Dead is right.
    } else if (found != answer->end()) {
        group = *found;
    }
}

// DescribeGroups reports every group that is not classic as Dead. A refused request, as an older
// agent refuses these, leaves an error on the groups of that type and the others intact.
net::awaitable<Result<void>> describe_new_types(kafka::Exchange& exchange, Groups& groups,
                                                kafka::CallLimit limit) {
    if (std::ranges::none_of(groups, is_dead)) {
        co_return Result<void>{};
    }
    CO_TRY(const auto listed, co_await ask_listed(exchange, {}, limit));
    auto by_type = mark_undescribed(listed, groups);
    for (const auto& [type, api, decode] : kNewTypes) {
        const auto& names = by_type[std::string(to_string(type))];
        if (names.empty()) {
            continue;
        }
        const auto answer =
            co_await exchange.ask(api, kafka::encode_describe_groups(names), decode, limit);
        if (!answer && answer.error().kind != ErrorKind::refused) {
            co_return std::unexpected(answer.error());
        }
        for (const auto& name : names) {
            take_description(*std::ranges::find(groups, name, &kafka::DescribedGroup::name),
                             answer);
        }
    }
    co_return Result<void>{};
}

// A broker answers in an order of its own. Returns its entries in the order of `names`, with an
// error for each group that it left out.
template <class Entry>
std::vector<Entry> in_order_of(const Names& names, const std::vector<Entry>& answer,
                               std::string Entry::* name_of) {
    std::map<std::string, Entry> by_name;
    for (const auto& entry : answer) {
        by_name.try_emplace(entry.*name_of, entry);
    }
    std::vector<Entry> ordered(names.size());
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (auto found = by_name.extract(names[i])) {
            ordered[i] = std::move(found.mapped());
        } else {
            ordered[i].*name_of = names[i];
            ordered[i].error = kUnknownError;
        }
    }
    return ordered;
}

net::awaitable<Result<std::vector<kafka::GroupOffsets>>> ask_committed(kafka::Exchange& exchange,
                                                                       Names groups,
                                                                       kafka::CallLimit limit) {
    constexpr std::int16_t kOneGroup = 7;
    if (exchange.version(ApiKey::offset_fetch).value_or(0) != kOneGroup) {
        co_return co_await exchange.ask(ApiKey::offset_fetch, kafka::encode_offset_fetch(groups),
                                        kafka::decode_offset_fetch, limit);
    }
    std::vector<kafka::GroupOffsets> all;
    for (const auto& group : groups) {
        CO_TRY(const auto body,
               co_await exchange.exchange(ApiKey::offset_fetch, kOneGroup,
                                          kafka::encode_offset_fetch_v7(group), limit));
        CO_TRY(all.emplace_back(), kafka::decode_offset_fetch_v7(group, body));
    }
    co_return all;
}

// Replaces what OffsetFetch said about share groups.
net::awaitable<Result<void>> ask_share_offsets(kafka::Exchange& exchange, const Groups& groups,
                                               std::vector<kafka::GroupOffsets>& offsets,
                                               kafka::CallLimit limit) {
    Names names;
    for (const auto& group : groups) {
        if (group.type == kafka::GroupType::share && group.error == 0) {
            names.push_back(group.name);
        }
    }
    if (names.empty()) {
        co_return Result<void>{};
    }
    CO_TRY(const auto answer, co_await exchange.ask(ApiKey::describe_share_group_offsets,
                                                    kafka::encode_describe_share_offsets(names),
                                                    kafka::decode_describe_share_offsets, limit));
    for (auto& found : in_order_of(names, answer, &kafka::GroupOffsets::group)) {
        auto& replaced = *std::ranges::find(offsets, found.group, &kafka::GroupOffsets::group);
        replaced = std::move(found);
    }
    co_return Result<void>{};
}

// Any of the topics may be tiered, so a request searches only a few partitions for a time.
std::vector<std::vector<kafka::TopicPartitions>> offset_requests(
    std::vector<kafka::TopicPartitions> topics, std::int64_t which) {
    if (which < 0) {
        return {std::move(topics)};
    }
    std::vector<std::vector<kafka::TopicPartitions>> requests;
    std::size_t count = 0;
    for (const auto& [topic, partitions] : topics) {
        for (const auto partition : partitions) {
            if (count++ % kafka::kMostRemoteReads == 0) {
                requests.emplace_back();
            }
            auto& request = requests.back();
            if (request.empty() || request.back().topic != topic) {
                request.push_back({topic, {}});
            }
            request.back().partitions.push_back(partition);
        }
    }
    return requests;
}

}  // namespace

net::awaitable<Result<kafka::Metadata>> ask_offsets_topic(kafka::Exchange& exchange,
                                                          kafka::CallLimit limit) {
    CO_TRY_VOID(co_await exchange.negotiate(limit));
    co_return co_await ask_metadata(exchange, {.all = false, .names = {kOffsetsTopic}}, limit);
}

net::awaitable<Result<std::int32_t>> ask_coordinator_id(kafka::Exchange& exchange,
                                                        std::string group, kafka::CallLimit limit) {
    co_return co_await exchange.ask(ApiKey::find_coordinator, kafka::encode_find_coordinator(group),
                                    kafka::decode_find_coordinator, limit);
}

net::awaitable<Result<Names>> ask_group_names(kafka::Exchange& exchange, Names states,
                                              kafka::CallLimit limit) {
    CO_TRY(const auto listed, co_await ask_listed(exchange, std::move(states), limit));
    Names names;
    std::ranges::transform(listed, std::back_inserter(names), &kafka::ListedGroup::name);
    co_return names;
}

net::awaitable<Result<ToldGroups>> ask_groups(kafka::Exchange& exchange, Names names,
                                              kafka::CallLimit limit) {
    constexpr std::size_t kInOneRequest = 1000;
    ToldGroups told;
    for (std::span rest(names); !rest.empty();) {
        const auto some = rest.first(std::min(kInOneRequest, rest.size()));
        rest = rest.subspan(some.size());
        const Names asked(some.begin(), some.end());
        CO_TRY(auto groups,
               co_await exchange.ask(ApiKey::describe_groups, kafka::encode_describe_groups(asked),
                                     kafka::decode_describe_groups, limit));
        CO_TRY(auto offsets, co_await ask_committed(exchange, asked, limit));
        groups = in_order_of(asked, groups, &kafka::DescribedGroup::name);
        offsets = in_order_of(asked, offsets, &kafka::GroupOffsets::group);
        CO_TRY_VOID(co_await describe_new_types(exchange, groups, limit));
        CO_TRY_VOID(co_await ask_share_offsets(exchange, groups, offsets, limit));
        for (std::size_t i = 0; i < groups.size(); ++i) {
            if (groups[i].error == 0) {  // it may have lost the group between the two
                groups[i].error = offsets[i].error;
            }
        }
        std::ranges::move(groups, std::back_inserter(told.groups));
        std::ranges::move(offsets, std::back_inserter(told.offsets));
    }
    co_return told;
}

net::awaitable<Result<std::vector<kafka::ListedOffset>>> ask_offsets(
    kafka::Exchange& exchange, std::vector<kafka::TopicPartitions> partitions, std::int64_t which,
    kafka::CallLimit limit) {
    std::vector<kafka::ListedOffset> all;
    for (const auto& some : offset_requests(std::move(partitions), which)) {
        CO_TRY(auto listed,
               co_await exchange.ask(ApiKey::list_offsets, kafka::encode_list_offsets(some, which),
                                     kafka::decode_list_offsets, limit));
        std::ranges::move(listed, std::back_inserter(all));
    }
    co_return all;
}

}  // namespace ballast
