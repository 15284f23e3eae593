#include "agent/canary/canary.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string_view>
#include <system_error>

#include "agent/canary/broker_access.hpp"
#include "agent/canary/canary_topic.hpp"
#include "agent/facts/cluster_facts.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/kafka/broker_client.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/replication_factors.hpp"
#include "common/kafka/topic_admin.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"

namespace ballast::agent {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr milliseconds kLimit{2000};  // of each question: an agent that ends waits for it
constexpr seconds kRetry{2};
constexpr seconds kLookAfterTopic{10};
constexpr seconds kRecent{10};
constexpr seconds kKept{60};  // twice as long as a record may take

milliseconds whole(judge::Microseconds time) {
    return std::chrono::ceil<milliseconds>(time);
}

// Of an authorizer: it says nothing of how clients fare that may write.
bool is_refusal(std::string_view error) {
    return error.ends_with("AUTHORIZATION_FAILED");
}

std::string in_words(std::string_view refusal) {
    return fmt::format(
        "ACLs deny its writes ({}) because the brokers of this cluster do not authenticate; to "
        "enable it, grant User:ANONYMOUS Describe and Write on the topic {}",
        refusal, kafka::kCanaryTopic);
}

}  // namespace

Canary::Canary(const Clock& clock, NodeFolder folders, NodeIdentity identity)
    : clock_(clock), folders_(std::move(folders)), identity_(std::move(identity)) {}

void Canary::run_for(seconds time) {
    const std::scoped_lock lock(mutex_);
    const auto now = clock_.steady();
    if (now >= until_) {
        since_ = clock_.wall();
        error_ = "it is starting";
    }
    until_ = now + time;
    changed_.notify_all();
    if (!running_) {
        // The one before has nothing left to do: it ends within this assignment.
        thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
        running_ = true;
    }
}

std::optional<agent_api::CanaryFigures> Canary::figures() const {
    const std::scoped_lock lock(mutex_);
    const auto now = clock_.steady();
    if (now >= until_) {
        return std::nullopt;
    }
    agent_api::CanaryFigures figures{.since = since_, .error = producer_ ? std::string() : error_};
    if (producer_) {
        const auto error = producer_->last_error();
        producer_->look([&](const judge::RecordLog& log) {
            std::vector<judge::Microseconds> latencies;
            log.add_latencies({now - kRecent, now}, latencies);
            const auto recent = judge::summarise(std::move(latencies));
            figures.acknowledged = log.arrived();
            figures.failed = log.failed();
            figures.p99 = whole(recent.p99);
            figures.longest = whole(recent.longest);
            figures.waiting = whole(log.waiting(now));
            figures.error = is_refusal(error)    ? in_words(error)
                            : log.arrived() == 0 ? refused_
                                                 : "";
        });
    }
    return figures;
}

bool Canary::still_wanted(const std::stop_token& stop) {
    const std::scoped_lock lock(mutex_);
    running_ = !stop.stop_requested() && clock_.steady() < until_;
    return running_;
}

void Canary::wait(const std::stop_token& stop, SteadyTime end) {
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested() && clock_.steady() < std::min(until_, end)) {
        const SteadyTime due = std::min(until_, end);  // a copy: the lock is free meanwhile
        changed_.wait_until(lock, stop, due, [&] { return std::min(until_, end) != due; });
    }
}

void Canary::run(const std::stop_token& stop) {
    while (still_wanted(stop)) {
        auto producer = open();
        if (!producer) {
            {
                const std::scoped_lock lock(mutex_);
                error_ = producer.error().message;
            }
            wait(stop, clock_.steady() + kRetry);
            continue;
        }
        {
            const std::scoped_lock lock(mutex_);
            producer_ = *std::move(producer);
        }
        SteadyTime next;
        do {
            next = clock_.steady() + kLookAfterTopic;
            wait(stop, next);
        } while (clock_.steady() >= next && !must_begin_anew());
        Producer ended;
        {
            const std::scoped_lock lock(mutex_);
            const auto error = producer_->last_error();
            refused_ = is_refusal(error) ? in_words(error) : "";
            error_ = refused_;
            ended = std::move(producer_);
        }
        ended.reset();  // its client takes its time: not under the lock
    }
}

// Somebody deleted its topic: a new one is made, or the canary would hold up every roll for ever.
// Or it may not write: a client that was once refused never learns that it may now.
bool Canary::must_begin_anew() const {
    if (listener_in_use(folders_) != listener_) {
        return true;  // the one before closes soon
    }
    if (password_serial(replication_password(folders_)) != password_serial_) {
        return true;
    }
    if (is_refusal(producer_->last_error())) {
        return true;
    }
    const auto waiting =
        producer_->look([&](const auto& log) { return log.waiting(clock_.steady()); });
    if (waiting < kLookAfterTopic) {
        return false;
    }
    const auto& client = producer_->options().client;
    auto admin = kafka::TopicAdmin::open(client.bootstrap, kLimit, client.settings);
    if (!admin) {
        return false;
    }
    const auto topic = admin->read_topic(client.topic);
    return !topic && topic.error().kind == ErrorKind::not_found;
}

Result<Canary::Producer> Canary::open() try {
    password_serial_ = password_serial(replication_password(folders_));
    TRY(const auto access, read_broker_access(folders_, identity_));
    const auto settings = kafka::broker_client(access.password, access.authority);
    listener_ = access.listener;
    // Other brokers' addresses let it go on while this broker is down.
    auto brokers = run_here(broker_addresses(identity_, listener_, kLimit))
                       .value_or(std::vector<std::string>());
    const auto registered = brokers.size();
    brokers.insert(brokers.begin(), with_port(identity_.address, access.port));
    const auto bootstrap = fmt::format("{}", fmt::join(brokers, ","));
    TRY(auto admin, kafka::TopicAdmin::open(bootstrap, kLimit, settings));
    const auto topic = admin.read_topic(kafka::kCanaryTopic);
    if (!topic && topic.error().kind != ErrorKind::not_found) {
        const auto& error = topic.error();
        return is_refusal(error.code) ? fail(ErrorKind::refused, in_words(error.code))
                                      : std::unexpected(error);
    }
    // A partition with one replica would stall whenever its broker restarts.
    const auto partition =
        topic && kafka::replica_count(*topic) > 1 ? partition_led_by(identity_.id, *topic) : -1;
    // Also for a broker that was down when the topic was made, or came later: only the controller
    // can.
    const auto made =
        partition < 0 || topic->partitions.size() < registered
            ? run_here(make_canary_topic(BrokerLogin::of(identity_), identity_.id, kLimit))
            : Result<void>{};
    if (partition < 0) {
        TRY_VOID(made);
        return fail(
            ErrorKind::not_found,
            fmt::format("the broker's partition of {} is being created", kafka::kCanaryTopic));
    }
    return judge::PacedProducer::start(
        clock_,
        {.client = {.bootstrap = bootstrap, .topic = kafka::kCanaryTopic, .settings = settings},
         .partition = partition,
         .schedule = {.start = clock_.steady(), .period = kafka::kCanaryPeriod},
         .run = identity_.name,
         .keep = kKept});
} catch (const std::system_error& error) {  // no thread can be started
    return fail(ErrorKind::io, error.what());
}

}  // namespace ballast::agent
