#include "agent/health/registration.hpp"

#include <fmt/format.h>

#include <memory>
#include <optional>
#include <utility>

#include "agent/relay/zookeeper_login.hpp"
#include "common/base/clock.hpp"
#include "common/base/time_left.hpp"

namespace ballast::agent {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

using KeptSession = std::shared_ptr<std::optional<zookeeper::Session>>;

net::awaitable<Result<bool>> ask(zookeeper::Session& session, int broker, SteadyTime until) {
    CO_TRY_VOID(co_await session.sync(time_left(until)));
    CO_TRY(const auto znode,
           co_await session.get(fmt::format("/brokers/ids/{}", broker), time_left(until)));
    co_return znode.has_value();
}

net::awaitable<Result<bool>> look(KeptSession session, NodeIdentity node, milliseconds limit) {
    if (*session) {
        const auto known = co_await ask(**session, node.id, SystemClock().steady() + limit / 2);
        if (known) {
            co_return known;
        }
        session->reset();  // its server has gone, or it has ended; another one may answer
    }
    const auto until = SystemClock().steady() + limit / 2;
    CO_TRY(*session, co_await open_session(node, limit / 2));
    co_return co_await ask(**session, node.id, until);
}

}  // namespace

Registration::Registration(const ProbeTarget& target)
    : broker_(target.id), judged_(target.role == Role::kafka && !target.node.zookeepers.empty()) {}

void Registration::on_look(const Result<bool>& registered) {
    lost_ = registered ? !*registered : lost_;
}

Readiness Registration::judge(Readiness probed) const {
    if (!probed.serving || !lost_) {
        return probed;
    }
    probed.serving = false;
    probed.registered = false;
    probed.code = "REGISTRATION_LOST";
    probed.reason = fmt::format(
        "broker {} is no longer registered in ZooKeeper, so the cluster operates without it",
        broker_);
    return probed;
}

RegistrationLook make_registration_look() {
    return [session = std::make_shared<std::optional<zookeeper::Session>>()](NodeIdentity node,
                                                                             milliseconds limit) {
        return look(session, std::move(node), limit);
    };
}

}  // namespace ballast::agent
