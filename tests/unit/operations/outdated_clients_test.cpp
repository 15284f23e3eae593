// From a broker's MBeans to the clients that Kafka 4 would cut off.
#include "coordinator/plan/changes/outdated_clients.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>

#include "coordinator/agents/client_software.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class OneBeanAgent final : public agent_api::Agent {
  public:
    std::string bean;

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds /*limit*/) override {
        // An agent sends only the attributes that are named, unless just one bean matches.
        for (const std::string attribute : {"Count", "OneMinuteRate", "MeanRate"}) {
            EXPECT_THAT(request.target, HasSubstr("attribute=" + attribute));
        }
        co_return R"({"beans":[)" + bean + "]}";
    }
};

// The values are JSON.
std::vector<DeprecatedRequest> requests_with_meter(const char* count, const char* one_minute,
                                                   const char* mean) {
    OneBeanAgent agent;
    agent.bean = fmt::format(
        R"({{"name":"kafka.network:clientSoftwareName=sarama,clientSoftwareVersion=1.1,name=DeprecatedRequestsPerSec,request=Fetch,type=RequestMetrics,version=3","attributes":[
            {{"name":"Count","value":{}}},{{"name":"OneMinuteRate","value":{}}},{{"name":"MeanRate","value":{}}}]}})",
        count, one_minute, mean);
    boost::asio::io_context loop;
    auto read =
        boost::asio::co_spawn(loop, read_deprecated_requests(agent, {}), boost::asio::use_future);
    loop.run();
    return read.get().value();
}

TEST(OutdatedClients, CountOnlyWhileTheirRequestsAreRecent) {
    const auto four = document::new_document("4.4.0");
    EXPECT_THAT(clients_cut_off_by(four, {}, requests_with_meter("90000", "1000", "900")),
                ElementsAre(AllOf(HasSubstr("sarama 1.1"), HasSubstr("Fetch v3"),
                                  HasSubstr("21 minutes"))));
    EXPECT_EQ(requests_with_meter("1", "0.0", "0.5").size(), 1U) << "the meter is new";
    for (const auto* const decayed : {"9e-7", "2.964393875e-314", "0.0"}) {
        EXPECT_THAT(requests_with_meter("90000", decayed, "25"), IsEmpty()) << decayed;
    }
}

TEST(OutdatedClients, MaySendWhatOlderBrokersWronglyCountAsDeprecated) {
    const auto is_cut_off = [](const char* kafka, const char* request, int version) {
        const std::vector<DeprecatedRequest> sent{{.request = request, .request_version = version}};
        return !clients_cut_off_by(document::new_document(kafka), {}, sent).empty();
    };
    EXPECT_TRUE(is_cut_off("4.4.0", "Produce", 2));
    EXPECT_FALSE(is_cut_off("4.4.0", "Produce", 3));
    EXPECT_FALSE(is_cut_off("4.4.0", "Metadata", 0));
    EXPECT_FALSE(is_cut_off("4.0.1", "JoinGroup", 1));
    EXPECT_TRUE(is_cut_off("4.0.0", "JoinGroup", 1));
}

TEST(OutdatedClients, IncludeOldLibrdkafkaOnlyOnAListenerWithScram) {
    auto four = document::new_document("4.4.0");
    four.kafka.listeners = {{.name = "apps", .port = 9094, .authentication = "scram-sha-512"},
                            {.name = "old", .port = 9095, .authentication = "plain"}};
    struct Row {
        ConnectedClient client;
        bool is_cut_off;
    };
    const std::vector<Row> rows{
        {{"APPS", "librdkafka", "2.0.2", 1}, true},
        {{"APPS", "librdkafka", "v2.6.0-dirty", 1}, true},
        {{"APPS", "librdkafka", "2.6.1", 1}, false},
        {{"APPS", "librdkafka", "2.10.0", 1}, false},
        {{"APPS", "confluent-kafka-go", "1.9.2", 1}, true},
        {{"APPS", "confluent-kafka-python", "2.8.0-rdkafka-2.2.0", 1}, true},
        {{"APPS", "confluent-kafka-python", "2.2.0-rdkafka-2.8.0", 1}, false},
        {{"APPS", "apache-kafka-java", "2.4.0", 1}, false},
        {{"APPS", "unknown", "unknown", 1}, false},
        {{"OLD", "librdkafka", "2.0.2", 1}, false},
        {{"CLIENTS", "librdkafka", "2.0.2", 1}, false}};
    for (const auto& [client, is_cut_off] : rows) {
        EXPECT_EQ(clients_cut_off_by(four, {&client, 1}, {}).size(), is_cut_off ? 1U : 0U)
            << client.listener << " " << client.software << " " << client.version;
    }
}

}  // namespace
}  // namespace ballast::coordinator
