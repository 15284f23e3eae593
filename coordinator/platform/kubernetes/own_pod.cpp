#include "coordinator/platform/kubernetes/own_pod.hpp"

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

net::awaitable<Result<void>> check_own_pod(KubernetesApi api, std::string pod) {
    CO_TRY(const auto object, co_await api.ask({.resource = kPods, .name = pod}));
    if (object["metadata"].isMember("deletionTimestamp")) {
        co_return fail(ErrorKind::not_found, "the pod " + pod + " is terminating");
    }
    co_return Result<void>{};
}

net::awaitable<Error> watch_own_pod(KubernetesApi api, std::string pod, PodLease lease) {
    const SystemClock clock;
    net::steady_timer pause(co_await net::this_coro::executor);
    for (auto confirmed = clock.steady();;) {
        const auto asked = clock.steady();
        const auto checked = co_await check_own_pod(api, pod);
        if (checked) {
            confirmed = asked;
        } else if (checked.error().kind == ErrorKind::not_found ||
                   clock.steady() - confirmed >= lease.duration) {
            co_return in_context(checked.error(), "another coordinator may take over");
        }
        pause.expires_after(lease.period);
        (void)co_await pause.async_wait(net::as_tuple(net::use_awaitable));
    }
}

}  // namespace ballast::coordinator
