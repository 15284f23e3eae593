#include "agent/acls/acl_tally.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "agent/logs/log_parser.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {
namespace {

using agent_api::AclUse;
using ::testing::HasSubstr;

class RecordedAuthorizer : public testing::TestWithParam<const char*> {};

// record.py has the requests. The super user and eve's write to guarded need no further ACL.
TEST_P(RecordedAuthorizer, ShowsTheRequestsThatNoAclCovers) {
    const auto text = read_file(fmt::format("{}/{}.log", BALLAST_RECORDED, GetParam())).value();
    LogParser parser("stdout");
    AclTally tally;
    for (const auto& entries : {parser.feed(text, {}), parser.finish({})}) {
        for (const auto& entry : entries) {
            EXPECT_EQ(entry.logger, kAuthorizerLogger);
            tally.add(entry.message);
        }
    }
    auto found = tally.uses_after(0);
    EXPECT_EQ(found.gap, "");
    EXPECT_THAT(found.uses,
                testing::UnorderedElementsAre(
                    AclUse{"User:bob", "WRITE", "TOPIC", "orders"},
                    AclUse{"User:bob", "WRITE", "TOPIC", "guarded", true},
                    AclUse{"User:bob", "DESCRIBE", "GROUP", "größe for request = x"},
                    AclUse{"User:bob", "CREATE", "CLUSTER", "kafka-cluster"},
                    AclUse{"User:eve", "IDEMPOTENT_WRITE", "CLUSTER", "kafka-cluster"}));
}

INSTANTIATE_TEST_SUITE_P(OldestAndNewest, RecordedAuthorizer,
                         testing::Values("3.7.2-zookeeper", "3.9.2-zookeeper", "3.9.2-kraft",
                                         "4.4.0-kraft"));

std::string write_to(std::string_view topic, std::string_view rule = "DefaultAllow") {
    return fmt::format(
        "Principal = User:a is Allowed operation = WRITE from host = 10.0.0.7 on resource = "
        "Topic:LITERAL:{} for request = Produce with resourceRefCount = 1 based on rule {}",
        topic, rule);
}

TEST(AclTallies, HaveAGapAfterAMessageThatTheyDoNotUnderstand) {
    const auto whole = write_to("orders");
    std::vector<std::string> messages{write_to("orders", "OfALaterKafka"), write_to("\xff"),
                                      "a was allowed to write to orders"};
    // Without its rule, the message is one of the other authorizer.
    for (std::size_t size = 0; size < whole.size(); ++size) {
        if (!whole.substr(0, size).ends_with("Count = 1")) {
            messages.push_back(whole.substr(0, size));
        }
    }
    for (const auto& message : messages) {
        AclTally tally;
        EXPECT_FALSE(tally.add(message)) << message;
        EXPECT_TRUE(tally.add(whole));
        EXPECT_THAT(tally.uses_after(0).gap, HasSubstr("does not understand")) << message;
    }
}

TEST(AclTallies, CountARequestOnceAndHaveAGapWhenTheyAreFull) {
    AclTally tally;
    for (int i = 0; i < 20'000; ++i) {
        tally.add(write_to(i == 777 ? "rare" : "busy"));
    }
    EXPECT_EQ(tally.uses_after(0).total, 2U);
    EXPECT_THAT(tally.uses_after(1).uses,
                testing::ElementsAre(AclUse{"User:a", "WRITE", "TOPIC", "rare"}));
    EXPECT_EQ(tally.uses_after(9).gap, "");
    for (int i = 0; i < 200; ++i) {
        tally.add(write_to(std::string(30'000, 'g') + std::to_string(i)));
    }
    EXPECT_LT(tally.uses_after(0).total * 30'000, AclTally::kMostBytes + 90'000);
    EXPECT_THAT(tally.uses_after(0).gap, HasSubstr("more distinct requests"));
}

}  // namespace
}  // namespace ballast::agent
