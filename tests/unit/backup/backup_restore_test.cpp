#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/host/restore/restore.hpp"
#include "coordinator/host/restore/snapshot.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli/fake_terminal.hpp"
#include "tests/unit/cli/run_line.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

namespace fs = std::filesystem;
using coordinator::OperationState;
using ::testing::AllOf;
using ::testing::HasSubstr;

document::Document configuration_with(int retention_hours) {
    return document::read_accepted(
               fmt::format("apiVersion: ballast/v1\nname: demo\nkafka:\n  replicas: 1\n"
                           "  config: {{log.retention.hours: {}}}\n",
                           retention_hours),
               "cluster.yaml")
        .value();
}

class BackupAndRestore : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    test::ScopedVariable data_{"XDG_DATA_HOME", (root_.path() / "data").c_str()};
    ClusterFolder folder_{canonical_folder(root_.path() / "demo")};
    std::string file_ = root_.path() / "demo.backup";
    WallTime now_ = SystemClock().wall();
    std::vector<NodeIdentity> nodes_;
    test::FakeTerminal screen_;

    void SetUp() override {
        put("cluster-id", "first\n");
        put("coordinator/token", "operator:secret\n");
        put("users/app/password", "one\n");
        ASSERT_TRUE(write_record(folder_, {.name = "demo", .created = "2026-01-31T09:00:00Z"}));
        ASSERT_TRUE(change_document(folder_, configuration_with(1), {}));
        add_broker(0);
        record_operation(1, OperationState::done);
    }

    void put(const std::string& path, const std::string& content) const {
        ASSERT_TRUE(make_folders((folder_.root / path).parent_path(), kPrivateFolder));
        ASSERT_TRUE(write_file_durably(folder_.root / path, content, kPrivateFile));
    }

    void add_broker(int id) {
        const auto name = fmt::format("kafka-{}", id);
        nodes_.push_back({.cluster = "demo",
                          .id = id,
                          .name = name,
                          .address = "127.12.2.1",
                          .kafka_home = "/opt/kafka",
                          .java_home = "/opt/java",
                          .zookeepers = {{.id = 1, .address = "127.12.1.1"}},
                          .secrets_dir = "/run/demo"});
        ASSERT_TRUE(write_node(folder_, nodes_.back()));
        ASSERT_TRUE(ensure_certificates(folder_, "demo", nodes_));
        put("nodes/" + name + "/volume/data/records", "records");
    }

    void record_operation(std::uint64_t number, OperationState state) const {
        const auto journal = coordinator::open_journal(folder_.root / "coordinator/operations.db");
        ASSERT_TRUE(journal);
        ASSERT_TRUE((*journal)->save_epoch(number));
        ASSERT_TRUE((*journal)->save(
            {.number = number, .id = fmt::format("roll-{}", number), .state = state}));
    }

    void lose_coordinator() const {
        for (const auto* path : {"coordinator", "pki", "users", "cluster.json", "cluster.yaml"}) {
            fs::remove_all(folder_.root / path);
        }
    }

    Backup saved() const {
        const auto unused = [](const std::string&) -> Result<Json::Value> {
            return fail(ErrorKind::internal, "no coordinator is running");
        };
        return take_snapshot(folder_, unused, now_).value().backup;
    }

    StateFiles state() const { return read_state_files(folder_).value(); }

    // Expects a refusal that changes nothing, and returns its code and message.
    std::string refusal(const Backup& backup, bool confirmed = false) const {
        const auto before = state();
        const auto outcome = restore_backup(backup, folder_, {.confirmed = confirmed});
        EXPECT_EQ(state(), before);
        return outcome ? "restored" : outcome.error().code + " " + outcome.error().message;
    }

    int ballast(std::vector<std::string> words, TerminalTraits traits = {}) {
        screen_ = {};
        auto terminal = screen_.make(traits);
        words.insert(words.end(), {"--dir", folder_.root});
        return run_line(words, terminal);
    }
};

TEST_F(BackupAndRestore, SavesUnknownFilesButNoDataLogsOrRunTimeFiles) {
    const auto before = saved().files;
    for (const auto* path :
         {"up.lock", "users/.lock", "pki/.ca.key.tmp", "coordinator/run/init.json",
          "coordinator/log/events.log", "coordinator/stopped.json", "coordinator/sessions.json",
          "nodes/kafka-0/log/server.log", "nodes/kafka-0/config/server.properties",
          "nodes/kafka-0/disk2/orders-0/0.log", "removed/kafka-1/node.json",
          "disk3/meta.properties", "disk3/orders-0/0.log"}) {
        put(path, "x");
    }
    EXPECT_EQ(saved().files, before);
    put("coordinator/added/later.json", "x");
    EXPECT_TRUE(saved().files.contains("coordinator/added/later.json"));
}

TEST_F(BackupAndRestore, CommandsRestoreAnEncryptedBackupInTheMiddleOfACaRotation) {
    ASSERT_TRUE(take_authority_step(folder_, "demo", now_));
    ASSERT_TRUE(ensure_certificates(folder_, "demo", nodes_));
    const std::string passphrase = root_.path() / "passphrase";
    ASSERT_TRUE(write_file_durably(passphrase, "correct horse battery\n"));
    const auto before = state();
    ASSERT_EQ(ballast({"backup", file_, "--passphrase-file", passphrase}), 0) << screen_.err;
    EXPECT_EQ(screen_.err, "");
    EXPECT_EQ(fs::status(file_).permissions(), fs::perms(0600));
    lose_coordinator();
    EXPECT_EQ(ballast({"restore", file_}), 2);
    EXPECT_EQ(ballast({"restore", file_, "--passphrase-file", passphrase, "--dry-run"}), 0);
    EXPECT_THAT(screen_.out, HasSubstr("pki/next-ca.key"));
    EXPECT_FALSE(fs::exists(folder_.pki()));
    ASSERT_EQ(ballast({"restore", file_, "--passphrase-file", passphrase}), 0) << screen_.err;
    EXPECT_EQ(state(), before);
    EXPECT_EQ(fs::status(folder_.ca_key()).permissions(), fs::perms(0600));
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::sign);
    EXPECT_EQ(ensure_certificates(folder_, "demo", nodes_), 0);
}

TEST_F(BackupAndRestore, BackupOverwritesNothingUnaskedAndAvoidsTerminals) {
    EXPECT_EQ(ballast({"backup", "-"}), 4);
    EXPECT_EQ(screen_.out, "");
    EXPECT_EQ(ballast({"backup", file_}), 4);
    EXPECT_THAT(screen_.err, AllOf(HasSubstr("--passphrase-file"), HasSubstr("--unencrypted")));
    EXPECT_EQ(ballast({"backup", file_, "--unencrypted", "--passphrase-file", "a"}), 2);
    EXPECT_FALSE(fs::exists(file_));
    ASSERT_EQ(ballast({"backup", file_, "--unencrypted"}), 0) << screen_.err;
    EXPECT_THAT(screen_.err, HasSubstr("not encrypted and contains the CA key"));
    EXPECT_EQ(ballast({"backup", file_, "--unencrypted"}), 4);
    EXPECT_EQ(ballast({"backup", file_, "--overwrite", "--unencrypted"}), 0);
    EXPECT_EQ(ballast({"backup", root_.path(), "--overwrite", "--unencrypted"}), 4);
    EXPECT_EQ(ballast({"backup", folder_.root / "inside", "--unencrypted"}), 4);
    EXPECT_EQ(ballast({"backup", "-", "--unencrypted"}, test::kColourTerminal), 4);
    EXPECT_EQ(screen_.out, "");
    EXPECT_EQ(ballast({"backup", "-", "--unencrypted"}), 0);
    EXPECT_TRUE(decode_backup(screen_.out, ""));
}

TEST_F(BackupAndRestore, AnOldScheduleDoesNotEndTheEncryption) {
    put("pki/backup-schedule.json", R"({"directory": "/mnt"})");
    ASSERT_EQ(ballast({"backup", file_, "--unencrypted"}), 0) << screen_.err;
    const std::string encrypted = R"({"directory": "/mnt", "passphrase": "correct horse battery"})";
    put("pki/backup-schedule.json", encrypted);
    fs::remove(folder_.root / "coordinator/token");
    ASSERT_EQ(ballast({"restore", file_, "--yes"}), 0) << screen_.err;
    EXPECT_TRUE(state().contains("coordinator/token"));
    EXPECT_EQ(state().at("pki/backup-schedule.json"), encrypted);
}

TEST_F(BackupAndRestore, InKubernetesBothNameTheKubectlCommand) {
    ASSERT_TRUE(write_release(folder_, {.name = "demo", .name_space = "kafka"}));
    EXPECT_EQ(ballast({"backup", file_}), 4);
    EXPECT_THAT(screen_.err, HasSubstr("kubectl get secret -n kafka demo-ca demo-nodes"));
    EXPECT_EQ(ballast({"restore", file_}), 4);
    EXPECT_THAT(screen_.err, HasSubstr("kubectl create -n kafka"));
}

TEST_F(BackupAndRestore, ARunningCoordinatorExportsItsJournalAndPreventsARestore) {
    const auto backup = saved();
    ASSERT_TRUE(make_folders(folder_.coordinator().run()));
    const auto running = FileLock::take(folder_.coordinator().init_lock());
    int asked = 0;
    const auto get = [&](const std::string&) {
        if (++asked == 1) {
            put("users/late/password", "x");
        }
        return parse_json(R"({"epoch":7,"operations":[]})");
    };
    const auto snapshot = take_snapshot(folder_, get, now_).value();
    EXPECT_EQ(asked, 2);
    EXPECT_TRUE(snapshot.backup.files.contains("users/late/password"));
    EXPECT_EQ(coordinator::read_kept_operations(snapshot.backup.journal).value().epoch, 7U);
    EXPECT_THAT(refusal(backup, true), HasSubstr("COORDINATOR_RUNNING"));
}

TEST_F(BackupAndRestore, OnHostsItSavesWhatOnlyTheCoordinatorHas) {
    put("hosts.yaml", "hosts: []\n");
    auto journal = parse_json(read_stored_journal(folder_).value()).value();
    journal["revisions"][0]["text"] = document::to_yaml(configuration_with(2));
    const auto get = [&](const std::string& path) -> Result<Json::Value> {
        if (path.contains("migration")) {
            return fail(ErrorKind::not_found, "there is none");
        }
        if (path == "/v1/secrets") {
            return parse_json(R"({"files":{"users/remote/password":"c2VjcmV0"}})");
        }
        return path == "/v1/journal" ? journal : Json::Value(Json::objectValue);
    };
    const auto backup = take_snapshot(folder_, get, now_).value().backup;
    fs::remove_all(folder_.root);
    ASSERT_TRUE(restore_backup(backup, folder_, {}));
    EXPECT_EQ(state().at("cluster.yaml"), document::to_yaml(configuration_with(2)));
    EXPECT_EQ(state().at("users/remote/password"), "secret");
    EXPECT_TRUE(state().contains("coordinator/inventories/roll-1.json"));
    EXPECT_THAT(read_stored_journal(folder_).value(),
                AllOf(HasSubstr("revisions"), HasSubstr("users/remote/password")));
}

TEST_F(BackupAndRestore, RefusesAnotherClusterAndOtherDirectories) {
    const auto backup = saved();
    put("cluster-id", "second\n");
    EXPECT_THAT(refusal(backup, true), HasSubstr("OTHER_CLUSTER"));
    put("machine.json", "{}");
    EXPECT_THAT(refusal(backup, true), HasSubstr("--take-over"));
    fs::remove_all(folder_.root);
    put("notes.txt", "x");
    EXPECT_THAT(refusal(backup, true), HasSubstr("is not a cluster directory"));
}

TEST_F(BackupAndRestore, AnUnchangedDirectoryStaysAsItIs) {
    record_operation(2, OperationState::running);
    const auto outcome = restore_backup(saved(), folder_, {});
    ASSERT_TRUE(outcome);
    EXPECT_TRUE(outcome->plan.changes_nothing());
}

TEST_F(BackupAndRestore, NewerStateIsListedAndKeptAside) {
    const auto backup = saved();
    ASSERT_TRUE(change_document(folder_, configuration_with(2), {}));
    put("users/app/password", "two\n");
    put("users/new/password", "three\n");
    record_operation(2, OperationState::done);
    ASSERT_TRUE(take_authority_step(folder_, "demo", now_));
    add_broker(1);
    EXPECT_THAT(refusal(backup),
                AllOf(HasSubstr("NEWER_STATE"), HasSubstr("revisions would be lost: 2"),
                      HasSubstr("users would be lost: app, new"), HasSubstr("the current CA"),
                      HasSubstr("hold replicas: kafka-1"), HasSubstr("lost: roll-2")));
    const auto outcome = restore_backup(backup, folder_, {.confirmed = true});
    ASSERT_TRUE(outcome);
    EXPECT_EQ(read_file(outcome->replaced / "users/app/password"), "two\n");
    EXPECT_TRUE(fs::exists(outcome->replaced / "pki/next-ca.key"));
    EXPECT_TRUE(fs::exists(outcome->replaced / "coordinator/operations.db"));
    EXPECT_FALSE(fs::exists(folder_.root / "users/new"));
    EXPECT_EQ(read_file(folder_.node("kafka-1").volume() / "data/records"), "records");
    auto after = state();
    std::erase_if(after, [](const auto& file) { return file.first.starts_with("nodes/kafka-1"); });
    EXPECT_EQ(after, backup.files);
}

TEST_F(BackupAndRestore, NodesRevealNewerStateWhenTheCoordinatorsIsGone) {
    add_broker(1);
    put("nodes/kafka-0/volume/state/accepted.yaml", document::to_yaml(configuration_with(1)));
    const auto backup = saved();
    lose_coordinator();
    EXPECT_TRUE(restore_backup(backup, folder_, {.dry_run = true}).value().plan.conflicts.empty());
    fs::remove_all(folder_.node("kafka-1").root);
    put("nodes/kafka-0/volume/state/accepted.yaml", document::to_yaml(configuration_with(2)));
    EXPECT_THAT(refusal(backup), AllOf(HasSubstr("would be members again: kafka-1"),
                                       HasSubstr("log.retention.hours: 1 -> 2")));
}

TEST_F(BackupAndRestore, AHigherGenerationOnTheNodesStaysInForce) {
    const auto backup = saved();
    lose_coordinator();
    const auto newer = document::to_yaml(configuration_with(720));
    ASSERT_TRUE(make_folders(folder_.node("kafka-0").state()));
    ASSERT_TRUE(store_desired_state(folder_.node("kafka-0"), {7, newer}));
    ASSERT_TRUE(restore_backup(backup, folder_, {.confirmed = true}));
    EXPECT_EQ(state().at("cluster.yaml"), newer);
    EXPECT_EQ(read_revisions(folder_).value().back().number, 7);
}

TEST_F(BackupAndRestore, ALowerGenerationOnTheNodesDoesNotReplaceLargeRevisions) {
    auto large = configuration_with(1);
    large.kafka.config["plugin.rules"] = "x" + std::string(std::size_t{240} << 10U, '\\');
    for (const char filler : {'a', 'b', 'c', 'd'}) {
        large.kafka.config["plugin.more.rules"] = std::string(std::size_t{150} << 10U, filler);
        ASSERT_TRUE(change_document(folder_, large, {}));
    }
    const auto older = read_revisions(folder_).value().at(3);
    const auto backup = saved();
    lose_coordinator();
    ASSERT_TRUE(make_folders(folder_.node("kafka-0").state()));
    ASSERT_TRUE(store_desired_state(folder_.node("kafka-0"), {older.number, older.text}));
    ASSERT_TRUE(restore_backup(backup, folder_, {.confirmed = true}));
    EXPECT_FALSE(older.text == document::to_yaml(large));
    EXPECT_TRUE(state().at("cluster.yaml") == document::to_yaml(large));
}

TEST_F(BackupAndRestore, OnlyPkiKeepsNewerState) {
    const auto backup = saved();
    ASSERT_TRUE(change_document(folder_, configuration_with(2), {}));
    add_broker(1);
    const auto before = state();
    fs::remove_all(folder_.pki());
    ASSERT_TRUE(restore_backup(backup, folder_, {.only = "pki"}));
    EXPECT_EQ(state(), before);
}

TEST_F(BackupAndRestore, AnUnfinishedOperationComesBackCancelled) {
    for (const auto unfinished :
         {OperationState::running, OperationState::pausing, OperationState::paused,
          OperationState::halted, OperationState::cancelling}) {
        record_operation(2, unfinished);
        const auto backup = saved();
        lose_coordinator();
        const auto outcome = restore_backup(backup, folder_, {});
        ASSERT_TRUE(outcome);
        EXPECT_THAT(outcome->plan.notes, ::testing::ElementsAre(HasSubstr("roll-2")));
        const auto kept = coordinator::read_kept_operations(read_stored_journal(folder_).value());
        EXPECT_EQ(kept.value().operations.back().state, OperationState::cancelled);
    }
}

TEST_F(BackupAndRestore, RunningItAgainCompletesItAfterACrashAtEachWrite) {
    const auto backup = saved();
    ASSERT_TRUE(take_authority_step(folder_, "demo", now_));
    ASSERT_TRUE(ensure_certificates(folder_, "demo", nodes_));
    put("users/app/password", "two\n");
    record_operation(2, OperationState::done);
    const auto newer = state();
    const auto original = root_.path() / "original";
    fs::rename(folder_.root, original);
    for (const bool replaces : {false, true}) {
        for (int step = 0;; ++step) {
            SCOPED_TRACE(fmt::format("replaces {}, step {}", replaces, step));
            fs::remove_all(folder_.root);
            if (replaces) {
                fs::copy(original, folder_.root, fs::copy_options::recursive);
            }
            test::CrashingCalls calls(step);
            if (restore_backup(backup, folder_, {.confirmed = replaces}, calls)) {
                break;
            }
            ASSERT_TRUE(calls.crashed());
            // Other commands see the state from before, the restored state, or no cluster.
            EXPECT_TRUE(!read_record(folder_) || state() == newer || state() == backup.files);
            const auto outcome = restore_backup(backup, folder_, {.confirmed = replaces});
            ASSERT_TRUE(outcome) << outcome.error().message;
            EXPECT_EQ(state(), backup.files);
            EXPECT_EQ(read_stored_journal(folder_), backup.journal);
            if (replaces) {
                const auto aside = read_state_files({folder_.root / kReplacedState}).value();
                EXPECT_THAT(aside, ::testing::Contains(::testing::Pair(::testing::_, "two\n")));
            }
        }
    }
}

}  // namespace
}  // namespace ballast::cli
