#include "coordinator/operations/runner/operation_runner.hpp"

#include <gmock/gmock.h>

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>

#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/operations/runner/give_order.hpp"
#include "tests/unit/operations/memory_journal.hpp"
#include "tests/unit/operations/small_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

namespace net = boost::asio;
using std::chrono::milliseconds;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class ClusterClock final : public Clock {
  public:
    explicit ClusterClock(const SmallCluster& cluster) : cluster_(cluster) {}
    SteadyTime steady() const override { return cluster_.now; }
    WallTime wall() const override { return WallTime{} + cluster_.now.time_since_epoch(); }

  private:
    const SmallCluster& cluster_;
};

// Obeys commands, each of which must be in the journal already.
class ObedientAgent final : public agent_api::Agent {
  public:
    ObedientAgent(SmallCluster& cluster, const MemoryJournal& journal, std::string name)
        : cluster_(cluster), journal_(journal), name_(std::move(name)) {}

    net::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                            milliseconds /*limit*/) override {
        if (request.target == "/v1/kafka") {
            cluster_.nodes.at(name_).leads = true;
            co_return fail(ErrorKind::unreachable, "an answer that got lost");
        }
        if (request.target == "/v1/commands") {
            CO_TRY(const auto command, agent_api::parse_command(request.body));
            CO_TRY_VOID(obey(command));
        }
        co_return R"({"state":"accepted"})";
    }

    int restarts = 0;  // that were asked for

  private:
    SmallCluster& cluster_;
    const MemoryJournal& journal_;
    std::string name_;

    Result<void> obey(const agent_api::Command& command) {
        Order order = ClaimOrder{.node = name_, .command_id = command.id};
        if (command.verb == agent_api::Verb::restart) {
            ++restarts;
            order =
                RestartOrder{.node = name_,
                             .command_id = command.id,
                             .incarnation = *command.expected_incarnation,
                             .document = journal_.operations.rbegin()->second.work.document.text};
            const auto& nodes = journal_.operations.rbegin()->second.nodes;
            const auto kept = std::ranges::find(nodes, name_, &OperationNode::name);
            EXPECT_EQ(kept->command_id, command.id) << "an order that the journal lacks";
        }
        TRY_VOID(cluster_.obey(order, *command.epoch));
        return {};
    }
};

class Runner : public ::testing::Test {
  protected:
    Runner() {
        for (const auto& [name, node] : cluster.nodes) {
            agents.emplace(name, std::make_unique<ObedientAgent>(cluster, journal, name));
        }
    }

    std::unique_ptr<OperationRunner> make(KeptOperations kept = {}) {
        auto runner = std::make_unique<OperationRunner>(
            RunnerParts{.executor = loop.get_executor(),
                        .clock = clock,
                        .view = [this]() -> const ClusterView& { return view = cluster.view(); },
                        .catch_up = [this] { return pass(); },
                        .agent = [this](const std::string& name) { return agents.at(name).get(); },
                        .journal = journal,
                        .disk = disk,
                        .log = [this](const std::string& line) { lines.push_back(line); },
                        .replace = replace,
                        .accept_document = accept_document},
            std::move(kept), RunnerTimes{.step = milliseconds{1}});
        runner->start();
        return runner;
    }
    net::awaitable<void> pass() {
        cluster.pass();
        co_return;
    }
    template <class T>
    T wait(net::awaitable<T> work) {
        std::optional<T> result;
        net::co_spawn(loop, std::move(work), [&](const std::exception_ptr& thrown, T value) {
            ASSERT_FALSE(thrown);
            result = std::move(value);
        });
        while (!result) {
            loop.run_one();
        }
        return *std::move(result);
    }
    bool run_until(const std::function<bool()>& done) {
        for (int i = 0; i < 200'000 && !done(); ++i) {
            loop.run_one_for(milliseconds{100});
        }
        return done();
    }

    SmallCluster cluster{3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}, {{1, 2, 0}, {1, 2, 0}}}}}};
    ClusterClock clock{cluster};
    MemoryJournal journal;
    ClusterView view;
    std::map<std::string, std::unique_ptr<ObedientAgent>> agents;
    std::vector<std::string> lines;
    decltype(RunnerParts::replace) replace;
    decltype(RunnerParts::accept_document) accept_document;
    net::io_context loop;
    net::thread_pool disk{1};  // joined before the loop goes, to which it answers
};

TEST_F(Runner, DoesNotTakeItsOwnStepsForAnotherChange) {
    const auto read = [](const std::string& text) {
        return document::read_accepted(text, "").value();
    };
    auto stored = read("apiVersion: ballast/v1\nname: steps\n");
    std::vector<DocumentStep> steps;
    for (const char* threads : {"1", "2", "3"}) {
        auto next = stored;
        next.kafka.config["num.io.threads"] = threads;
        // The simulated nodes report the text as their revision.
        const auto text = document::to_yaml(next);
        steps.push_back({.revision = text, .text = text, .what = threads, .nodes = {"kafka-0"}});
    }
    std::set<std::string> tried;
    accept_document = [&](const Operation& by, const std::string& text) -> Result<void> {
        if (tried.insert(text).second) {
            return fail(ErrorKind::io, "the first write of each step fails");
        }
        stored = document_to_store(by, stored, read(text), false).value_or(stored);
        return {};
    };
    OperationRequest request;
    request.work.kind = OperationKind::apply;
    set_steps(request.work, stored, steps);
    const auto runner = make();
    ASSERT_TRUE(wait(runner->begin(request)));
    ASSERT_TRUE(run_until([&] { return journal.find(1).state == OperationState::done; }));
    EXPECT_EQ(document::to_yaml(stored), steps.back().text);
}

TEST_F(Runner, KeepsEachStepBeforeItsOrdersLeave) {
    const auto runner = make();
    ASSERT_TRUE(wait(runner->begin({.reason = "new kernel", .by = "alice"})));
    ASSERT_TRUE(run_until([&] { return journal.find(1).state == OperationState::done; }));
    EXPECT_EQ(cluster.restarted.size(), 6U);
    EXPECT_EQ(cluster.most_down, 1U);
    EXPECT_EQ(journal.epoch, 1U);
}

TEST_F(Runner, ReplacesWhatANodeRunsInWhereThatHasChanged) {
    int replaced = 0;
    replace = [&](const std::string& name, const auto& first) -> net::awaitable<Result<bool>> {
        if (name != "kafka-1") {
            co_return false;
        }
        ++replaced;
        co_await first();
        CO_TRY_VOID(cluster.obey(RestartOrder{.node = name, .incarnation = name + "/1"}, 1));
        co_return true;
    };
    const auto runner = make();
    ASSERT_TRUE(wait(runner->begin({.by = "alice"})));
    ASSERT_TRUE(run_until([&] { return journal.find(1).state == OperationState::done; }));
    EXPECT_EQ(replaced, 1);
    EXPECT_EQ(agents.at("kafka-1")->restarts, 0);
    EXPECT_EQ(agents.at("kafka-0")->restarts, 1);
    EXPECT_EQ(cluster.restarted.size(), 6U);
}

TEST_F(Runner, WaitsSomeSecondsForFactsThatAreMissing) {
    auto runner = make();
    cluster.knows_reassignments_from = cluster.now + std::chrono::minutes{1};
    const auto refused = wait(runner->begin({.by = "alice"}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().blockers.front().code, "REASSIGNMENTS_UNKNOWN");
    cluster.knows_reassignments_from = cluster.now + seconds{3};
    EXPECT_TRUE(wait(runner->begin({.by = "alice"})));
}

TEST_F(Runner, BeginsNothingThatItCannotKeep) {
    const auto runner = make();
    journal.full = true;
    const auto refused = wait(runner->begin({.by = "alice"}));
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().error.message, HasSubstr("disk is full"));
    EXPECT_TRUE(run_until([&] { return runner->book().active() == nullptr; }));
    EXPECT_THAT(cluster.restarted, IsEmpty());
}

TEST_F(Runner, NamesNoOperationToWhoAsksAgainBeforeItIsKept) {
    const auto runner = make();
    journal.full = true;
    int refused = 0;
    for (int i = 0; i < 2; ++i) {
        net::co_spawn(loop, runner->begin({.by = "alice", .key = "once"}),
                      [&](const std::exception_ptr&, const auto& begun) {
                          refused += begun ? 0 : 1;
                          EXPECT_FALSE(begun);
                      });
    }
    EXPECT_TRUE(run_until([&] { return refused == 2; }));
}

TEST_F(Runner, GivesNoOrderWhileTheJournalIsFullAndGoesOnAfterwards) {
    const auto runner = make();
    ASSERT_TRUE(wait(runner->begin({.by = "alice"})));
    journal.full = true;
    const auto later = cluster.now + std::chrono::minutes{20};
    run_until([&] { return cluster.now > later; });
    EXPECT_THAT(cluster.restarted, IsEmpty());
    EXPECT_EQ(runner->last_step().waits.front().code, "JOURNAL_NOT_WRITTEN");
    EXPECT_EQ(runner->book().active()->state, OperationState::running) << "no node is to blame";
    journal.full = false;
    EXPECT_TRUE(run_until([&] { return runner->book().active() == nullptr; }));
    EXPECT_EQ(cluster.restarted.size(), 6U);
}

// Its agents look for each order in the journal.
TEST_F(Runner, BeginsNoBatchBeforeTheOperationIsKept) {
    const auto runner = make();
    cluster.clients_wait = milliseconds{900};  // it never begins a batch
    ASSERT_TRUE(wait(runner->begin({.by = "alice"})));
    ASSERT_TRUE(wait(runner->steer("roll-1", OperationEvent::pause, "alice")));
    cluster.clients_wait = milliseconds{0};
    journal.takes = milliseconds{50};
    ASSERT_TRUE(wait(runner->begin({.supersede = true, .by = "bob"})));
    journal.takes = milliseconds{0};
    EXPECT_TRUE(run_until([&] { return runner->book().active() == nullptr; }));
    EXPECT_EQ(cluster.restarted.size(), 6U);
}

TEST_F(Runner, SteersNothingThatItCannotKeep) {
    const auto runner = make();
    cluster.clients_wait = milliseconds{900};  // it never begins a batch
    ASSERT_TRUE(wait(runner->begin({.reason = "first", .by = "alice"})));
    for (const auto event : {OperationEvent::pause, OperationEvent::cancel}) {
        journal.full = true;
        EXPECT_FALSE(wait(runner->steer("roll-1", event, "alice")));
        EXPECT_FALSE(wait(runner->begin({.reason = "second", .supersede = true, .by = "bob"})));
        journal.full = false;
        ASSERT_TRUE(run_until([&] { return journal.find(1) == runner->book().all()[0]; }));
        ASSERT_NE(runner->book().active(), nullptr);
        EXPECT_EQ(runner->book().active()->reason, "first");
        ASSERT_TRUE(wait(runner->steer("roll-1", OperationEvent::resume, "alice")));
    }
    EXPECT_THAT(lines, Contains("roll-1: requested by alice: first"));
}

TEST_F(Runner, DoesNothingForWhoIsGoneBeforeItsTurn) {
    const auto runner = make();
    cluster.clients_wait = milliseconds{900};
    journal.takes = milliseconds{50};
    net::co_spawn(loop, runner->begin({.reason = "first", .by = "alice"}), net::detached);
    ASSERT_TRUE(run_until([&] { return runner->book().active() != nullptr; }));
    net::cancellation_signal gone;
    bool ended = false;
    net::co_spawn(loop, runner->steer("roll-1", OperationEvent::pause, "bob"),
                  net::bind_cancellation_slot(
                      gone.slot(), [&](const std::exception_ptr& thrown, const auto& /*answer*/) {
                          EXPECT_TRUE(thrown);
                          ended = true;
                      }));
    loop.poll();  // it waits until the first one is kept
    gone.emit(net::cancellation_type::terminal);
    ASSERT_TRUE(run_until([&] { return ended && journal.find(1).reason == "first"; }));
    EXPECT_EQ(runner->book().active()->state, OperationState::running);
}

TEST_F(Runner, TakesChargeAboveEveryEpochThatAnAgentHasSeen) {
    cluster.nodes.at("kafka-1").epoch = 41;  // of a journal that was lost
    const auto runner = make({.epoch = 3, .operations = {}});
    ASSERT_TRUE(wait(runner->begin({.by = "alice"})));
    ASSERT_TRUE(run_until([&] { return runner->book().active() == nullptr; }));
    EXPECT_EQ(journal.epoch, 42U);
    EXPECT_EQ(cluster.nodes.at("kafka-2").epoch, 42U);
}

TEST(NextStep, DoesNotHurryToRepeatAnOrder) {
    const auto after = [](Order order, Result<OrderState> state, ElectedPartitions elected = {}) {
        GivenOrders given{.answers = {}, .elected = std::move(elected)};
        given.answers.push_back({.order = std::move(order), .state = std::move(state), .took = {}});
        return given.is_news();
    };
    EXPECT_FALSE(after(TrySettingsOrder{}, OrderState::done));
    EXPECT_FALSE(after(SetSettingsOrder{}, OrderState::accepted));
    EXPECT_FALSE(after(AgentUpgradeOrder{}, OrderState::accepted));
    EXPECT_FALSE(after(ElectionOrder{}, OrderState::done)) << "Kafka has elected nobody";
    EXPECT_FALSE(after(MoveOrder{}, fail(ErrorKind::refused, "no")));
    EXPECT_TRUE(after(SetSettingsOrder{}, OrderState::done));
    EXPECT_TRUE(after(ElectionOrder{}, OrderState::done, {{"orders", 0}}));
    EXPECT_TRUE(after(MoveOrder{}, OrderState::done));
}

TEST(NextStep, RepeatsAReassignmentOnlyAfterAPause) {
    RecentMoves recent;
    const auto is_sent = [&](std::int32_t partition, int at) {
        const PartitionMove move{.topic = "orders", .partition = partition, .from = {}, .to = {1}};
        std::vector<Order> orders{MoveOrder{.node = "kafka-0", .moves = {move}}};
        recent.drop_repeats(orders, SteadyTime{} + milliseconds{at}, milliseconds{250});
        return !orders.empty();
    };
    EXPECT_TRUE(is_sent(0, 0));
    EXPECT_FALSE(is_sent(0, 5));
    EXPECT_TRUE(is_sent(1, 10));
    EXPECT_FALSE(is_sent(0, 249));
    EXPECT_TRUE(is_sent(0, 250));
}

TEST_F(Runner, ClaimsItsAgentsWhenItStarts) {
    for (auto& [name, node] : cluster.nodes) {
        node.epoch = 4;
    }
    const auto runner = make({.epoch = 4});
    ASSERT_TRUE(run_until([&] { return cluster.nodes.at("kafka-2").epoch == 5; }));
    cluster.now += seconds{16};
    ASSERT_TRUE(wait(runner->begin({.by = "alice"})));
    const auto has_ended = [&] {
        return !lines.empty() && lines.back().contains("time by reason");
    };
    ASSERT_TRUE(run_until(has_ended));
    EXPECT_THAT(lines.back(), HasSubstr("STARTING"));
    EXPECT_THAT(lines.back(), ::testing::Not(HasSubstr("ORDERS_UNDER_WAY")));
}

TEST_F(Runner, GoesOnWithWhatTheOneBeforeBegan) {
    auto runner = make();
    ASSERT_TRUE(wait(runner->begin({.by = "alice"})));
    ASSERT_TRUE(run_until([&] { return cluster.restarted.size() == 4; }));
    runner = make(*journal.load());
    ASSERT_TRUE(run_until([&] { return runner->book().active() == nullptr; }));
    EXPECT_EQ(cluster.restarted.size(), 6U) << "each once";
}

}  // namespace
}  // namespace ballast::coordinator::test
