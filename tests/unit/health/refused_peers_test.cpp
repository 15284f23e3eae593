#include "agent/health/refused_peers.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::agent {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

Readiness probed(const char* code) {
    return {.code = code, .reason = "broker 0 answers"};
}

std::string refusal(const std::string& message, const std::string& stack = {}) {
    LogEntry entry;
    entry.message = message;
    entry.stack = stack;
    return refusal_among_brokers(entry);
}

// Lines of Kafka 3.9.2, shortened.
TEST(RefusedPeers, AreToldByTheirLogs) {
    EXPECT_NE(refusal("[Controller id=1] Received error CLUSTER_AUTHORIZATION_FAILED in "
                      "UpdateMetadata response UpdateMetadataResponseData(errorCode=31) from "
                      "broker 0"),
              "");
    EXPECT_NE(refusal("[KafkaApi-0] Unexpected error handling request RequestHeader(apiKey="
                      "UPDATE_METADATA, apiVersion=8, clientId=1)",
                      "org.apache.kafka.common.errors.ClusterAuthorizationException: Request "
                      "Request(processor=3) is not authorized."),
              "");
    EXPECT_EQ(refusal("[Controller id=1, targetBrokerId=0] Connection to node 0 "
                      "(/127.12.2.1:9091) could not be established. Node may not be available."),
              "");
}

TEST(RefusedPeers, AreTheCauseOnlyWhereABrokerIsNoMember) {
    const auto found = with_refusal(probed("NOT_REGISTERED"), "CLUSTER_AUTHORIZATION_FAILED");
    EXPECT_EQ(found.code, "BROKERS_REFUSED");
    EXPECT_THAT(found.reason, AllOf(HasSubstr("broker 0 answers, because"),
                                    HasSubstr("CLUSTER_AUTHORIZATION_FAILED")));
    EXPECT_EQ(with_refusal(probed("NOT_REGISTERED"), ""), probed("NOT_REGISTERED"));
    EXPECT_EQ(with_refusal(probed("NO_ANSWER"), "x"), probed("NO_ANSWER"));
}

}  // namespace
}  // namespace ballast::agent
