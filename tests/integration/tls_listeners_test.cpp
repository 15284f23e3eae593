// Listeners with TLS and logins: clients come in as the printed steps say, and go on while every
// certificate is made anew.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/judge/judge.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: tls
kafka:
  replicas: 2
  jvm: {heap: 256Mi}
  listeners:
    - {name: clients, port: 9092, type: internal}
    - {name: secure, port: 9100, type: internal, tls: true}
    - {name: certs, port: 9101, type: internal, tls: true, authentication: mtls}
    - {name: words, port: 9102, type: internal, tls: true, authentication: scram-sha-512}
    - {name: outside, port: 9103, type: name, tls: true, advertised: "localhost:9103+{id}"}
zookeeper: {replicas: 1, jvm: {heap: 128Mi}}
)";

class TlsListeners : public FaultFixture<TlsListeners> {
  protected:
    static void SetUpTestSuite() {
        std::string folder = "/tmp/ballast-tls-XXXXXX";
        ASSERT_NE(::mkdtemp(folder.data()), nullptr);
        const auto document = std::filesystem::path(folder) / "cluster.yaml";
        ASSERT_TRUE(write_file_durably(document, kDocument));
        start_cluster("tls", {"--file", document});
        std::filesystem::remove_all(folder);
        EXPECT_EQ(cluster().ballast("user", {"create", "alice"}).exit_code, 0);
    }
    // As a user pastes it.
    static kafka::ClientSettings settings(const std::string& listener) {
        const auto printed = cluster().ballast(
            "client-config",
            {"alice", "--listener", listener, "--format", "librdkafka", "--with-password"});
        EXPECT_EQ(printed.exit_code, 0) << printed.err;
        kafka::ClientSettings found;
        for (const auto line : split(printed.out, '\n')) {
            if (const auto equals = line.find('='); equals != std::string_view::npos) {
                found[std::string(line.substr(0, equals))] = line.substr(equals + 1);
            }
        }
        return found;
    }
    static auto load(const std::string& listener, kafka::ClientSettings client) {
        static const SystemClock kClock;
        const auto bootstrap = client.at("bootstrap.servers");
        EXPECT_FALSE(bootstrap.empty()) << listener;
        return judge::Judge::start(kClock, {.bootstrap = bootstrap,
                                            .topic = "kept",
                                            .records_per_second = 40,
                                            .client = std::move(client)});
    }
};

TEST_F(TlsListeners, TakeWhoHasWhatTheyAskFor) {
    for (const std::string listener : {"secure", "certs", "words", "outside"}) {
        const auto clients = load(listener, settings(listener));
        ASSERT_TRUE(clients) << listener << ": " << clients.error().message;
        (*clients)->disturb();
        const auto before = (*clients)->progress().acknowledged;
        EXPECT_TRUE(eventually([&] { return (*clients)->progress().acknowledged > before + 20; }));
        expect_unnoticed((*clients)->finish(), kWaitWithoutRestart);
    }
}

TEST_F(TlsListeners, KeepOutWhoHasNot) {
    auto nameless = settings("certs");
    nameless.erase("ssl.certificate.location");
    nameless.erase("ssl.key.location");
    EXPECT_FALSE(load("certs", nameless));
    auto wrong = settings("words");
    wrong["sasl.password"] = "wrong";
    EXPECT_FALSE(load("words", wrong));
    EXPECT_THAT(cluster().ballast("client-config", {"alice", "--listener", "words"}).out,
                Not(HasSubstr(settings("words").at("sasl.password"))));
}

TEST_F(TlsListeners, ServeNewCertificatesWithoutARestart) {
    const auto jvms = std::pair(faults().jvm("kafka-0"), faults().jvm("kafka-1"));
    const auto clients = load("certs", settings("certs"));
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    const char* const more = std::getenv("BALLAST_ROTATIONS");
    const auto times = parse_integer(more == nullptr ? "5" : more).value_or(0);
    ASSERT_GT(times, 0);
    for (int time = 1; time <= times; ++time) {
        const auto rotated = cluster().ballast("certificates", {"rotate"});
        ASSERT_EQ(rotated.exit_code, 0) << rotated.err;
        for (const std::string broker : {"kafka-0", "kafka-1"}) {
            EXPECT_TRUE(eventually(
                [&] {
                    const auto events = cluster().ballast("events", {broker}).out;
                    int told = 0;
                    for (const auto line : split(events, '\n')) {
                        told += line.contains(
                            "is presented to clients on secure, certs, words, outside");
                    }
                    return told == time;
                },
                Seconds{60}))
                << broker << ", time " << time << "\n"
                << cluster().ballast("events", {broker}).out;
        }
    }
    expect_unnoticed((*clients)->finish(), kWaitWithoutRestart);
    EXPECT_EQ(std::pair(faults().jvm("kafka-0"), faults().jvm("kafka-1")), jvms);
}

// Each step as it is printed, while a client writes that takes part in it.
TEST_F(TlsListeners, ChangeTheAuthorityWhileClientsWrite) {
    const auto jvms = std::pair(faults().jvm("kafka-0"), faults().jvm("kafka-1"));
    const auto clients = load("certs", settings("certs"));
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    const auto take_step = [](const char* says) {
        Outcome taken;
        EXPECT_TRUE(eventually([&] {
            taken = cluster().ballast("certificates", {"rotate", "--ca", "--yes"});
            return taken.exit_code == 0;
        })) << taken.err;
        EXPECT_THAT(taken.out, HasSubstr(says));
    };
    take_step("1 of 3");
    take_step("2 of 3");
    const auto too_soon = cluster().ballast("certificates", {"rotate", "--ca"});
    EXPECT_EQ(too_soon.exit_code, 4);
    EXPECT_THAT(too_soon.err, HasSubstr("alice"));
    const auto rotated = cluster().ballast("user", {"rotate", "alice"});
    EXPECT_EQ(rotated.exit_code, 0) << rotated.err;
    EXPECT_TRUE(eventually([&] { return load("certs", settings("certs")).has_value(); }));
    take_step("3 of 3");
    EXPECT_TRUE(eventually([&] { return load("certs", settings("certs")).has_value(); }));
    EXPECT_EQ(cluster().ballast("status").exit_code, 0);
    // If a broker answers late while it loads its new keystore, health is UNKNOWN for 3 s.
    Outcome health;
    const auto is_known = [&] {
        health = cluster().ballast("health");
        return !health.out.contains("REASSIGNMENTS_UNKNOWN");
    };
    EXPECT_TRUE(eventually(is_known, Seconds{20}));
    EXPECT_EQ(health.exit_code, 0) << health.out << health.err;
    expect_unnoticed((*clients)->finish(), kWaitWithoutRestart);
    EXPECT_EQ(std::pair(faults().jvm("kafka-0"), faults().jvm("kafka-1")), jvms);
}

// A cluster that was open is closed, and opened again: who came in by the new listener before does
// not notice.
TEST_F(TlsListeners, CloseAndOpenTheFirstOneWhileClientsWrite) {
    const auto clients = load("certs", settings("certs"));
    ASSERT_TRUE(clients) << clients.error().message;
    (*clients)->disturb();
    const auto document = cluster().folder() / "wanted.yaml";
    const auto apply = [&](const std::string& more, std::vector<std::string> options) {
        std::string text = kDocument;
        const std::string open = "    - {name: clients, port: 9092, type: internal}\n";
        text.replace(text.find(open), open.size(), more);
        EXPECT_TRUE(write_file_durably(document, text));
        options.insert(options.begin(), {document, "--wait"});
        return cluster().ballast("apply", options, Seconds{300});
    };
    const auto anybody = [] {
        return load("clients", {{"bootstrap.servers", cluster().bootstrap()}});
    };
    EXPECT_TRUE(anybody());
    const auto closed = apply(
        "    - {name: clients, port: 9092, type: internal, tls: true, authentication: mtls}\n", {});
    EXPECT_EQ(closed.exit_code, 0) << closed.out << closed.err;
    EXPECT_THAT(closed.out, HasSubstr("clients of listener clients will be disconnected"));
    EXPECT_FALSE(anybody());
    EXPECT_TRUE(load("clients", settings("clients")));
    EXPECT_EQ(apply("", {}).exit_code, 4) << "less secure";
    const auto open = apply("", {"--allow-less-security"});
    EXPECT_EQ(open.exit_code, 0) << open.out << open.err;
    EXPECT_TRUE(anybody());
    expect_unnoticed((*clients)->finish(), kWaitForHandover);
    std::filesystem::remove(document);
}

}  // namespace
}  // namespace ballast::test
