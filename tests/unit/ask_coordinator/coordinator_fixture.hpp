// A node's folder with a certificate, and a coordinator that answers one route.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/cluster/node_folder.hpp"
#include "common/cluster/ports.hpp"
#include "common/tls/context.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::test {

class CoordinatorFixture : public IoFixture {
  protected:
    static constexpr const char* kCoordinator = "127.77.0.1";

    CoordinatorFixture(std::string method, std::string pattern)
        : method_(std::move(method)), pattern_(std::move(pattern)) {}

    void SetUp() override {
        const auto files = pki_.issue(
            {.name = "coordinator", .role = tls::Role::coordinator, .addresses = {kCoordinator}});
        const auto own =
            pki_.issue({.name = "kafka-0", .role = tls::Role::node, .addresses = {"127.77.0.2"}});
        std::filesystem::create_directory(node_.pki());
        std::filesystem::copy(own.ca, node_.ca_certificate());
        std::filesystem::copy(own.certificate, node_.certificate());
        std::filesystem::copy(own.key, node_.key());
        router_ = std::make_shared<http::Router>(std::vector<http::Route>{
            {.method = method_,
             .pattern = pattern_,
             .least = http::Role::node,
             .handler = http::Handler(
                 [this](const http::Request& request) -> boost::asio::awaitable<http::Response> {
                     asked_by_.push_back(request.peer.name);
                     co_return answer();
                 }),
             .only_reads = true}});
        server_ = std::make_unique<http::Server>(context_.get_executor(), router_,
                                                 *tls::server_context(files));
        const auto listening = server_->listen(kCoordinator, ports::kCoordinatorTls);
        ASSERT_TRUE(listening) << listening.error().message;
    }

    virtual http::Response answer() = 0;

    Pki pki_;
    NodeFolder node_{pki_.folder() / ""};
    std::vector<std::string> asked_by_;

  private:
    std::string method_;
    std::string pattern_;
    std::shared_ptr<http::Router> router_;
    std::unique_ptr<http::Server> server_;
};

}  // namespace ballast::test
