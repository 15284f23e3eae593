// ZooKeeper with TLS and a login: all of Ballast's work goes on, who has only a certificate of the
// cluster's authority stays out, and new certificates are served without a restart.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <set>

#include "agent/relay/zookeeper_login.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/http/client_stream.hpp"
#include "common/judge/judge.hpp"
#include "common/zookeeper/four_letter_word.hpp"
#include "common/zookeeper/jute.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;
using ::testing::HasSubstr;

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: zktls
kafka:
  replicas: 3
  jvm: {heap: 256Mi}
  listeners: [{name: certs, port: 9101, type: internal, tls: true, authentication: mtls},
    {name: clients, port: 9092, type: internal}]
zookeeper: {replicas: 3, version: 3.8.6, jvm: {heap: 128Mi}}
tls: {zookeeper: true}
)";
constexpr const char* kServers[] = {"zookeeper-1", "zookeeper-2", "zookeeper-3"};

template <class T>
T run(net::awaitable<T> work) {
    net::io_context loop;
    auto result = net::co_spawn(loop, std::move(work), net::use_future);
    loop.run();
    return result.get();
}

class ZooKeeperTls : public FaultFixture<ZooKeeperTls> {
  protected:
    static void SetUpTestSuite() {
        std::string folder = "/tmp/ballast-zktls-XXXXXX";
        ASSERT_NE(::mkdtemp(folder.data()), nullptr);
        const auto document = std::filesystem::path(folder) / "cluster.yaml";
        ASSERT_TRUE(write_file_durably(document, kDocument));
        start_cluster("zktls", {"--file", document});
        std::filesystem::remove_all(folder);
        EXPECT_EQ(cluster().ballast("user", {"create", "alice"}).exit_code, 0);
    }

    static std::string address(const char* node) {
        return cluster().node(node)["address"].asString();
    }
    // What a client of Kafka has: a certificate of the authority that the servers trust, too.
    static tls::Context of_a_user() {
        const auto user = cluster().folder() / "users" / "alice";
        const auto context = tls::client_context({.ca = cluster().folder() / "pki" / "ca.crt",
                                                  .certificate = user / "client.crt",
                                                  .key = user / "client.key"});
        EXPECT_TRUE(context) << context.error().message;
        return context.value_or(nullptr);
    }
    // Whether a znode can be read by such a session.
    static Result<void> read_by(net::awaitable<Result<zookeeper::Session>> opening) {
        return run(
            [](net::awaitable<Result<zookeeper::Session>> work) -> net::awaitable<Result<void>> {
                CO_TRY(auto session, co_await std::move(work));
                CO_TRY(const auto znode, co_await session.get("/cluster/id", 10s));
                co_return znode ? Result<void>() : fail(ErrorKind::not_found, "no cluster");
            }(std::move(opening)));
    }
    // Whether a server ends the connection of one that says this and does not log in.
    static bool turns_away(const char* node, std::uint16_t port, std::string message) {
        return run([](http::Endpoint server, std::string said) -> net::awaitable<bool> {
            const auto stream = co_await http::open_stream(server, of_a_user(), 10s);
            EXPECT_TRUE(stream) << stream.error().message;
            if (!stream || !co_await (*stream)->write_all(said, 10s)) {
                co_return false;
            }
            std::array<char, 1024> answer{};
            auto size = co_await (*stream)->read_some(answer, 5s);
            while (size && *size > 0) {
                size = co_await (*stream)->read_some(answer, 5s);
            }
            co_return size || size.error().kind != ErrorKind::timed_out;
        }({address(node), port}, std::move(message)));
    }
};

TEST_F(ZooKeeperTls, LeavesAllWorkAsItWas) {
    const SystemClock clock;
    const auto clients = judge::Judge::start(
        clock, {.bootstrap = cluster().bootstrap(), .topic = "kept", .records_per_second = 40});
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    for (const auto& [command, arguments, says] :
         {std::tuple{"health", std::vector<std::string>{}, ""},
          std::tuple{"topic", std::vector<std::string>{"list"}, "kept"},
          std::tuple{"kafka", std::vector<std::string>{"topics", "--list"}, "kept"},
          std::tuple{"roll", std::vector<std::string>{"--wait"}, "longest canary stall"}}) {
        const auto done = cluster().ballast(command, arguments);
        EXPECT_EQ(done.exit_code, 0) << command << ": " << done.out << done.err;
        EXPECT_THAT(done.out, HasSubstr(says));
    }
    expect_unnoticed((*clients)->finish(), kWaitForHandover);
    const auto metrics =
        run_command({"curl", "-sf",
                     fmt::format("http://{}:{}/metrics", address("zookeeper-2"), ports::kMetrics)});
    EXPECT_THAT(metrics.out, HasSubstr("zookeeper"));
}

TEST_F(ZooKeeperTls, KeepsOutWhoHasOnlyACertificate) {
    for (const auto& [access, port] :
         {std::pair{zookeeper::Access{.tls = of_a_user()}, ports::kZooKeeperTls},
          std::pair{zookeeper::Access{.tls = of_a_user(), .user = "ballast", .password = "guess"},
                    ports::kZooKeeperTls},
          std::pair{zookeeper::Access{}, ports::kZooKeeper}}) {
        const auto read =
            read_by(zookeeper::Session::open({{address(kServers[0]), port}}, 10s, access));
        ASSERT_FALSE(read) << port;
        EXPECT_EQ(read.error().code, "SESSION_CLOSED_REQUIRE_SASL_AUTH") << read.error().message;
    }
    const auto identity =
        parse_node_identity(read_file(cluster().node_folder("kafka-0") / "node.json").value());
    ASSERT_TRUE(identity);
    EXPECT_TRUE(read_by(agent::open_session(*identity, 10s))) << "with the cluster's own login";

    // An observer, which any server would take: QuorumCnxManager.InitialMessage and a vote.
    zookeeper::JuteWriter election;
    election.int64(-65536);
    election.int64(INT64_MAX);
    election.text("127.0.0.1:3888");
    election.text(std::string(40, '\0'));
    // Learner.registerWithLeader(): a packet OBSERVERINFO with a LearnerInfo.
    zookeeper::JuteWriter info;
    info.int64(99);
    info.int32(0x10000);
    info.int64(0);
    zookeeper::JuteWriter learner;
    learner.int32(16);
    learner.int64(0);
    learner.text(info.bytes());
    learner.int32(-1);
    int leaders = 0;
    for (const auto* server : kServers) {
        EXPECT_TRUE(turns_away(server, ports::kElection, election.bytes())) << server;
        const auto status = run(zookeeper::srvr(address(server), ports::kZooKeeper, 10s));
        if (status && status->mode == zookeeper::Mode::leader) {
            ++leaders;
            EXPECT_TRUE(turns_away(server, ports::kQuorum, learner.bytes())) << server;
        }
    }
    EXPECT_EQ(leaders, 1);
}

TEST_F(ZooKeeperTls, ServesNewCertificatesWithoutARestart) {
    const auto jvms = [] {
        std::set<int> pids;
        for (const auto& node : cluster().status()["nodes"]) {
            pids.insert(node["pid"].asInt());
        }
        return pids;
    };
    const auto before = jvms();
    ASSERT_EQ(cluster().ballast("certificates", {"rotate"}).exit_code, 0);
    for (const auto* server : kServers) {
        EXPECT_TRUE(eventually(
            [&] {
                return cluster()
                    .ballast("events", {server})
                    .out.contains("is presented to clients on clients, quorum");
            },
            Seconds{60}))
            << cluster().ballast("events", {server}).out;
    }
    EXPECT_EQ(jvms(), before);
}

TEST_F(ZooKeeperTls, KeepsItsPasswordSecret) {
    const auto shared = read_file(cluster().folder() / "pki" / "replication.password");
    ASSERT_TRUE(shared);
    const auto identity =
        parse_node_identity(read_file(cluster().node_folder("zookeeper-1") / "node.json").value());
    const auto password = read_file(identity->secrets_dir / "zookeeper.password");
    ASSERT_TRUE(password) << password.error().message;
    for (const auto& word : {std::string(trim(*shared)), *password}) {
        for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
            for (const auto* file : {"cmdline", "environ"}) {
                EXPECT_FALSE(read_file(entry.path() / file).value_or("").contains(word))
                    << entry.path() / file;
            }
        }
        for (const auto* node : {"zookeeper-1", "kafka-0"}) {
            for (const auto* folder : {"config", "log"}) {
                for (const auto& file : std::filesystem::recursive_directory_iterator(
                         cluster().node_folder(node) / folder)) {
                    EXPECT_FALSE(read_file(file.path()).value_or("").contains(word)) << file.path();
                }
            }
        }
    }
}

}  // namespace
}  // namespace ballast::test
