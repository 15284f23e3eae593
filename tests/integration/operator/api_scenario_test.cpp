// A cluster is scaled, given a user and a new CA, and repaired through the HTTP API alone. Clients
// write meanwhile, and the coordinator is killed in every stage that the test sees.
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <signal.h>

#include <set>

#include "tests/integration/operator/operator_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsSupersetOf;
using Stages = std::set<std::string>;

class ApiScenario : public OperatorFixture<ApiScenario> {
  protected:
    static void SetUpTestSuite() {
        start_with("api",
                   "  listeners: [{name: login, port: 9095, type: internal, tls: true, "
                   "authentication: scram-sha-512}]\n");
    }

    void SetUp() override {
        OperatorFixture::SetUp();
        const auto created = cluster().ballast("token", {"create", "alice", "--role", "operator"});
        ASSERT_EQ(created.exit_code, 0) << created.err;
        header_ = "Authorization: Bearer " + created.out;
        url_ = fmt::format(
            "http://{}:8080",
            read_json(cluster().folder() / "coordinator/coordinator.json")["address"].asString());
    }

    // Null while the coordinator does not answer.
    Json::Value call(const std::string& path, const std::string& body = {}) const {
        std::vector<std::string> words{"curl", "-sS", "--noproxy", "*", "-H", "@-", url_ + path};
        if (!body.empty()) {
            words.insert(words.end(), {"-H", "Content-Type: application/json", "-d", body});
        }
        return parse_json(run_command(words, Seconds{90}, header_).out).value_or(Json::Value());
    }

    // Starts the operation and waits until it is done. Returns the stages of the kills.
    Stages run_with_kills(const std::string& request) const {
        Json::Value latest;
        // A coordinator that has just started may not know enough yet.
        EXPECT_TRUE(eventually([&] {
            latest = call("/v1/operations", request);
            return latest.isMember("id");
        })) << latest;
        const auto id = latest["id"].asString();
        Stages killed;
        eventually(
            [&] {
                if (latest["state"] == "RUNNING" &&
                    killed.insert(latest["stage"].asString()).second) {
                    EXPECT_TRUE(send_signal(coordinator(), SIGKILL));
                }
                latest = call("/v1/operations/" + id);
                return id.empty() || has_ended(latest) || latest["state"] == "HALTED";
            },
            Seconds{400});
        EXPECT_EQ(latest["state"], "DONE") << latest;
        EXPECT_EQ(latest["by"], "alice");
        fmt::print("{}: the coordinator was killed in {}\n", id, fmt::join(killed, ", "));
        return killed;
    }

    Stages scale(const std::string& role, int replicas) const {
        return run_with_kills(
            fmt::format(R"({{"kind":"scale","role":"{}","replicas":{}}})", role, replicas));
    }

    void rotate_ca() const {
        const auto before = call("/v1/certificates/ca");
        for (const auto* const step : {"trust", "sign", "forget"}) {
            EXPECT_THAT(run_with_kills(fmt::format(R"({{"kind":"rotate-ca","step":"{}"}})", step)),
                        IsSupersetOf({"await-certificates"}));
        }
        EXPECT_NE(call("/v1/certificates/ca"), before);
    }

    void replace_broker() const {
        ASSERT_TRUE(faults().stop("kafka-1"));
        std::filesystem::remove_all(faults().data("kafka-1"));
        EXPECT_THAT(run_with_kills(R"({"kind":"replace-node","node":"kafka-1"})"),
                    IsSupersetOf({"start"}));
        // The operation ends when the broker serves. It copies its partitions afterward.
        EXPECT_TRUE(eventually([&] { return faults().all_in_sync(); }));
    }

  private:
    std::string header_;
    std::string url_;
};

TEST_F(ApiScenario, PassesThroughTheApiAloneWhileTheCoordinatorIsKilled) {
    const auto clients = start_judge(60);
    ASSERT_TRUE(clients);
    clients->disturb();

    EXPECT_THAT(scale("kafka", 4), IsSupersetOf({"add", "rebalance"}));
    EXPECT_THAT(scale(uses_zookeeper() ? "zookeeper" : "controller", 3),
                IsSupersetOf({"add", uses_zookeeper() ? "ensemble" : "voters"}));
    EXPECT_EQ(call("/v1/users", R"({"name":"billing"})")["user"], "billing");
    rotate_ca();
    ASSERT_NO_FATAL_FAILURE(replace_broker());
    EXPECT_THAT(scale("kafka", 3), IsSupersetOf({"drain", "stop"}));

    EXPECT_EQ(call("/v1/nodes")["nodes"].size(), 6U);
    EXPECT_EQ(call("/v1/users")["users"][0]["name"], "billing");
    EXPECT_THAT(to_json(call("/v1/cluster/events?tail=1000")), HasSubstr("billing (by alice)"));
    expect_healthy();
    expect_unnoticed(clients->finish(), cluster());
}

}  // namespace
}  // namespace ballast::test
