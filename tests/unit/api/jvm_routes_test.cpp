#include "agent/api/jvm_routes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

#include "agent/api/jmx_json.hpp"
#include "agent/api/rule_check_json.hpp"
#include "common/base/json.hpp"

namespace ballast::agent {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

Result<jmx::BeanQuestion> question(std::map<std::string, std::string> query) {
    http::Request request;
    request.query = std::move(query);
    request.lists["attribute"] = {"Value", "Count"};
    return parse_jmx_query(request);
}

TEST(JmxQuery, TakesAPatternAndAPage) {
    const auto asked = question({{"pattern", "kafka.server:*"},
                                 {"after", "a:b=c"},
                                 {"limit", "7"},
                                 {"attribute", "Value"}});
    ASSERT_TRUE(asked) << asked.error().message;
    EXPECT_EQ(asked->pattern, "kafka.server:*");
    EXPECT_EQ(asked->after, "a:b=c");
    EXPECT_EQ(asked->most, 7U);
    EXPECT_THAT(asked->attributes, ElementsAre("Value", "Count"));
    EXPECT_EQ(question({})->pattern, "") << "all";
}

TEST(JmxQuery, SaysWhatIsWrong) {
    const std::pair<std::map<std::string, std::string>, const char*> cases[] = {
        {{{"pattern", "kafka.server"}}, "write domain:key=value"},
        {{{"pattern", "a:b=c,b=d"}}, "appears twice"},
        {{{"limit", "0"}}, "limit: must be a number from 1 to 10000"},
        {{{"limit", "many"}}, "limit"},
        {{{"patern", "x:*"}},
         "patern: unknown parameter; valid parameters are pattern, attribute, after and limit"},
    };
    for (const auto& [query, message] : cases) {
        const auto asked = question(query);
        ASSERT_FALSE(asked) << message;
        EXPECT_EQ(asked.error().kind, ErrorKind::invalid);
        EXPECT_THAT(asked.error().message, HasSubstr(message));
    }
}

TEST(JmxJson, HasEveryFormOfAValue) {
    const jmx::Value value{jmx::Array{{
        {},
        {true},
        {std::int64_t{1} << 62},
        {0.1F},
        {0.5},
        {std::numeric_limits<double>::quiet_NaN()},
        {-std::numeric_limits<double>::infinity()},
        {std::string("t")},
        {jmx::CompositeData{{{"used", {std::int64_t{1}}}}}},
        {jmx::TabularData{{"id"}, {{{{"id", {std::int64_t{2}}}}}}}},
        {jmx::Other{"x.Thing", ""}},
        {jmx::Other{"javax.management.ObjectName", "a:b=c"}},
    }}};
    EXPECT_EQ(
        to_json(to_json_value(value)),
        R"([null,true,4611686018427387904,0.10000000000000001,0.5,"NaN","-Infinity","t",{"used":1},)"
        R"([{"id":2}],"x.Thing","a:b=c"])");
}

TEST(JmxJson, HidesSecretsOfTheJvmsCommandLine) {
    const auto text = [](const char* value) { return jmx::Value{std::string(value)}; };
    jmx::ShownBean runtime{
        .name = jmx::parse_object_name("java.lang:type=Runtime").value(),
        .class_name = {},
        .description = {},
        .attributes = {{"InputArguments",
                        {},
                        {},
                        jmx::Value{jmx::Array{{text("-Xmx1g"), text("-Dx.password=a b")}}}},
                       {"SystemProperties",
                        {},
                        {},
                        jmx::Value{jmx::TabularData{
                            {"key"},
                            {{{{"key", text("x.password")}, {"value", text("a")}}},
                             {{{"key", text("os.name")}, {"value", text("Linux")}}}}}}},
                       {"Gone", {}, {}, fail(ErrorKind::refused, "the attribute is write-only")}}};
    const auto json = to_json_value(jmx::BeanPage{.matching = 1, .beans = {runtime}, .next = {}});
    const auto& attributes = json["beans"][0]["attributes"];
    EXPECT_EQ(to_json(attributes[0]["value"]), R"(["-Xmx1g","-Dx.password=***"])");
    EXPECT_EQ(to_json(attributes[1]["value"]),
              R"([{"key":"x.password","value":"***"},{"key":"os.name","value":"Linux"}])");
    EXPECT_EQ(attributes[2]["error"], "the attribute is write-only");
    EXPECT_TRUE(json["next"].isNull());
}

TEST(RuleCheckJson, TellsEachMetricByItsFirstSample) {
    metrics::RuleTrial trial{.check = {}, .beans = 3, .checked = 2, .problems = {"slow"}};
    const auto labels = std::make_shared<const metrics::Labels>(metrics::Labels{{"topic", "a"}});
    trial.check.collected.families = {{.name = "reads",
                                       .type = metrics::Type::counter,
                                       .help = "Reads",
                                       .unit = {},
                                       .samples = {{.labels = labels, .value = 5}, {.value = 6}}}};
    trial.check.rules = {{.line = 4, .pattern = "a.*", .use = {.tried = 9, .matched = 2}}};
    const auto json = checked_rules({}, trial);
    EXPECT_EQ(to_json(json["metrics"]),
              R"([{"example":"reads_total{topic=\"a\"} 5.0","help":"Reads","name":"reads",)"
              R"("samples":2,"type":"counter"}])");
    EXPECT_EQ(json["rules"][0]["line"], 4);
    EXPECT_EQ(json["rules"][0]["matched"].asInt(), 2);
    EXPECT_EQ(to_json(json["findings"]), R"(["slow"])");
    const document::Problem problem{.file = "",
                                    .line = 2,
                                    .column = 3,
                                    .key = "rules[0].type",
                                    .message = "no type",
                                    .hint = "GAUGE"};
    const auto wrong = wrong_rules({&problem, 1});
    EXPECT_EQ(wrong["valid"], false);
    EXPECT_EQ(wrong["problems"][0]["key"], "rules[0].type");
}

}  // namespace
}  // namespace ballast::agent
