// When a command may go around the coordinator.
#include "coordinator/cli/client/coordinator_absence.hpp"

#include <gmock/gmock.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <thread>

#include "common/base/files.hpp"
#include "common/cluster/ports.hpp"
#include "common/cluster/version_floor.hpp"
#include "common/http/server.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/cli/hosts/running_versions.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {
namespace {

class CoordinatorAbsence : public ::testing::Test {
  protected:
    static constexpr const char* kAddress = "127.250.7.1";

    void SetUp() override {
        ASSERT_TRUE(make_folders(folder_.coordinator().root));
        ASSERT_TRUE(write_file_durably(folder_.coordinator_identity(),
                                       R"({"cluster":"demo","address":"127.250.7.1"})"));
        ASSERT_TRUE(write_file_durably(folder_.coordinator_token(), "operator:default\n"));
    }

    TemporaryFolder temporary_;
    ClusterFolder folder_{temporary_.path()};
    boost::asio::io_context io_;
};

TEST_F(CoordinatorAbsence, HoldsIfNothingListensOrTheClusterHasNoCoordinator) {
    EXPECT_THAT(coordinator_absence(folder_).value_or(Error{}).message,
                ::testing::HasSubstr("no process is listening"));
    std::filesystem::remove(folder_.coordinator_identity());
    EXPECT_TRUE(coordinator_absence(folder_));
}

TEST_F(CoordinatorAbsence, DoesNotHoldForOneThatNeverResponds) {
    const boost::asio::ip::tcp::acceptor frozen(
        io_, {boost::asio::ip::make_address(kAddress), ports::kCoordinator});
    EXPECT_FALSE(coordinator_absence(folder_));
}

TEST_F(CoordinatorAbsence, DoesNotFollowFromAnUnreadableToken) {
    std::filesystem::remove(folder_.coordinator_token());
    EXPECT_FALSE(coordinator_absence(folder_));
}

boost::asio::awaitable<http::Response> respond_with(std::string body) {
    co_return http::Response{.body = std::move(body)};
}

TEST_F(CoordinatorAbsence, OneBelowTheVersionFloorGetsNoChange) {
    for (const auto& [health, of_change, of_new_route] :
         {std::tuple{"{}", "VERSION_TOO_OLD", "VERSION_TOO_OLD"},
          {R"({"coordinator_version":"0.4.0"})", "VERSION_TOO_OLD", "VERSION_TOO_OLD"},
          {R"({"coordinator_version":"0.5.0"})", "", "COORDINATOR_OUTDATED"}}) {
        const auto route = [](const char* method, const char* path, const std::string& body) {
            return http::Route{
                .method = method,
                .pattern = path,
                .least = http::Role::none,
                .handler = [body](const http::Request&) { return respond_with(body); },
                .only_reads = true};
        };
        boost::asio::io_context io;
        http::Server server(
            io.get_executor(),
            std::make_shared<http::Router>(
                std::vector{route("GET", "/v1/health", health), route("POST", "/change", "{}")}),
            nullptr, {});
        ASSERT_TRUE(server.listen(kAddress, ports::kCoordinator));
        std::thread serving([&] { io.run(); });
        const auto code_of = [&](const char* method, const char* path) {
            const auto answer = ask_coordinator(find_coordinator(folder_).value(),
                                                {.method = method, .target = path});
            return answer ? "" : answer.error().code;
        };
        EXPECT_EQ(code_of("GET", "/v1/health"), "");
        EXPECT_EQ(code_of("POST", "/change"), of_change) << health;
        EXPECT_EQ(code_of("GET", "/new"), of_new_route) << health;
        io.stop();
        serving.join();
    }
}

TEST_F(CoordinatorAbsence, TheLastReportOfAHostThatIsDownDoesNotHoldUpAnUpdate) {
    for (const std::string problem : {"", "it does not respond"}) {
        const auto hosts = R"({"hosts":[{"name":"b","ballast":{"running":"0.3.0"},"problem":")" +
                           problem + "\"}]}";
        const http::Route route{
            .method = "GET",
            .pattern = "/v1/hosts",
            .least = http::Role::none,
            .handler = [&hosts](const http::Request&) { return respond_with(hosts); }};
        boost::asio::io_context io;
        http::Server server(io.get_executor(), std::make_shared<http::Router>(std::vector{route}),
                            nullptr, {});
        ASSERT_TRUE(server.listen(kAddress, ports::kCoordinator));
        std::thread serving([&] { io.run(); });
        const auto checked = check_none_too_old(folder_);
        EXPECT_EQ(checked ? "" : checked.error().code, problem.empty() ? kVersionTooOld : "");
        io.stop();
        serving.join();
    }
}

TEST(VersionFloor, NamesTheConditionsOfItsAdvice) {
    using ::testing::HasSubstr;
    const auto advice = [](Deployment deployment) {
        return check_version_floor("the agent of kafka-0", "0.3.0", deployment).error().message;
    };
    EXPECT_THAT(advice(Deployment::hosts), HasSubstr("`ballast may-stop`"));
    EXPECT_THAT(advice(Deployment::kubernetes), HasSubstr("kafka.version"));
    EXPECT_THAT(advice(Deployment::kubernetes), HasSubstr("`helm rollback`"));
}

TEST_F(CoordinatorAbsence, DoesNotHoldForOneThatIsBusy) {
    http::Server full(io_.get_executor(),
                      std::make_shared<http::Router>(std::vector<http::Route>{}), nullptr,
                      {.connections = 0});
    ASSERT_TRUE(full.listen(kAddress, ports::kCoordinator));
    std::thread serving([&] { io_.run(); });
    EXPECT_FALSE(coordinator_absence(folder_));
    const auto responds = check_coordinator_responds(find_coordinator(folder_));
    io_.stop();
    serving.join();
    ASSERT_FALSE(responds);
    EXPECT_THAT(responds.error().message, ::testing::HasSubstr("the coordinator of demo is busy"));
    EXPECT_TRUE(was_not_asked(responds.error()));
}

}  // namespace
}  // namespace ballast::cli
