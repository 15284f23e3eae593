#include "coordinator/state/revisions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using coordinator::Revision;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

document::Document with_threads(const std::string& count) {
    document::Document document;
    document.kafka.config["num.io.threads"] = count;
    return document;
}

class Revisions : public ::testing::Test {
  protected:
    std::vector<std::string> reasons() const {
        std::vector<std::string> out;
        for (const auto& revision : read_revisions(folder_).value()) {
            out.push_back(std::to_string(revision.number) + " " + revision.note.reason);
        }
        return out;
    }

    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path()};
};

TEST_F(Revisions, AreNumberedWithWhoAppliedThem) {
    EXPECT_EQ(read_revisions(folder_).error().kind, ErrorKind::not_found);
    ASSERT_TRUE(change_document(folder_, with_threads("8"), {"2026-01-31T09:00:00Z", "a", "new"}));
    ASSERT_TRUE(change_document(folder_, with_threads("9"), {"2026-02-01T09:00:00Z", "b", "more"}));
    const auto all = read_revisions(folder_).value();
    EXPECT_THAT(reasons(), ElementsAre("1 new", "2 more"));
    EXPECT_EQ(all.at(1).note.by, "b");
    EXPECT_EQ(all.at(1).id, document::revision(with_threads("9")));
    EXPECT_THAT(all.at(0).text, HasSubstr("num.io.threads: 8"));
}

TEST_F(Revisions, CountANewSecurityModeAlthoughTheIdStays) {
    document::Document document;
    ASSERT_TRUE(change_document(folder_, document, {"2026-01-31T09:00:00Z", "a", "new"}));
    document.mode = document::SecurityMode::open;
    ASSERT_TRUE(change_document(folder_, document, {"2026-02-01T09:00:00Z", "b", "intended"}));
    EXPECT_THAT(reasons(), ElementsAre("1 new", "2 intended"));
    const auto all = read_revisions(folder_).value();
    EXPECT_EQ(all.back().id, all.front().id);
    EXPECT_THAT(all.back().text, HasSubstr("security: open"));
}

TEST_F(Revisions, OpenAlthoughJsonMakesThemLargerThanTheirConfiguration) {
    document::Document large;
    large.kafka.config["plugin.rules"] = "x" + std::string(std::size_t{240} << 10U, '\\');
    large.kafka.config["plugin.more.rules"] = std::string(std::size_t{150} << 10U, 'x');
    ASSERT_TRUE(change_document(folder_, large, {"2026-01-31T09:00:00Z", "a", "large"}));
    ASSERT_GT(std::filesystem::file_size(folder_.coordinator().root / "revisions" / "1.json"),
              JsonLimits{}.bytes);
    EXPECT_THAT(reasons(), ElementsAre("1 large"));
}

TEST_F(Revisions, GoWithTheCoordinatorToAnotherMachine) {
    ASSERT_TRUE(change_document(folder_, with_threads("9"), {"2026-02-01T09:00:00Z", "b", "here"}));
    const auto journal = parse_json(R"({"epoch":1,"operations":[],"revisions":[
        {"number":1,"revision":"a","at":"","by":"","reason":"there","text":"x"},
        {"number":2,"revision":"b","at":"noon","by":"ann","reason":"there","text":"y"}]})");
    ASSERT_TRUE(take_revisions(folder_, *journal));
    ASSERT_TRUE(take_revisions(folder_, *journal)) << "after a crash in between";
    EXPECT_THAT(reasons(), ElementsAre("1 here", "2 there", HasSubstr("3 ")));
    EXPECT_TRUE(take_revisions(folder_, *parse_json("{}"))) << "of an older coordinator";
}

// A file of the first version that kept any.
TEST_F(Revisions, OpenInEveryLaterVersion) {
    ASSERT_TRUE(write_cluster_document(folder_, {}));
    const auto kept = folder_.coordinator().root / "revisions";
    ASSERT_TRUE(make_folders(kept));
    ASSERT_TRUE(write_file_durably(kept / "7.json", R"({
  "at" : "2026-12-21T18:46:04Z",
  "by" : "operator",
  "document" : "apiVersion: ballast/v1\nname: demo\nkafka:\n  config: {num.io.threads: 9}\n",
  "reason" : "settings-1: try it",
  "revision" : "0c5d3a1f2b4e"
}
)"));
    const auto all = read_revisions(folder_).value();
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all[0].number, 7);
    EXPECT_EQ(all[0].id, "0c5d3a1f2b4e");
    EXPECT_EQ(all[0].note.by, "operator");
    EXPECT_EQ(all[0].note.reason, "settings-1: try it");
    EXPECT_THAT(all[0].text, HasSubstr("num.io.threads: 9"));
    EXPECT_EQ(all[1].number, 8);
}

TEST_F(Revisions, TheSameDocumentAgainIsNone) {
    for (int i = 0; i < 3; ++i) {
        ASSERT_TRUE(change_document(folder_, with_threads("8"), {"2026-01-31T09:00:00Z", "a", ""}));
    }
    EXPECT_EQ(read_revisions(folder_).value().size(), 1U);
}

// Clusters of versions that kept none, and documents that somebody put there by hand.
TEST_F(Revisions, WhatNobodyWroteDownIsTheNextOne) {
    ASSERT_TRUE(write_cluster_document(folder_, with_threads("8")));
    EXPECT_THAT(reasons(), ElementsAre("1 "));
    ASSERT_TRUE(change_document(folder_, with_threads("9"), {"2026-01-31T09:00:00Z", "a", "new"}));
    EXPECT_THAT(reasons(), ElementsAre("1 ", "2 new"));
    ASSERT_TRUE(write_cluster_document(folder_, with_threads("10")));
    EXPECT_THAT(reasons(), ElementsAre("1 ", "2 new", "3 "));
}

TEST_F(Revisions, TheOldestAreForgotten) {
    for (int i = 1; i <= kMostRevisions + 2; ++i) {
        ASSERT_TRUE(change_document(folder_, with_threads(std::to_string(i)), {"t", "a", ""}));
    }
    const auto all = read_revisions(folder_).value();
    EXPECT_EQ(all.size(), static_cast<std::size_t>(kMostRevisions));
    EXPECT_EQ(all.front().number, 3);
}

TEST_F(Revisions, ADamagedFileHidesNoOther) {
    ASSERT_TRUE(change_document(folder_, with_threads("8"), {"t", "a", "first"}));
    ASSERT_TRUE(change_document(folder_, with_threads("9"), {"t", "a", "second"}));
    const auto file = folder_.coordinator().root / "revisions" / "1.json";
    ASSERT_TRUE(write_file_durably(file, "{"));
    EXPECT_THAT(reasons(), ElementsAre("1 the revision file cannot be read", "2 second"));
    ASSERT_TRUE(change_document(folder_, with_threads("10"), {"t", "a", "third"}));
    EXPECT_EQ(read_revisions(folder_).value().size(), 3U);
}

// Either document is in force, both are known, and the next change goes on.
TEST_F(Revisions, ACrashAtAnyStepLosesNone) {
    for (int step = 0;; ++step) {
        const test::TemporaryFolder root;
        const ClusterFolder folder{root.path()};
        ASSERT_TRUE(change_document(folder, with_threads("8"), {"t", "a", "old"}));
        test::CrashingCalls calls(step);
        (void)change_document(folder, with_threads("9"), {"t", "a", "new"}, calls);
        const auto after = read_revisions(folder).value();
        const auto present = document::revision(read_cluster_document(folder).value());
        EXPECT_EQ(after.front().id, document::revision(with_threads("8"))) << step;
        EXPECT_EQ(after.back().id, present) << step;
        ASSERT_TRUE(change_document(folder, with_threads("9"), {"t", "a", "new"})) << step;
        EXPECT_EQ(read_revisions(folder).value().size(), 2U) << step;
        if (!calls.crashed()) {
            EXPECT_GT(step, 5);
            break;
        }
    }
}

}  // namespace
}  // namespace ballast
