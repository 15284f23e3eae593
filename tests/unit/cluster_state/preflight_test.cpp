#include "coordinator/platform/local/preflight.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr std::int64_t kGibibyte = 1LL << 30;

MachineFacts good_machine() {
    return {.available_memory = 8 * kGibibyte,
            .open_files_limit = 1U << 20U,
            .disks = {{"/data", 1, 100 * kGibibyte, 6}}};
}

constexpr Demand kDemand{.memory = 4 * kGibibyte, .nodes = 6};

auto fatal(const std::string& text) {
    return AllOf(Field(&Finding::fatal, true), Field(&Finding::message, HasSubstr(text)));
}
auto warning(const std::string& text) {
    return AllOf(Field(&Finding::fatal, false), Field(&Finding::message, HasSubstr(text)));
}

TEST(Preflight, FindsNothingOnAGoodMachine) {
    EXPECT_THAT(judge_machine(good_machine(), kDemand), IsEmpty());
}

TEST(Preflight, RefusesTooLittleMemoryAndSaysWhatToDo) {
    auto facts = good_machine();
    facts.available_memory = 3 * kGibibyte;
    EXPECT_THAT(judge_machine(facts, kDemand),
                ElementsAre(AllOf(fatal("4096 MiB"), fatal("3072 MiB"), fatal("--brokers"))));
}

TEST(Preflight, OnlyWarnsOfMemoryThatCannotBeMeasured) {
    auto facts = good_machine();
    facts.available_memory = 0;
    facts.memory_known = false;
    EXPECT_THAT(judge_machine(facts, kDemand), ElementsAre(warning("memory")));
}

TEST(Preflight, AddsUpTheNodesOfOneFileSystem) {
    auto facts = good_machine();
    facts.disks = {
        {"/a", 1, 5 * kGibibyte, 3}, {"/b", 1, 5 * kGibibyte, 3}, {"/c", 2, 3 * kGibibyte, 3}};
    EXPECT_THAT(judge_machine(facts, kDemand), ElementsAre(AllOf(fatal("/a, /b"), fatal("--dir"))));
}

TEST(Preflight, JudgesTheLimitOfOpenFilesInTwoSteps) {
    auto facts = good_machine();
    facts.open_files_limit = 20000;
    EXPECT_THAT(judge_machine(facts, kDemand), ElementsAre(warning("20000")));
    facts.open_files_limit = 1024;
    EXPECT_THAT(judge_machine(facts, kDemand), ElementsAre(fatal("limits.conf")));
}

TEST(Preflight, NamesWhoHasAPort) {
    auto facts = good_machine();
    facts.busy_ports = {
        {"kafka-0", "127.10.2.1", 9092, "clients", "Address already in use", "java (process 12)"},
        {"kafka-1", "127.10.2.2", 9092, "clients", "Address already in use", ""}};
    EXPECT_THAT(judge_machine(facts, kDemand),
                ElementsAre(AllOf(fatal("127.10.2.1:9092"), fatal("java (process 12)")),
                            AllOf(fatal("kafka-1"), fatal("ss -ltnp"))));
}

// What is estimated must not keep a cluster down that ran a minute ago.
TEST(Preflight, OnlyWarnsAClusterThatRanBefore) {
    auto facts = good_machine();
    facts.available_memory = kGibibyte;
    facts.disks[0].free_bytes = kGibibyte;
    const Demand again{.memory = 4 * kGibibyte, .nodes = 6, .ran_before = true};
    EXPECT_THAT(judge_machine(facts, again), ElementsAre(warning("disk"), warning("memory")));
    facts.busy_ports = {{"kafka-0", "127.10.2.1", 9092, "clients", "used", ""}};
    EXPECT_THAT(judge_machine(facts, again),
                ElementsAre(warning("disk"), warning("memory"), fatal("9092")));
}

TEST(Preflight, RefusesNewFoldersWithTheDataOfAnotherKafka) {
    const LogDirectory empty{.path = "/disk", .others = {"/disk/lost+found"}};
    const LogDirectory used{.path = "/disk", .cluster_id = "another"};
    const LogDirectory partitions{.path = "/disk", .partitions = {"/disk/orders-0"}};
    EXPECT_THAT(judge_new_directories({empty}, ""), IsEmpty());
    EXPECT_THAT(
        judge_new_directories({used, partitions}, ""),
        ElementsAre(fatal("/disk contains the data of another Kafka cluster"), fatal("orders-0")));
    EXPECT_THAT(judge_new_directories({{.path = "/disk", .cluster_id = ""}}, ""),
                ElementsAre(fatal("another Kafka")));
    EXPECT_THAT(judge_new_directories({used}, "another"), IsEmpty()) << "moved to a larger disk";
    EXPECT_THAT(judge_new_directories({{.path = "/disk", .foreign = {"/disk/lost+found"}}}, ""),
                ElementsAre(fatal("contains lost+found, which prevents Kafka from starting")));
    EXPECT_THAT(judge_new_directories({used, partitions}, "own").size(), 2U);
    EXPECT_THAT(judge_new_directories({{.path = "/100%pure"}}, "own"),
                ElementsAre(fatal("process ID")));
}

TEST(Preflight, WarnsOfABrokerWithMoreSegmentsThanMemoryMaps) {
    EXPECT_THAT(judge_memory_maps({{"kafka-0", 20'000}, {"kafka-1", 26'000}}, 65'530),
                ElementsAre(warning("kafka-1 has 26000 log segments")));
    EXPECT_THAT(judge_memory_maps({{"kafka-1", 26'000}}, 262'144), IsEmpty());
    EXPECT_THAT(judge_memory_maps({{"kafka-1", 26'000}}, 0), IsEmpty()) << "not known";
}

TEST(Preflight, GoesOnUnderAPathThatANewClusterMayNotHave) {
    EXPECT_THAT(judge_present_folder("/x/demo"), IsEmpty());
    EXPECT_THAT(judge_present_folder("/x/a,b/demo"),
                ElementsAre(warning("also stores data in /x/a),")));
    EXPECT_THAT(judge_present_folder("/x\"y/demo"),
                ElementsAre(warning("continues to use this path,")));
}

TEST(Preflight, RefusesKafkaWhereNoClassPathCanNameIt) {
    EXPECT_THAT(judge_kafka_home("/opt/kafka"), IsEmpty());
    EXPECT_THAT(judge_kafka_home("/opt/a:b"), ElementsAre(fatal("--kafka-home")));
}

TEST(Preflight, SaysAllAtOnce) {
    EXPECT_EQ(
        judge_machine({.disks = {{"/", 1, 0, 1}},
                       .busy_ports = {{"kafka-0", "127.10.2.1", 9092, "clients", "used", ""}}},
                      kDemand)
            .size(),
        4U);
}

TEST(Preflight, JudgesTheVersionOfJava) {
    EXPECT_THAT(judge_java({"/java", 17, "JAVA_HOME"}, "3.9.2"), IsEmpty());
    EXPECT_THAT(judge_java({"/java", 11, "JAVA_HOME"}, "3.9.2"), IsEmpty());
    EXPECT_THAT(judge_java({"/java", 8, "JAVA_HOME"}, "3.9.2"),
                ElementsAre(AllOf(fatal("JAVA_HOME"), fatal("openjdk-17"))));
    EXPECT_THAT(judge_java({"/java", 25, "PATH"}, "3.9.2"), ElementsAre(warning("25")));
    EXPECT_THAT(judge_java({"/java", 21, "PATH"}, "4.0.2"), IsEmpty());
    EXPECT_THAT(judge_java({"/java", 25, "PATH"}, "4.4.0"), IsEmpty());
    EXPECT_THAT(judge_java({"/java", 26, "PATH"}, "4.4.0"), ElementsAre(warning("17 to 25")));
    EXPECT_THAT(judge_java({"/java", 11, "PATH"}, "4.4.0"), ElementsAre(fatal("17 or newer")));
    EXPECT_THAT(judge_java({"/java", 0, "PATH"}, "3.9.2"), ElementsAre(fatal("java -version")));
}

TEST(Preflight, RefusesAbsoluteFoldersThatBrokersWouldShare) {
    document::Document document;
    document.kafka.storage_dirs = {"data", "/mnt/disk"};
    EXPECT_THAT(judge_storage(document), ElementsAre(fatal("/mnt/disk")));
    document.kafka.replicas = 1;
    EXPECT_THAT(judge_storage(document), IsEmpty());
}

TEST(Preflight, TakesTheMemoryOfANodeFromTheDocument) {
    document::Document document;
    EXPECT_EQ(memory_of_node(document, Role::kafka), 768LL << 20);
    EXPECT_EQ(memory_of_node(document, Role::zookeeper), 384LL << 20);
    document.kafka.jvm.heap = kGibibyte;
    EXPECT_EQ(memory_of_node(document, Role::kafka), kGibibyte * 3 / 2);
    document.kafka.memory = 4 * kGibibyte;
    EXPECT_EQ(memory_of_node(document, Role::kafka), 4 * kGibibyte);
}

}  // namespace
}  // namespace ballast
