#include <utility>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/http/envelope.hpp"
#include "common/http/kept_client.hpp"
#include "common/kafka/metadata.hpp"

namespace ballast::agent_api {
namespace {

// A TLS connection costs about 100 KiB, so one that only concurrent requests needed is closed
// again.
constexpr std::chrono::seconds kSpareIdles{5};

class HttpAgent final : public Agent {
  public:
    HttpAgent(http::Endpoint endpoint, tls::Context context, CoordinatorPlacement placement)
        : endpoint_(std::move(endpoint)),
          context_(std::move(context)),
          placement_(std::move(placement)) {}

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds limit) override {
        if (placement_.number > 0) {
            request.headers.emplace_back(kPlacementHeader, to_string(placement_));
        }
        auto client = take_client();
        auto answer = co_await client->request(std::move(request), limit);
        if (!answer) {
            idle_.clear();  // the other connections have probably failed too
        }
        CO_TRY(auto response, std::move(answer));
        idle_.push_back({.client = std::move(client), .since = SystemClock().steady()});
        if (response.status >= 300) {
            co_return std::unexpected(http::to_error(response));
        }
        co_return std::move(response.body);
    }

  private:
    struct IdleClient {
        std::unique_ptr<http::KeptClient> client;
        SteadyTime since;
    };

    http::Endpoint endpoint_;
    tls::Context context_;
    CoordinatorPlacement placement_;
    std::vector<IdleClient> idle_;  // the most recently used one is last

    std::unique_ptr<http::KeptClient> take_client() {
        if (idle_.empty()) {
            return std::make_unique<http::KeptClient>(endpoint_, context_,
                                                      kafka::kMaxMetadataFrame);
        }
        auto client = std::move(idle_.back().client);
        idle_.pop_back();
        std::erase_if(idle_, [now = SystemClock().steady()](const IdleClient& spare) {
            return now - spare.since > kSpareIdles;
        });
        return client;
    }
};

}  // namespace

std::unique_ptr<Agent> make_http_agent(const http::Endpoint& endpoint, const tls::Context& context,
                                       const CoordinatorPlacement& placement) {
    return std::make_unique<HttpAgent>(endpoint, context, placement);
}

}  // namespace ballast::agent_api
