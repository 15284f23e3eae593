#include "coordinator/admin/topics/import_plan.hpp"

#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast::cli {
namespace {

coordinator::InventoryChanges acl_and_quota_changes() {
    return {
        .quotas = {quota_request({.whose = {{"user", "<default>"}, {"client", "report"}},
                                  .quotas = {"producer_byte_rate=1024", "request_percentage="}})
                       .value()},
        .new_acls = acls_of({.user = "ann", .operations = {"read"}, .topics = {"orders"}}).value(),
        .old_acls = acls_of({.denies = true,
                             .user = "bob",
                             .operations = {"alter"},
                             .cluster = true,
                             .host = "10.0.0.7"})
                        .value()};
}

TEST(ImportPlan, ListsEachQuotaAndAcl) {
    EXPECT_EQ(join(describe_import(acl_and_quota_changes(), {}), "\n"),
              "quota for user <default>, client report: set producer_byte_rate=1024, remove "
              "request_percentage\n"
              "create ACL: allow User:ann: read on topic orders from any host\n"
              "remove ACL: deny User:bob: alter on cluster from 10.0.0.7");
    EXPECT_TRUE(describe_import({}, {}).empty());
}

TEST(ImportPlan, LeavesOutWhatMatchesNothingUnlessThatOpensATopic) {
    const auto reader = [](const char* user, const char* topic) {
        return acls_of({.user = user, .operations = {"read"}, .topics = {topic}}).value().front();
    };
    const coordinator::Inventory wanted{
        .quotas = {{{{"user", "shop "}}, {{"producer_byte_rate", 1024}}}},
        .acls = std::set{reader("ann", "orders"), reader("ann", "orders "),
                         reader("bob ", "orders"), reader("bob ", "secret")}};
    auto changes = coordinator::compare({.acls = std::set<kafka::Acl>()}, wanted, false);
    leave_out_unmatchable(changes, wanted);
    EXPECT_EQ(changes.new_acls, (std::vector{reader("ann", "orders"), reader("bob ", "secret")}));
    EXPECT_TRUE(changes.quotas.empty());
    EXPECT_EQ(changes.left.size(), 3U);
    changes.new_acls =
        acls_of({.denies = true, .user = "bob ", .operations = {"read"}, .topics = {"orders"}})
            .value();
    leave_out_unmatchable(changes, wanted);
    EXPECT_EQ(changes.new_acls.size(), 1U);
    changes = coordinator::compare(wanted, {.acls = std::set<kafka::Acl>()}, true);
    leave_out_unmatchable(changes, {});
    EXPECT_EQ(changes.old_acls.size() + changes.quotas.size(), 5U) << "they stay removable";
}

TEST(ImportPlan, RefusesTooManyPartitionsInAnyTopic) {
    coordinator::InventoryChanges created;
    created.new_topics["a"].partitions = 100'000;
    EXPECT_TRUE(check_import_limits(created));
    auto altered = created;
    created.new_topics["z"].partitions = 100'001;
    altered.topics["z"].partitions = 100'001;
    for (const auto& changes : {created, altered}) {
        const auto checked = check_import_limits(changes);
        ASSERT_FALSE(checked);
        EXPECT_TRUE(checked.error().message.contains("'z' can have at most 100000"));
    }
}

TEST(ImportPlan, PagesCoverEachChangeOnce) {
    auto first = acl_and_quota_changes();
    first.new_topics["a"].partitions = 1;
    first.topics["b"].partitions = 2;
    first.new_topics["c"].partitions = 3;
    auto last = first;
    EXPECT_EQ(keep_import_page(first, "", 2).value_or(""), "b");
    EXPECT_TRUE(first.quotas.empty() && first.new_acls.empty() && first.old_acls.empty());
    EXPECT_FALSE(keep_import_page(last, "b", 2).has_value());
    Json::Value all;
    all["changes"] = import_json(first, {});
    Json::Value page;
    page["changes"] = import_json(last, {});
    add_page(all, page, {"changes.create_topics"});
    EXPECT_EQ(first.topics.size(), 1U);
    EXPECT_TRUE(last.topics.empty());
    ASSERT_EQ(all["changes"]["create_topics"].size(), 2U);
    EXPECT_EQ(all["changes"]["create_topics"][1]["name"].asString(), "c");
    EXPECT_EQ(all["changes"]["create_acls"].size(), last.new_acls.size());
}

TEST(ImportPlan, DoesNotTakeANullHostForEveryHost) {
    const auto with = [](const std::string& host) {
        return coordinator::parse_inventory(
            R"({"topics": {}, "acls": [{"name": "a", "principal": "ann", "resource": "TOPIC", )"
            R"("pattern": "LITERAL", "operation": "READ", "permission": "ALLOW")" +
            host + "}]}");
    };
    EXPECT_TRUE(with(""));
    EXPECT_FALSE(with(R"(, "host": null)"));
}

TEST(ImportPlan, JsonHasEachChangeAndNoSecret) {
    auto changes = acl_and_quota_changes();
    changes.brokers = {
        {.name = "ssl.key.password", .operation = kafka::ConfigOperation::set, .value = "hunter2"}};
    const auto json = import_json(changes, {});
    EXPECT_EQ(json["create_acls"][0]["principal"].asString(), "User:ann");
    EXPECT_EQ(json["remove_acls"][0]["permission"].asString(), "DENY");
    EXPECT_EQ(json["quotas"][0]["user"].asString(), "<default>");
    EXPECT_EQ(json["quotas"][0]["quotas"]["producer_byte_rate"].asInt(), 1024);
    EXPECT_TRUE(json["quotas"][0]["quotas"].isMember("request_percentage"));
    EXPECT_TRUE(json["quotas"][0]["quotas"]["request_percentage"].isNull());
    EXPECT_TRUE(json["create_topics"].isArray());
    EXPECT_TRUE(json["brokers"].isMember("ssl.key.password"));
    EXPECT_FALSE(json.toStyledString().contains("hunter2"));
}

}  // namespace
}  // namespace ballast::cli
