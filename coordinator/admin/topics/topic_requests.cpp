// Creates, alters and deletes topics, with one request for a batch.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/clock.hpp"
#include "common/kafka/create_partitions.hpp"
#include "common/kafka/delete_topics.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {
namespace {

using kafka::ApiKey;

template <class Change>
const Change& change_in(const Change& change) {
    return change;
}
template <class Change>
const Change& change_in(const guard::Approved<Change>& approval) {
    return *approval;
}

template <class Decode, class Name>
// NOLINTNEXTLINE(performance-unnecessary-value-param): `name_of` is mostly a member pointer.
auto topic_request(ApiKey key, std::string body, Decode decode, Name name_of) {
    using Verdicts = std::map<std::string, KafkaVerdict>;
    // ask_each() waits for it. NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
    return [key, body = std::move(body), decode, name_of](
               kafka::Exchange& exchange,
               kafka::CallLimit limit) -> boost::asio::awaitable<Result<Verdicts>> {
        CO_TRY(const auto results, co_await exchange.ask(key, body, decode, limit));
        Verdicts verdicts;
        for (const auto& one : results) {
            verdicts[std::invoke(name_of, one)] = {one.error, one.message};
        }
        co_return verdicts;
    };
}

// The response to a deletion by ID may lack the name.
auto deletion_request(const std::string& topic, std::string body) {
    return topic_request(ApiKey::delete_topics, std::move(body), kafka::decode_delete_topics,
                         [topic](const auto&) { return topic; });
}

}  // namespace

Result<TopicClient::Verdicts> TopicClient::ask_controller(const Request& request) {
    constexpr std::chrono::milliseconds kPause{100};
    const SystemClock clock;
    const auto until = clock.steady() + limits_.each;
    const auto has_moved = [](const auto& verdict) {
        return verdict.second.error == kNotControllerError;
    };
    while (true) {
        TRY(auto* const broker, controller());
        broker->channel.set_changes(true);
        auto answers = brokers_.ask_each<Verdicts>(
            {broker},
            [&](AskedBroker& one, kafka::CallLimit limit) { return request(one.exchange, limit); });
        broker->channel.set_changes(false);
        auto& verdicts = answers.front();
        if (!verdicts && verdicts.error().kind != ErrorKind::refused) {
            verdicts.error().message +=
                " (the change may still complete; check the topic before you retry)";
        }
        if (!verdicts || verdicts->empty() || !std::ranges::all_of(*verdicts, has_moved) ||
            clock.steady() > until) {
            return std::move(verdicts);
        }
        brokers_.pause(kPause);  // The brokers learn of the next controller by themselves.
    }
}

Outcomes TopicClient::change(Deed deed, const std::vector<std::string>& topics,
                             const Request& request) {
    const auto* const verb = deed == Deed::create  ? "create"
                             : deed == Deed::alter ? "alter"
                                                   : "delete";
    const auto verdicts = ask_controller(request);
    Outcomes outcomes(topics.size());
    for (std::size_t i = 0; i < topics.size(); ++i) {
        const auto what = fmt::format("cannot {} topic '{}'", verb, topics[i]);
        if (!verdicts) {
            outcomes[i] = std::unexpected(in_context(verdicts.error(), what));
        } else if (const auto found = verdicts->find(topics[i]); found == verdicts->end()) {
            outcomes[i] =
                fail(ErrorKind::unreachable,
                     what + ": the broker's response does not match the request", "BAD_FRAME");
        } else if (found->second.error != 0) {
            outcomes[i] = std::unexpected(to_error(found->second, deed, what));
        }
    }
    return outcomes;
}

template <class Element, class Encode>
Outcomes TopicClient::ask_to_create(std::span<const Element> topics, Encode encode) {
    auto outcomes = to_vector(topics, [](const Element& one) {
        return check_partition_count(change_in(one).name, change_in(one).partitions);
    });
    continue_batch(topics, outcomes, [&](std::span<const Element> left) -> Outcomes {
        auto created = change(
            Deed::create, to_vector(left, [](const Element& one) { return change_in(one).name; }),
            topic_request(ApiKey::create_topics, encode(left), kafka::decode_create_topics,
                          &kafka::CreatedTopic::name));
        // KRaft refuses a whole request like this if num.partitions makes it too large.
        if (left.size() > 1 && std::ranges::all_of(created, [](const auto& one) {
                return !one && one.error().code == "POLICY_VIOLATION";
            })) {
            created = ask_to_create(left.first(left.size() / 2), encode);
            std::ranges::move(ask_to_create(left.subspan(left.size() / 2), encode),
                              std::back_inserter(created));
        }
        return created;
    });
    return outcomes;
}

template <class Element, class Encode>
Outcomes TopicClient::ask_to_alter(std::span<const Element> wanted, Encode encode, bool applies) {
    const auto name_of = [](const Element& one) { return change_in(one).topic; };
    const auto has_settings = [](const Element& one) { return !change_in(one).settings.empty(); };
    const auto grows = [](const Element& one) { return change_in(one).adds_partitions(); };
    auto outcomes = to_vector(wanted, [&](const Element& one) {
        return check_partition_count(name_of(one), grows(one) ? change_in(one).partitions_to : 0);
    });
    continue_batch(wanted, outcomes, has_settings, [&](std::span<const Element> left) {
        return change(
            Deed::alter, to_vector(left, name_of),
            topic_request(ApiKey::incremental_alter_configs, encode(left).alter_configs,
                          kafka::decode_incremental_alter_configs,
                          [](const kafka::AlterConfigsResult& one) { return one.resource.name; }));
    });
    continue_batch(wanted, outcomes, grows, [&](std::span<const Element> left) {
        auto added = change(
            Deed::alter, to_vector(left, name_of),
            topic_request(ApiKey::create_partitions, encode(left).create_partitions,
                          kafka::decode_create_partitions, &kafka::CreatedPartitions::topic));
        for (std::size_t i = 0; i < left.size(); ++i) {
            if (!added[i] && applies && has_settings(left[i])) {
                added[i].error().message += "; the new settings were already applied";
                added[i].error().is_partial = true;
            }
        }
        return added;
    });
    return outcomes;
}

Outcomes TopicClient::validate(std::span<const guard::TopicCreation> topics) {
    return ask_to_create(topics,
                         [&](auto some) { return guard::validation_for(some, for_broker()); });
}

Outcomes TopicClient::validate(std::span<const guard::TopicChange> wanted) {
    return ask_to_alter(
        wanted, [&](auto some) { return guard::validation_for(some, for_broker()); }, false);
}

Outcomes TopicClient::create(std::span<const guard::Approved<guard::TopicCreation>> topics) {
    return ask_to_create(topics, [&](auto some) { return guard::request_for(some, for_broker()); });
}

Outcomes TopicClient::alter(std::span<const guard::Approved<guard::TopicChange>> wanted) {
    return ask_to_alter(
        wanted, [&](auto some) { return guard::request_for(some, for_broker()); }, true);
}

Outcomes TopicClient::remove(std::span<const guard::Approved<guard::TopicDeletion>> deletions) {
    const auto name_of = [&](const kafka::DeletedTopic& deleted) {
        const auto found = std::ranges::find_if(deletions, [&](const auto& one) {
            return one->id != kafka::Uuid{} && one->id == deleted.id;
        });
        return found == deletions.end() ? deleted.name : (*found)->topic;
    };
    const auto names = to_vector(deletions, [](const auto& one) { return one->topic; });
    auto body = guard::request_for(deletions, for_broker());
    if (names.size() == 1) {
        return change(Deed::remove, names, deletion_request(names.front(), std::move(body)));
    }
    return change(Deed::remove, names,
                  topic_request(ApiKey::delete_topics, std::move(body), kafka::decode_delete_topics,
                                name_of));
}

Result<void> TopicClient::remove(const guard::Approved<guard::TopicDeletion>& deletion) {
    return remove(std::span(&deletion, 1)).front();
}

}  // namespace ballast
