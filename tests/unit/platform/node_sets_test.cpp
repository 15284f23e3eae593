#include "coordinator/platform/kubernetes/node_sets.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

namespace ballast::coordinator {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

Json::Value stateful_set(const char* wish) {
    Json::Value object;
    object["metadata"]["name"] = "demo-kafka";
    if (wish != nullptr) {
        object["metadata"]["annotations"]["ballast.dev/replicas"] = wish;
    }
    return object;
}

TEST(NodeSet, HasOnePodWhereTheChartLeavesTheNumberOut) {
    auto object = stateful_set("3");
    const auto fresh = read_node_set(Role::kafka, object);
    ASSERT_TRUE(fresh) << fresh.error().message;
    EXPECT_EQ(fresh->wanted, 3);
    EXPECT_EQ(fresh->pods, 1);
    object["spec"]["replicas"] = 0;
    EXPECT_EQ(read_node_set(Role::kafka, object)->pods, 0);
}

TEST(NodeSet, NeedsAWish) {
    for (const char* wish : {static_cast<const char*>(nullptr), "", "three", "-1", "3.0"}) {
        const auto set = read_node_set(Role::kafka, stateful_set(wish));
        ASSERT_FALSE(set);
        EXPECT_EQ(set.error().kind, ErrorKind::invalid);
        EXPECT_THAT(set.error().message, HasSubstr("demo-kafka: the annotation ballast.dev/rep"));
    }
}

TEST(NodeSet, GetsItsPodsAndKeepsThem) {
    struct Row {
        const char* what;
        int wanted, pods, members;
        std::optional<int> set;
        const char* undone;
    };
    const Row rows[] = {
        {"a first start", 3, 1, 0, 3, ""},
        {"a cluster of one", 1, 1, 0, {}, ""},
        {"another wish before anything was born", 5, 3, 0, 5, ""},
        {"all is well", 3, 3, 3, {}, ""},
        {"installed anew", 3, 1, 3, 3, ""},
        {"scaled down by hand", 3, 2, 3, 3, "the StatefulSet of kafka was scaled to 2 pods"},
        {"scaled to nothing", 3, 0, 3, 3, "to 0 pods outside Ballast and has been reset to 3"},
        {"scaled up by hand", 3, 4, 3, 3, "to 4 pods"},
        {"a larger wish", 5, 3, 3, {}, ""},
        {"a smaller wish", 2, 3, 3, {}, ""},
        {"a smaller wish and by hand", 2, 2, 3, 3, "has been reset to 3"},
    };
    for (const auto& row : rows) {
        const auto change = plan_node_set({Role::kafka, row.wanted, row.pods}, row.members);
        EXPECT_EQ(change.pods, row.set) << row.what;
        EXPECT_THAT(change.undone, HasSubstr(row.undone)) << row.what;
        EXPECT_EQ(change.undone.empty(), *row.undone == '\0') << row.what;
    }
}

}  // namespace
}  // namespace ballast::coordinator
