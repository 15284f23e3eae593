// Runs the coordinator's decisions and its schedule of reads in simulated time, and prints JSON.
#include <fmt/format.h>

#include <cstdlib>
#include <variant>

#include "coordinator/agents/read_schedule.hpp"
#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "tests/sim/coordinator/kafka_reassignment.hpp"
#include "tests/sim/coordinator/throttle_model.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using namespace std::chrono_literals;

constexpr int kMoved = 2000;
constexpr int kPerTopic = 25;
constexpr auto kCopyTakes = 1s;
constexpr auto kStepPause = 250ms;
constexpr auto kCatchUpLimit = 3s;

// The `view` benchmark reads 10,000 partitions in 60 ms. The other requests add to that.
std::chrono::milliseconds read_cost(std::size_t partitions) {
    return 20ms + std::chrono::milliseconds(partitions * 6 / 1000);
}

std::string topic_name(int topic) {
    return fmt::format("t{}", topic);
}

// The first 2,000 partitions each move one replica from one of three brokers to three others.
class SimulatedMove {
  public:
    SimulatedMove(int partitions, bool follows)
        : topics_(partitions / kPerTopic), follows_(follows) {
        std::vector<PartitionMove> moves;
        for (int i = 0; i < kMoved; ++i) {
            moves.push_back({.topic = topic_name(i / kPerTopic),
                             .partition = i % kPerTopic,
                             .from = {0, 1, 2},
                             .to = {0, 1, 3 + i % 3},
                             .bytes = 1000});
        }
        OperationRequest request{.work = {.kind = OperationKind::rebalance}};
        for (const auto& node : view_.nodes) {
            if (node.role == Role::kafka) {
                request.work.options.nodes.push_back(node.name);
            }
        }
        request.moves.all = std::make_shared<const std::vector<PartitionMove>>(std::move(moves));
        read_free_ = view_.now;
        read();
        view_.now = read_free_;
        poll_agents();
        (void)book_.begin(request, view_, {}).value();
    }

    double seconds() {
        const auto began = view_.now;
        while (auto* const operation = book_.worker()) {
            catch_up();
            poll_agents();
            step_ = advance(*operation, runtime_, {.view = view_, .epoch = 1, .now = view_.now});
            for (const auto& order : step_.orders) {
                if (const auto* const moving = std::get_if<MoveOrder>(&order)) {
                    std::ranges::for_each(moving->moves,
                                          [this](const auto& move) { submit(move); });
                }
                note_answer(runtime_, order, OrderState::done);
            }
            view_.now += kStepPause;
        }
        const auto has_moved = [](const Partition& one) {
            return one.replicas.size() == 3 && one.replicas.back() >= 3;
        };
        if (book_.all().back().state != OperationState::done ||
            !std::ranges::all_of(moved_, has_moved)) {
            throw std::runtime_error("the move has not finished: " + book_.all().back().message);
        }
        return std::chrono::duration<double>(view_.now - began).count();
    }

  private:
    struct Partition : sim::KafkaReassignment {
        Partition() : KafkaReassignment{.replicas = {0, 1, 2}, .isr = {0, 1, 2}} {}
        SteadyTime copied;
    };

    int topics_;
    bool follows_;
    std::vector<Partition> moved_ = std::vector<Partition>(kMoved);
    ClusterView view_ = cluster_of(6, 1, {});
    ReadSchedule schedule_{1s};
    SteadyTime read_free_;  // One read runs at a time.
    OperationBook book_;
    RuntimeState runtime_;
    Step step_;

    static std::size_t first_of(const std::string& topic) {
        return std::stoul(topic.substr(1)) * kPerTopic;
    }

    void poll_agents() {
        for (auto& node : view_.nodes) {
            node.heard = view_.now;
            node.epoch = 1;
            node.clients_wait = 20ms;
        }
    }

    void submit(const PartitionMove& move) {
        auto& one = moved_.at(first_of(move.topic) + static_cast<std::size_t>(move.partition));
        if (one.replicas != move.to) {
            one.submit(sim::Quorum::kraft, move.to);
            one.copied = view_.now + kCopyTakes;
        }
    }

    PartitionTable table_of(const std::vector<std::string>& topics, SteadyTime at) {
        PartitionTableBuilder table;
        for (const auto& broker : view_.kafka.brokers) {
            table.add_broker(broker.id);
        }
        Partition unmoved;
        for (const auto& topic : topics) {
            table.begin_topic(topic, false, std::int16_t{2});
            for (int number = 0; number < kPerTopic; ++number) {
                const auto place = first_of(topic) + static_cast<std::size_t>(number);
                auto& one = place < moved_.size() ? moved_[place] : unmoved;
                if (one.is_running() && one.copied <= at) {
                    one.isr.insert(one.adding.begin(), one.adding.end());
                    one.complete(sim::Quorum::kraft);
                }
                table
                    .add_partition({.partition = number,
                                    .replicas = one.replicas,
                                    .isr = {one.isr.begin(), one.isr.end()},
                                    .adding = one.adding,
                                    .removing = one.removing,
                                    .leader = 0})
                    .value();
            }
        }
        return std::move(table).build();
    }

    SteadyTime next_read() const { return std::max(schedule_.next().at, read_free_); }

    void read() {
        const auto began = next_read();
        if (!schedule_.next().is_snapshot) {
            const auto table = table_of(step_.followed.value_or(std::vector<std::string>()), began);
            read_free_ = began + read_cost(table.partitions());
            view_.kafka.followed = view_.kafka.partitions.update(table) ? began : SteadyTime();
            schedule_.note_topics(began, read_free_);
            return;
        }
        std::vector<std::string> all;
        all.reserve(static_cast<std::size_t>(topics_));
        for (int topic = 0; topic < topics_; ++topic) {
            all.push_back(topic_name(topic));
        }
        view_.kafka.partitions = table_of(all, began);
        view_.kafka.taken = began;
        const auto cost = read_cost(view_.kafka.partitions.partitions());
        read_free_ = began + cost;
        schedule_.note_snapshot(view_, cost, began, read_free_);
        view_.metadata_fresh = std::max(view_.fresh, schedule_.period() * 2);
    }

    // As ViewKeeper does it.
    void catch_up() {
        const auto question = view_.now;
        while (next_read() < question) {
            read();
        }
        if (!follows_ || !step_.followed) {
            schedule_.want_snapshot(question);
        } else if (!step_.followed->empty()) {
            schedule_.want_topics(question);
        } else {
            return;
        }
        read_free_ = std::max(read_free_, question);
        const auto is_read = [&] {
            return std::max(view_.kafka.taken, view_.kafka.followed) >= question;
        };
        while (!is_read() && next_read() < question + kCatchUpLimit) {
            read();
        }
        view_.now = is_read() ? read_free_ : question + kCatchUpLimit;
    }
};

}  // namespace
}  // namespace ballast::coordinator::test

int main() try {
    using namespace ballast::coordinator::test;
    fmt::print(R"({{"among_2000": {}, "among_200000": {}, "among_200000_by_snapshots": {}, )"
               R"("scattered_noise": {}, "lasting_noise": {}, "periodic_stall": {}}})",
               SimulatedMove(2000, true).seconds(), SimulatedMove(200'000, true).seconds(),
               SimulatedMove(200'000, false).seconds(),
               worst_of_seeds({.slow_percent = 40}).time_ratio,
               worst_of_seeds({.slow_percent = 40, .samples_in_burst = 20}).time_ratio,
               worst_of_stalls(8000, 12'000).time_ratio);
    return EXIT_SUCCESS;
} catch (const std::exception& failure) {
    (void)std::fputs(failure.what(), stderr);
    return EXIT_FAILURE;
}
