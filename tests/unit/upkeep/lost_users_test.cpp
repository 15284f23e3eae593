// The repair of lost SCRAM users, against metadata logs on disk and a model of Kafka's fault.
#include "coordinator/upkeep/lost_users.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <json/value.h>

#include <functional>
#include <utility>

#include "common/agent_api/scram_records.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/kafka/batch_writer.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class LostUsers : public ::testing::Test, public ScramAccess {
  protected:
    static constexpr auto kSha512 = kafka::ScramMechanism::sha_512;
    static constexpr std::size_t kLeader = 2;

    struct Change {
        std::string user;
        std::string password = {};  // It is empty for a deletion.
        std::string salt = {};
    };
    struct Copy {
        std::size_t snapshot_end = 0;
        std::size_t log_start = 0;
        std::size_t behind = 0;
        std::set<std::string> dropped = {};  // These are missing in its snapshot.
    };

    std::vector<Change> log_;
    std::array<Copy, 3> copies_;
    std::map<std::string, std::string> stored_;        // Ballast's passwords
    std::optional<std::set<kafka::ScramKey>> served_;  // by node 0
    std::function<void()> before_lock_ = [] {};
    std::function<void()> before_write_ = [] {};
    bool writes_fail_ = false;
    int histories_ = 0;
    std::vector<std::string> events_;
    UserRepair repair_;

    void set_in_kafka(const std::string& user, const std::string& password) {
        log_.push_back({user, password, fmt::format("salt-{}", log_.size())});
    }
    void create(const std::string& user) { set_in_kafka(user, stored_[user] = "first"); }
    void lose_all(std::size_t node) {
        copies_.at(node) = {.snapshot_end = log_.size(), .dropped = to_set(log_, &Change::user)};
    }
    void trim_logs() {
        for (auto& copy : copies_) {
            copy.snapshot_end = copy.log_start = log_.size();
        }
    }

    std::vector<Notice> settle() {
        for (int looks = 0; looks < 10; ++looks) {
            const auto look = repair_.look(*this).value();
            events_.insert(events_.end(), look.events.begin(), look.events.end());
            if (!look.is_unfinished) {
                return look.notices;
            }
        }
        ADD_FAILURE() << "the repair does not come to rest";
        return {};
    }

    bool accepts(std::size_t node, const std::string& user, const std::string& password) const {
        const auto records = read_copy(node, false).value().records;
        const auto found = records.find({user, kSha512});
        return found != records.end() && is_password_of(found->second, kSha512, password);
    }

    static std::string batch_of(const Change& change, std::size_t offset) {
        constexpr int kFewIterations = 2;
        const bool is_set = !change.password.empty();
        kafka::Writer out;
        out.unsigned_varint(1);
        out.unsigned_varint(is_set ? 11 : 22);
        out.unsigned_varint(0);
        out.compact_string(change.user);
        out.int8(std::to_underlying(kSha512));
        if (is_set) {
            out.compact_bytes(change.salt);
            out.compact_bytes(
                scram_stored_key(kSha512, change.password, change.salt, kFewIterations));
            out.compact_bytes("server key");
            out.int32(kFewIterations);
        }
        const std::array records{kafka::NewRecord{.key = std::nullopt, .value = out.take()}};
        return kafka::encode_batch({.first_offset = static_cast<std::int64_t>(offset)}, records);
    }

    Result<kafka::StoredScram> read_copy(std::size_t node, bool with_history) const {
        const auto& copy = copies_.at(node);
        std::map<std::string, Change> image;
        std::string segment;
        for (std::size_t i = 0; i < log_.size() - copy.behind; ++i) {
            if (i < copy.snapshot_end) {
                image.insert_or_assign(log_[i].user, log_[i]);
            }
            segment += i < copy.log_start ? "" : batch_of(log_[i], i);
        }
        std::string snapshot;
        for (const auto& [user, change] : image) {
            snapshot +=
                change.password.empty() || copy.dropped.contains(user) ? "" : batch_of(change, 0);
        }
        const ballast::test::TemporaryFolder folder;
        TRY_VOID(write_file_durably(
            folder.path() / fmt::format("{:020}-1.checkpoint", copy.snapshot_end), snapshot));
        TRY_VOID(
            write_file_durably(folder.path() / fmt::format("{:020}.log", copy.log_start), segment));
        TRY(const auto stored, kafka::read_stored_scram(folder.path(), with_history));
        return agent_api::read_scram_records(to_json(agent_api::scram_records_json(stored)));
    }

  public:
    Result<std::vector<NodeCredentials>> read_nodes(bool with_history) override {
        histories_ += with_history ? 1 : 0;
        std::vector<NodeCredentials> nodes;
        for (std::size_t node = 0; node <= kLeader; ++node) {
            TRY(auto stored, read_copy(node, with_history && node == kLeader));
            nodes.push_back({.node = fmt::format("kafka-{}", node), .stored = std::move(stored)});
        }
        nodes.front().served = served_;
        return nodes;
    }
    Result<kafka::StoredScram> read_leader() override { return read_copy(kLeader, false); }
    std::vector<std::string> users_with_password() override {
        return to_vector(stored_, [](const auto& user) { return user.first; });
    }
    Result<std::string> password_of(const std::string& user) override {
        if (!stored_.contains(user)) {
            return fail(ErrorKind::not_found, "no file");
        }
        return stored_.at(user);
    }
    Result<void> lock() override {
        std::exchange(before_lock_, [] {})();
        return {};
    }
    Result<void> write(const kafka::ScramKey& key, const std::string& password,
                       const std::string& salt) override {
        if (writes_fail_) {
            return fail(ErrorKind::timed_out, "no answer");
        }
        std::exchange(before_write_, [] {})();
        log_.push_back({key.first, password, salt});
        if (served_) {
            served_->insert(key);
        }
        return {};
    }
    Result<void> remove(const kafka::ScramKey& key) override {
        log_.push_back({key.first});
        return {};
    }
};

auto notice_with(const char* code, const char* words) {
    return AllOf(Field(&Notice::code, code), Field(&Notice::message, HasSubstr(words)));
}

TEST_F(LostUsers, AreRestoredOnAnyNodeAndTheRestIsNamed) {
    create("own");
    create("changed");
    set_in_kafka("changed", "by hand");
    set_in_kafka("foreign", "unknown");
    lose_all(0);
    lose_all(kLeader);
    trim_logs();
    EXPECT_THAT(settle(), ElementsAre(notice_with("SCRAM_USERS_LOST",
                                                  "kafka-0, kafka-2 lost SCRAM passwords that "
                                                  "Ballast cannot restore: changed, foreign")));
    EXPECT_THAT(events_, ElementsAre(HasSubstr("of own, which kafka-0, kafka-2 had lost")));
    EXPECT_TRUE(accepts(0, "own", "first"));
    EXPECT_TRUE(accepts(1, "changed", "by hand"));
    EXPECT_FALSE(accepts(0, "changed", "first"));
    set_in_kafka("changed", "by hand");
    log_.push_back({"foreign"});
    EXPECT_THAT(settle(), IsEmpty());
}

TEST_F(LostUsers, AreRestoredOnABrokerThatLacksThemOnlyInMemory) {
    create("own");
    served_.emplace();
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_TRUE(served_->contains({"own", kSha512}));
}

TEST_F(LostUsers, AreFoundInTheOlderLogIfEveryNodeHasLostThem) {
    EXPECT_THAT(settle(), IsEmpty());
    create("own");
    create("deleted");
    log_.push_back({"deleted"});
    for (std::size_t node = 0; node <= kLeader; ++node) {
        lose_all(node);
    }
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_TRUE(accepts(0, "own", "first"));
    EXPECT_FALSE(accepts(0, "deleted", "first"));
}

TEST_F(LostUsers, AStoredPasswordAloneCreatesNoUser) {
    create("deleted");
    log_.push_back({"deleted"});
    trim_logs();
    EXPECT_THAT(settle(), ElementsAre(notice_with("SCRAM_USERS_UNKNOWN", ": deleted")));
    EXPECT_EQ(log_.size(), 2U);
}

TEST_F(LostUsers, ANodeThatIsBehindNeitherRevivesAUserNorHasLostOne) {
    create("deleted");
    log_.push_back({"deleted"});
    create("new");
    copies_[0].behind = 2;
    EXPECT_THAT(settle(), IsEmpty());
    copies_[1] = copies_[kLeader] = {.snapshot_end = 3, .log_start = 3};
    EXPECT_THAT(settle(), ElementsAre(Field(&Notice::code, "SCRAM_USERS_UNKNOWN")));
    EXPECT_EQ(log_.size(), 3U);
}

TEST_F(LostUsers, AHealthyClusterGetsNoWriteAndHasItsHistoryReadOnce) {
    create("own");
    copies_[1].snapshot_end = 1;
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_EQ(log_.size(), 1U);
    EXPECT_EQ(histories_, 1);
}

TEST_F(LostUsers, AChangeJustBeforeTheRepairStays) {
    create("changed");
    create("deleted");
    lose_all(0);
    before_lock_ = [this] {
        set_in_kafka("changed", "by hand");
        log_.push_back({"deleted"});
    };
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_EQ(log_.size(), 4U);
}

TEST_F(LostUsers, ARepairThatCrossedAChangeIsTakenBackEvenByTheNextCoordinator) {
    for (const auto* const password : {"by hand", ""}) {
        create("own");
        lose_all(0);
        before_write_ = [&] { set_in_kafka("own", password); };
        ASSERT_TRUE(repair_.look(*this) && repair_.look(*this));
        ASSERT_TRUE(accepts(1, "own", "first"));
        repair_ = {};
        events_.clear();
        EXPECT_THAT(settle(), IsEmpty());
        EXPECT_FALSE(accepts(1, "own", "first"));
        EXPECT_THAT(events_, ElementsAre(HasSubstr("deleted the SCRAM password of own")));
    }
}

TEST_F(LostUsers, ARepeatedRepairIsNoCrossedOne) {
    create("own");
    for (const std::size_t node : {0U, 1U}) {
        lose_all(node);
        EXPECT_THAT(settle(), IsEmpty());
        log_.push_back(Change(log_.back()));
    }
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_TRUE(accepts(1, "own", "first"));
}

TEST_F(LostUsers, ARepairThatKeepsFailingIsReportedAndRetried) {
    create("own");
    lose_all(0);
    writes_fail_ = true;
    EXPECT_THAT(settle(), ElementsAre(notice_with("SCRAM_USERS_LOST", ": own")));
    writes_fail_ = false;
    ASSERT_TRUE(repair_.look(*this));
    EXPECT_THAT(settle(), IsEmpty());
    EXPECT_TRUE(accepts(0, "own", "first"));
}

TEST_F(LostUsers, ALogWithAGapProvesNothing) {
    create("own");
    log_.push_back({"own"});
    create("other");
    copies_[kLeader] = {.snapshot_end = 1, .log_start = 2};
    EXPECT_FALSE(repair_.look(*this));
}

}  // namespace
}  // namespace ballast::coordinator
