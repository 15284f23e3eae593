#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/cli/jvm/bean_page.hpp"
#include "coordinator/cli/jvm/bean_words.hpp"
#include "coordinator/cli/jvm/metric_samples.hpp"
#include "coordinator/cli/jvm/rule_check_page.hpp"
#include "tests/unit/cli/page_fixture.hpp"

namespace ballast::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Pair;

class JvmPages : public test::PageFixture {};

TEST(BeanWords, AreANodeAPatternAndAttributes) {
    const std::pair<std::vector<std::string>, BeanOrder> cases[] = {
        {{}, {}},
        {{"kafka-0"}, {.node = "kafka-0", .pattern = {}, .attributes = {}}},
        {{"kafka.server:*"}, {.node = {}, .pattern = "kafka.server:*", .attributes = {}}},
        {{"zookeeper-1", "a:b=c", "x", "y"},
         {.node = "zookeeper-1", .pattern = "a:b=c", .attributes = {"x", "y"}}},
        {{"a:b=c", "kafka-0"}, {.node = {}, .pattern = "a:b=c", .attributes = {"kafka-0"}}},
    };
    for (const auto& [words, order] : cases) {
        EXPECT_EQ(read_bean_words(words), order) << testing::PrintToString(words);
    }
}

TEST_F(JvmPages, ListBeansByName) {
    EXPECT_EQ(bean_page(json(R"([{"node":"kafka-0","name":"a:b=c","class":"C","attributes":[]},
                                 {"node":"kafka-1","name":"a:b=c","class":"C","attributes":[]}])"),
                        terminal_),
              "NODE     MBEAN\n"
              "kafka-0  a:b=c\n"
              "kafka-1  a:b=c\n");
}

TEST_F(JvmPages, ListTheNodesWithManyBeansAndDescribeTheOthers) {
    EXPECT_EQ(bean_page(json(R"([{"node":"kafka-0","name":"a:n=1","class":"C","attributes":[]},
                                 {"node":"kafka-1","name":"a:n=1","class":"C","attributes":[
        {"name":"Value","type":"int","description":"","value":7}]}])"),
                        terminal_),
              "NODE     MBEAN\n"
              "kafka-0  a:n=1\n"
              "\n"
              "kafka-1  a:n=1  C\n"
              "ATTRIBUTE  TYPE  VALUE\n"
              "Value      int   7\n");
}

TEST_F(JvmPages, TellAllAboutOneBean) {
    const auto page =
        bean_page(json(R"([{"node":"kafka-0","name":"a:b=c","class":"x.C","attributes":[
        {"name":"Count","type":"long","description":"Attribute exposed for management","value":3},
        {"name":"Heap","type":"javax.management.openmbean.CompositeData","description":"Its use",
         "value":{"max":-1,"used":0.5}},
        {"name":"Names","type":"[Ljava.lang.String;","description":"Names","value":["a","b"]},
        {"name":"Props","type":"TabularData","description":"",
         "value":[{"key":"os","value":"Linux"},{"key":"eden","value":{"used":1}}]},
        {"name":"Rows","type":"T","description":"","value":[{"id":1},{"id":2}]},
        {"name":"None","type":"T","description":"","value":null},
        {"name":"Empty","type":"T","description":"","value":{}},
        {"name":"Broken","type":"int","description":"","error":"out of order"}]}])"),
                  terminal_);
    EXPECT_EQ(page,
              "kafka-0  a:b=c  x.C\n"
              "ATTRIBUTE        TYPE           VALUE\n"
              "Count            long           3\n"
              "Heap.max         CompositeData  -1\n"
              "Heap.used                       0.5\n"
              "Names            String[]       [a, b]\n"
              "Props.os         TabularData    Linux\n"
              "Props.eden.used                 1\n"
              "Rows[0].id       T              1\n"
              "Rows[1].id                      2\n"
              "None             T              null\n"
              "Empty            T              {}\n"
              "Broken           int            cannot be read: out of order\n"
              "\n"
              "  Heap: Its use\n");
}

TEST_F(JvmPages, ShowValuesOfManyBeans) {
    const auto page = value_page(json(R"([{"node":"kafka-0","name":"a:n=1","attributes":[
        {"name":"Value","type":"","description":"","value":7}]},
        {"node":"kafka-0","name":"a:n=2","attributes":[
        {"name":"Value","type":"","description":"","value":"x"}]}])"),
                                 terminal_);
    EXPECT_EQ(page,
              "NODE     MBEAN  ATTRIBUTE  VALUE\n"
              "kafka-0  a:n=1  Value      7\n"
              "kafka-0  a:n=2  Value      x\n");
}

constexpr std::string_view kMetrics =
    "# HELP b_total Second \\\\ one\n# TYPE b_total counter\n"
    "b_total{path=\"a\\\"b\\\\c\\nd\",topic=\"t\"} 2.0\nb_total 3.0\n"
    "# TYPE a histogram\na_bucket{le=\"+Inf\"} 4 1700000000\na_sum NaN\n"
    "lonely 1.0\n";

MetricFamilies families(const std::string& grep) {
    MetricFamilies out;
    const auto pattern = LinePattern::make(grep);
    for (const auto* node : {"kafka-0", "zookeeper-1"}) {
        const auto added = add_samples(out, node, kMetrics, pattern.value());
        EXPECT_TRUE(added) << added.error().message;
    }
    return out;
}

TEST_F(JvmPages, PrintSamplesSortedWithWhatTheyMean) {
    EXPECT_EQ(render_samples(families(""), true, OutputFormat::text, terminal_),
              "# TYPE a histogram\n"
              "kafka-0      a_bucket{le=\"+Inf\"} 4 1700000000\n"
              "kafka-0      a_sum NaN\n"
              "zookeeper-1  a_bucket{le=\"+Inf\"} 4 1700000000\n"
              "zookeeper-1  a_sum NaN\n"
              "# HELP b_total Second \\\\ one\n"
              "# TYPE b_total counter\n"
              "kafka-0      b_total{path=\"a\\\"b\\\\c\\nd\",topic=\"t\"} 2.0\n"
              "kafka-0      b_total 3.0\n"
              "zookeeper-1  b_total{path=\"a\\\"b\\\\c\\nd\",topic=\"t\"} 2.0\n"
              "zookeeper-1  b_total 3.0\n"
              "kafka-0      lonely 1.0\n"
              "zookeeper-1  lonely 1.0\n");
    EXPECT_EQ(render_samples(families("topic=\"t\"} 2"), false, OutputFormat::text, terminal_),
              "# HELP b_total Second \\\\ one\n"
              "# TYPE b_total counter\n"
              "b_total{path=\"a\\\"b\\\\c\\nd\",topic=\"t\"} 2.0\n"
              "b_total{path=\"a\\\"b\\\\c\\nd\",topic=\"t\"} 2.0\n");
}

TEST_F(JvmPages, GiveSamplesToProgramsInParts) {
    const auto samples =
        json(render_samples(families("a_|t\"}"), true, OutputFormat::json, terminal_))["samples"];
    ASSERT_EQ(samples.size(), 6U);
    EXPECT_EQ(samples[0]["labels"]["le"], "+Inf");
    EXPECT_EQ(samples[0]["value"], 4);
    EXPECT_EQ(samples[1]["value"], "NaN");
    EXPECT_EQ(samples[4]["name"], "b_total");
    EXPECT_EQ(samples[4]["type"], "counter");
    EXPECT_EQ(samples[4]["node"], "kafka-0");
    EXPECT_EQ(samples[4]["labels"]["path"], "a\"b\\c\nd");
}

TEST(MetricSamples, ThatAreNoneAreRefused) {
    for (const auto* line : {"name", "{a=\"b\"} 1", "n{a=\"b\" 1", "n{a=b} 1", "n{a=\"b} 1",
                             "n{=\"b\"} 1", "n{a=\"b\\", "n ", "n{a=\"b\"}"}) {
        EXPECT_FALSE(take_apart(line)) << line;
    }
    const auto parts = take_apart("n{a=\"1,2}\",} 0x1p3");
    ASSERT_TRUE(parts) << parts.error().message;
    EXPECT_THAT(parts->labels, ElementsAre(Pair("a", "1,2}")));
}

TEST_F(JvmPages, TellWhatEachRuleDoes) {
    const auto answer = json(R"({"valid":true,"problems":[],"warnings":[],"beans":12,"checked":10,
        "values":30,"unmatched":5,"samples":7,"read_seconds":0.25,"metrics_in_all":3,
        "metrics":[{"name":"a","type":"gauge","help":"","samples":7,"example":"a{x=\"1\"} 1.0"}],
        "rules":[{"line":3,"pattern":"a.*","tried":9,"matched":7,"samples":7,"seconds":0.0012,
                  "failure":""},
                 {"line":9,"pattern":"","tried":0,"matched":0,"samples":0,"seconds":0,
                  "failure":""}],
        "findings":["line 3: rules[0]: it is slow"]})");
    EXPECT_EQ(
        rule_check_page(answer, "r.yml", "kafka-0", terminal_),
        "SAMPLES  TYPE   FIRST SAMPLE\n      7  gauge  a{x=\"1\"} 1.0\nand 2 more metrics\n\nLINE  "
        "MATCHED  SAMPLES    TIME  PATTERN\n   3        7        7  1.2 ms  a.*\n   9    never     "
        "   0  0.0 ms  (everything)\n\nr.yml on kafka-0: 7 samples of 3 metrics, from 30 values of "
        "10 MBeans\n5 values match no rule; 1 of 2 rules never match\nreading the MBeans took "
        "250.0 ms and matching the patterns took 1.2 ms (later scrapes are faster)\nthe check "
        "reached its time limit, so 2 MBeans were not checked\nline 3: rules[0]: it is slow\n");
    const auto problems = file_problems(
        json(R"([{"line":3,"column":5,"key":"rules[0].type","message":"no type","hint":"GAUGE"}])"),
        "r.yml");
    ASSERT_EQ(problems.size(), 1U);
    EXPECT_THAT(document::to_string(problems[0]), HasSubstr("r.yml:3:5: rules[0].type: no type"));
}

}  // namespace
}  // namespace ballast::cli
