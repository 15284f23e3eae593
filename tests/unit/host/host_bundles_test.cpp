// From `nodes prepare` to the files on a host. No process starts, and nothing is asked.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "common/base/files.hpp"
#include "coordinator/host/install/install_checks.hpp"
#include "coordinator/host/install/machine_install.hpp"
#include "coordinator/host/install/machine_prepare.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class HostBundles : public testing::Test {
  protected:
    test::TemporaryFolder root_;
    test::ScopedVariable data_{"XDG_DATA_HOME", root_.path().c_str()};
    PrepareInputs inputs_{.document = root_.path() / "cluster.yaml",
                          .hosts = root_.path() / "hosts.yaml",
                          .output = root_.path() / "bundles",
                          .dir = root_.path() / "operator",
                          .without_journal = true};

    void SetUp() override {
        ASSERT_TRUE(write_file_durably(
            inputs_.hosts,
            "hosts:\n  a: {address: a.example}\n  b: {address: b.example}\n  c: {address: "
            "c.example}\n  d: {address: d.example}\ncoordinator: a\n"));
        write_config("");
        answer_from("a");
    }
    void write_config(const std::string& lines) const {
        ASSERT_TRUE(
            write_file_durably(inputs_.document, "apiVersion: ballast/v1\nname: demo\n" + lines));
    }
    void answer_from(const std::string& name) {
        inputs_.in_force = [this, name](const ClusterFolder&) {
            return read_cluster_document(host(name));
        };
    }
    ClusterFolder host(const std::string& name) const { return {root_.path() / name}; }
    MachineFiles bundle(const std::string& name) const {
        return read_machine_archive(inputs_.output / fmt::format("demo-{}.tar.gz", name)).value();
    }
    MachineFiles prepare(const std::string& name = "a") const {
        const auto made = prepare_machines(inputs_);
        EXPECT_TRUE(made) << made.error().message;
        return bundle(name);
    }
    // The refusal; empty if the bundle was installed.
    std::string install(const MachineFiles& offered, bool replace_ca = false) const {
        const auto record = record_in(offered).value();
        const auto files = files_to_install(offered, host(record.machine).root, replace_ca);
        if (!files) {
            EXPECT_EQ(files.error().kind, ErrorKind::refused);
            return files.error().message;
        }
        EXPECT_TRUE(unpack(*files, record, host(record.machine).root));
        return {};
    }
    void apply_retention(const std::string& name, const std::string& value) const {
        auto document = read_cluster_document(host(name)).value();
        document.kafka.config["log.retention.ms"] = value;
        ASSERT_TRUE(write_cluster_document(host(name), document));
    }
    std::string retention_on(const std::string& name) const {
        return read_cluster_document(host(name)).value().kafka.config["log.retention.ms"];
    }
};

TEST_F(HostBundles, AnOlderGenerationIsRefusedAndTheSameIsNot) {
    const auto first = prepare();
    const auto second = prepare();
    EXPECT_EQ(install(second), "");
    EXPECT_EQ(install(second), "");
    EXPECT_THAT(install(first), AllOf(HasSubstr("has bundle generation 2"),
                                      HasSubstr("older generation 1"), HasSubstr("nodes prepare")));
}

TEST_F(HostBundles, OneWithoutAGenerationInstallsOnlyWhereThereIsNone) {
    auto earlier = prepare();
    earlier.erase(kBundleFile);
    earlier.erase("ca.crt");
    EXPECT_EQ(install(earlier), "");
    EXPECT_EQ(install(earlier), "");
    EXPECT_EQ(install(prepare()), "");
    EXPECT_THAT(install(earlier), HasSubstr("has no generation"));
}

TEST_F(HostBundles, ARestoredDirectoryGoesOnWithANamedGeneration) {
    prepare();
    const auto backup = read_file(inputs_.dir / kBundleFile).value();
    EXPECT_EQ(install(prepare()), "");
    ASSERT_TRUE(write_file_durably(inputs_.dir / kBundleFile, backup));
    EXPECT_THAT(install(prepare()), AllOf(HasSubstr("another copy"), HasSubstr("--generation 3")));
    inputs_.generation = 2;
    EXPECT_FALSE(prepare_machines(inputs_));
    inputs_.generation = 7;
    EXPECT_EQ(install(prepare()), "");
    inputs_.generation = 0;
    EXPECT_EQ(parse_bundle_set(prepare("operator").at(kBundleFile)).value().generation, 8);
}

TEST_F(HostBundles, AnotherCaIsRefusedWhateverItsGeneration) {
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(install(bundle("d")), "");
    std::filesystem::remove_all(inputs_.dir);
    inputs_.generation = 9;
    EXPECT_THAT(install(prepare()), HasSubstr("another CA"));
    EXPECT_THAT(install(bundle("d")), HasSubstr("another CA")) << "a host without nodes";
    EXPECT_EQ(install(bundle("a"), true), "");
}

TEST_F(HostBundles, NoHostIsInstalledOverAnother) {
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(files_to_install(bundle("b"), host("a").root).error().kind, ErrorKind::refused);
}

TEST_F(HostBundles, AnEditedFileIsLeftToApply) {
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(install(bundle("b")), "");
    apply_retention("a", "-1");
    write_config("kafka: {replicas: 4, config: {queued.max.requests: 600}}\n");
    const auto made = prepare_machines(inputs_).value();
    EXPECT_THAT(made.delivered, ElementsAre("kafka.replicas: 3 -> 4"));
    EXPECT_THAT(made.pending,
                ElementsAre(HasSubstr("log.retention.ms"), HasSubstr("queued.max.requests")));
    for (const auto* name : {"b", "d"}) {
        EXPECT_EQ(install(bundle(name)), "");
        EXPECT_EQ(retention_on(name), "-1") << "new nodes start with the configuration in force";
    }

    apply_retention("a", "86400000");
    for (int time = 0; time < 2; ++time) {
        EXPECT_EQ(install(bundle("a")), "");
        const auto in_force = read_cluster_document(host("a")).value();
        EXPECT_EQ(in_force.kafka.replicas, 4);
        EXPECT_FALSE(in_force.kafka.config.contains("queued.max.requests"));
        EXPECT_EQ(retention_on("a"), "86400000");
    }
}

TEST_F(HostBundles, ANewListenerIsInTheCertificatesBeforeItIsApplied) {
    const auto before = prepare();
    EXPECT_EQ(install(before), "");
    write_config(
        "kafka:\n  listeners:\n    - {name: outside, port: 9103, type: name, tls: true, "
        "advertised: \"broker-{id}.example.com:{port}\"}\n");
    const auto after = prepare();
    EXPECT_NE(after.at("keys/kafka-0/node.crt"), before.at("keys/kafka-0/node.crt"));
    EXPECT_EQ(to_yaml(document_in(after).value()), to_yaml(document_in(before).value()));
}

TEST_F(HostBundles, ANewClusterIsStrictAndHasItsAdministratorInEveryFirstSet) {
    for (int set = 0; set < 2; ++set) {
        const auto files = prepare();
        EXPECT_EQ(document_in(files).value().mode, document::SecurityMode::strict);
        EXPECT_THAT(files.at("declarations.yaml"), HasSubstr("admin"));
    }
}

TEST_F(HostBundles, ASuperUserNeedsAConsentWhileNoHostAnswers) {
    write_config("authorization: {superUsers: []}\n");
    prepare();
    write_config("authorization: {superUsers: [leaver]}\n");
    inputs_.confirm = [](const coordinator::DocumentChange& change) -> Result<void> {
        return fail(ErrorKind::refused, change.is_less_secure() ? change.warnings.back() : "");
    };
    EXPECT_THAT(prepare_machines(inputs_).error().message,
                HasSubstr("User:leaver becomes a super user"));
}

TEST_F(HostBundles, StartupKeysAreDeliveredOnceConfirmed) {
    EXPECT_EQ(install(prepare()), "");
    write_config("logging: {format: json}\n");
    inputs_.confirm = [](const coordinator::DocumentChange& change) -> Result<void> {
        return fail(ErrorKind::refused, change.differences.at(0).what);
    };
    EXPECT_EQ(prepare_machines(inputs_).error().message, "logging.format: text -> json");
    EXPECT_EQ(read_bundle_set(inputs_.dir).value().generation, 1);
    inputs_.confirm = {};
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(read_cluster_document(host("a")).value().logging.format, "json");
}

TEST_F(HostBundles, WithoutAnAnswerTheFileCountsOnlyUntilTheClusterHasRun) {
    prepare();
    write_config("kafka: {config: {log.retention.ms: -1}}\n");
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(retention_on("a"), "-1");
    prepare();
    inputs_.in_force = {};
    write_config("");
    const auto made = prepare_machines(inputs_).value();
    EXPECT_THAT(made.warning, HasSubstr("did not report"));
    EXPECT_EQ(made.layout.document.kafka.config.at("log.retention.ms"), "-1");
}

TEST_F(HostBundles, AMovedCoordinatorTakesTheConfigurationInForceAlong) {
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(install(bundle("b")), "");
    apply_retention("a", "-1");
    inputs_.document.clear();
    inputs_.coordinator = "b";
    EXPECT_EQ(install(prepare("b")), "");
    EXPECT_EQ(retention_on("b"), "-1");

    // Host a never got the bundle that took its coordinator away.
    answer_from("b");
    apply_retention("b", "86400000");
    inputs_.coordinator = "a";
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(retention_on("a"), "86400000");
}

TEST_F(HostBundles, AnInstallationCanBeRepeatedAfterACrashAtEachWrite) {
    const auto first = prepare();
    write_config("kafka: {replicas: 4}\n");
    const auto second = prepare();
    const auto home = host("a").root;
    for (int steps = 0;; ++steps) {
        std::filesystem::remove_all(home);
        ASSERT_EQ(install(first), "");
        apply_retention("a", "-1");
        test::CrashingCalls calls(steps);
        (void)unpack(files_to_install(second, home).value(), record_in(second).value(), home,
                     calls);
        if (read_file(home / "nodes.json") != first.at("nodes.json")) {
            EXPECT_NE(install(first), "") << steps;
        }
        ASSERT_EQ(install(second), "") << steps;
        EXPECT_EQ(read_cluster_document(host("a")).value().kafka.replicas, 4) << steps;
        EXPECT_EQ(retention_on("a"), "-1") << steps;
        if (!calls.crashed()) {
            break;
        }
    }
}

TEST_F(HostBundles, AReinstallationKeepsTheUser) {
    const auto home = host("a").root;
    const auto other = ::geteuid() + 1;
    EXPECT_EQ(choose_host_user(home, std::to_string(other), true).value().id, other);
    EXPECT_EQ(choose_host_user(home, "no-such-user", true).error().kind, ErrorKind::not_found);
    EXPECT_EQ(install(prepare()), "");
    EXPECT_EQ(choose_host_user(home, "", true).value().id, ::geteuid());
    EXPECT_EQ(choose_host_user(home, std::to_string(other), true).error().kind, ErrorKind::refused);
    if (::chown(home.c_str(), other, ::getegid()) == 0) {  // only root can
        EXPECT_EQ(choose_host_user(home, "", true).value().id, other);
    }
}

TEST_F(HostBundles, AReinstallationKeepsKafkaAndJava) {
    EXPECT_EQ(install(prepare()), "");
    const auto home = host("a").root;
    const auto java = root_.path() / "jdk";
    auto document = document_in(bundle("a")).value();
    ASSERT_TRUE(make_folders(java / "bin" / "java"));
    ASSERT_TRUE(write_node(host("a"), {.cluster = "demo",
                                       .role = Role::kafka,
                                       .id = 0,
                                       .name = "kafka-0",
                                       .address = "a.example",
                                       .kafka_home = "/opt/old",
                                       .java_home = java}));
    EXPECT_EQ(previous_homes(home, document).kafka, "/opt/old") << "as an earlier release left it";
    ASSERT_TRUE(write_file_durably(home / kInstalledHomes, homes_text({"/opt/new", java})));
    EXPECT_EQ(previous_homes(home, document).kafka, "/opt/new");
    EXPECT_EQ(previous_homes(home, document).java, java);
    document.kafka.jvm.home = "/opt/jdk21";
    EXPECT_TRUE(previous_homes(home, document).java.empty());
}

}  // namespace
}  // namespace ballast
