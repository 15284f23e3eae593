#include "coordinator/platform/kubernetes/own_pod.hpp"

#include "common/base/clock.hpp"
#include "common/net/pause.hpp"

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
    for (auto confirmed = clock.steady();;) {
        const auto asked = clock.steady();
        const auto checked = co_await check_own_pod(api, pod);
        if (checked) {
            confirmed = asked;
        } else if (checked.error().kind == ErrorKind::not_found ||
                   clock.steady() - confirmed >= lease.duration) {
            co_return in_context(checked.error(), "another coordinator may take over");
        }
        co_await async_pause(lease.period);
    }
}

}  // namespace ballast::coordinator
