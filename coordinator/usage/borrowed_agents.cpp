#include "coordinator/usage/borrowed_agents.hpp"
#include "common/base/clock.hpp"
#include "common/net/pause.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/use_future.hpp>
#include <memory>
#include <utility>

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using std::chrono::milliseconds;

constexpr milliseconds kLenderPause{5};

struct Lender {
    net::io_context& loop;
    std::function<agent_api::Agent*(const std::string&)> find;
    // Only the worker uses these.
    int open_requests = 0;
    SteadyTime last_progress;
};

net::awaitable<Result<std::string>> ask_on_loop(std::shared_ptr<const Lender> lender,
                                                std::string node, http::ClientRequest request,
                                                milliseconds limit) {
    auto* const agent = lender->find(node);
    if (agent == nullptr) {
        co_return fail(ErrorKind::unreachable, node + " is not monitored yet");
    }
    co_return co_await agent->ask(std::move(request), limit);
}

class BorrowedAgent final : public agent_api::Agent {
  public:
    BorrowedAgent(std::shared_ptr<Lender> lender, std::string node)
        : lender_(std::move(lender)), node_(std::move(node)) {}

    net::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                            milliseconds limit) override {
        // A request that overlaps a poll opens a second connection, so only a few run at once.
        // Silent brokers delay the others by a second at most.
        constexpr int kAtOnce = 8;
        while (lender_->open_requests >= kAtOnce &&
               SystemClock().steady() - lender_->last_progress < std::chrono::seconds{1}) {
            co_await async_pause(kLenderPause);
        }
        if (lender_->open_requests++ < kAtOnce) {
            lender_->last_progress = SystemClock().steady();
        }
        auto answer = net::co_spawn(
            lender_->loop, ask_on_loop(lender_, node_, std::move(request), limit), net::use_future);
        // A stopped loop would never call a completion handler, and the worker would never end.
        const auto is_ready = [&] {
            return answer.wait_for(milliseconds{0}) == std::future_status::ready;
        };
        while (!is_ready() && !lender_->loop.stopped()) {
            co_await async_pause(kLenderPause);
        }
        --lender_->open_requests;
        if (!is_ready()) {
            co_return fail(ErrorKind::unreachable, "the coordinator is shutting down");
        }
        co_return answer.get();
    }

  private:
    std::shared_ptr<Lender> lender_;
    std::string node_;
};

}  // namespace

agent_api::Agents borrow_agents(net::io_context& loop,
                                std::function<agent_api::Agent*(const std::string&)> find) {
    auto lender = std::make_shared<Lender>(
        Lender{.loop = loop, .find = std::move(find), .last_progress = {}});
    return [lender = std::move(lender)](const NodeIdentity& node) {
        return std::make_unique<BorrowedAgent>(lender, node.name);
    };
}

}  // namespace ballast::coordinator
