#include "coordinator/cli/topics/import_plan.hpp"

#include <gtest/gtest.h>

#include "coordinator/admin/access/acl_words.hpp"
#include "coordinator/admin/access/quota_words.hpp"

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
    EXPECT_EQ(describe_import(acl_and_quota_changes(), {}),
              "quota for user <default>, client report: set producer_byte_rate=1024, remove "
              "request_percentage\n"
              "create ACL: allow User:ann: read on topic orders from any host\n"
              "remove ACL: deny User:bob: alter on cluster from 10.0.0.7\n");
    EXPECT_EQ(describe_import({}, {}), "the cluster already matches the file\n");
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
