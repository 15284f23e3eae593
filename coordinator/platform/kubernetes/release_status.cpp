#include "coordinator/platform/kubernetes/release_status.hpp"

#include <fmt/format.h>
#include <poll.h>

#include "common/base/files.hpp"
#include "common/net/run_here.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

std::string status_of(const std::string& cluster) {
    return cluster + "-status";
}

}  // namespace

// A pre-install or pre-upgrade hook leaves this ConfigMap. It counts for one release only.
net::awaitable<Result<void>> ReleaseStatus::take_announcement() {
    CO_TRY(const auto announcement, co_await api_.find(kConfigMaps, release_.cluster + "-hook"));
    if (announcement["data"]["checksum"] == release_.checksum) {
        has_hook_ = true;
        CO_TRY_VOID(co_await api_.remove(kConfigMaps, announcement));
    }
    co_return Result<void>{};
}

net::awaitable<Result<void>> ReleaseStatus::report(ReleaseVerdict verdict, std::string version,
                                                   SteadyTime now) {
    if (std::exchange(standing_, verdict.message) != verdict.message) {
        since_ = now;
    }
    if (verdict.patience.count() > 0 && now - since_ >= verdict.patience) {
        verdict.state = ReleaseState::failed;
    }
    if (!verdict.hook_refusal.empty()) {
        CO_TRY_VOID(co_await take_announcement());
        if (has_hook_) {
            const bool has_failed =
                std::exchange(verdict.state, ReleaseState::failed) == ReleaseState::failed;
            verdict.message = (has_failed ? verdict.message + "\n" : "") + verdict.hook_refusal;
        }
    }
    const bool is_settled =
        verdict.state != ReleaseState::checking && verdict.state != ReleaseState::progressing;
    if (is_settled) {
        CO_TRY_VOID(co_await take_announcement());
    }
    Json::Value data;
    data["state"] = std::string(to_string(verdict.state));
    data["message"] = verdict.message;
    data["checksum"] = release_.checksum;
    data["version"] = version;
    const auto name = status_of(release_.cluster);
    CO_TRY(const auto present, co_await api_.find(kConfigMaps, name));
    if (present["data"] != data) {
        auto object = new_config_map(release_.cluster, name);
        object["data"] = data;
        CO_TRY_VOID(co_await api_.ask(
            {.verb = present.isNull() ? KubernetesVerb::create : KubernetesVerb::patch,
             .resource = kConfigMaps,
             .name = present.isNull() ? "" : name,
             .body = std::move(object)}));
    }
    if (!is_ready_ && is_settled && (verdict.state != ReleaseState::failed || has_hook_)) {
        CO_TRY_VOID(write_file_durably(ready_file_, ""));  // in memory, so it does not block
        is_ready_ = true;
    }
    co_return Result<void>{};
}

Result<std::string> await_release_status(const KubernetesApi& api, const ReleaseIdentity& release,
                                         std::chrono::seconds patience) {
    constexpr int kPollMilliseconds = 500;
    const SystemClock clock;
    const auto deadline = clock.steady() + patience;
    std::string last = "the coordinator has not reported on these values";
    for (; clock.steady() < deadline; ::poll(nullptr, 0, kPollMilliseconds)) {
        const auto chart = run_here(api.find(kConfigMaps, release.cluster));
        const auto status = run_here(api.find(kConfigMaps, status_of(release.cluster)));
        if (!chart || !status) {
            last = (chart ? status : chart).error().message;
            continue;
        }
        const auto& data = (*status)["data"];
        if (data["checksum"] != release.checksum ||
            data["version"] != (*chart)["metadata"]["resourceVersion"]) {
            continue;
        }
        const auto state = data["state"].asString();
        last = data["message"].asString();
        if (state == to_string(ReleaseState::failed)) {
            return fail(ErrorKind::refused, last);
        }
        if (state != to_string(ReleaseState::checking)) {
            return fmt::format("{}: {}", state, last);
        }
    }
    return fail(ErrorKind::timed_out,
                fmt::format("{}; run `kubectl logs deploy/{}-coordinator -n {}`", last,
                            release.cluster, api.name_space()));
}

}  // namespace ballast::coordinator
