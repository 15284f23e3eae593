#include "coordinator/platform/kubernetes/release_keeper.hpp"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "common/net/blocking.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/credentials/user_accounts.hpp"
#include "coordinator/platform/kubernetes/advertised_addresses.hpp"
#include "coordinator/platform/kubernetes/broker_services.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/new_objects.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

Result<RevocationNumbers> read_revocation_numbers(const ClusterFolder& folder) {
    const auto revocations = read_revocations(folder);
    RevocationNumbers numbers;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(users_folder(folder), error)) {
        const auto name = entry.path().filename().string();
        if (const auto files = read_credential_files(entry.path()); !files || !files->empty()) {
            numbers[name] = revocations.contains(name) ? revocations.at(name).number : 0;
        }
    }
    if (error && error != std::errc::no_such_file_or_directory) {
        return std::unexpected(system_error("cannot list the users", error.value()));
    }
    return numbers;
}

}  // namespace

net::awaitable<Result<DeliveryDecision>> ReleaseKeeper::record_deliveries(const ChartReader& chart,
                                                                          net::thread_pool& disk) {
    CO_TRY(const auto mark, co_await api_.find(kConfigMaps, mark_of(cluster_)));
    if (mark.isNull() || chart.version().empty()) {
        co_return DeliveryDecision{};
    }
    const auto& stored = mark["data"];
    RevocationNumbers users;
    if (!stored[kDeliveryRecord].asString().empty()) {
        CO_TRY(users,
               co_await run_blocking(disk, [&] { return read_revocation_numbers(folder_); }));
    }
    const document::Declarations none;
    auto decision = decide_deliveries(
        stored[kDeliveryRecord].asString(), mark["metadata"]["uid"].asString(), chart.deliveries(),
        chart.files() ? chart.files()->document.declared : none, users);
    if (stored[kDeliveryRecord].asString() != decision.record) {
        Json::Value data;
        data[kDeliveryRecord] = decision.record;
        CO_TRY_VOID(co_await patch_mark(api_, cluster_, std::move(data)));
    }
    co_return decision;
}

net::awaitable<Result<void>> ReleaseKeeper::keep_objects(
    const ClusterFiles& present, const ChartReader& chart,
    const std::map<std::string, Json::Value>& pods, bool are_users_accepted,
    const Platform::Coordinator& coordinator) {
    constexpr std::chrono::seconds kObjectsPeriod{10};
    const auto now = SystemClock().steady();
    if (status_.is_ready() && now - objects_seen_ < kObjectsPeriod) {
        co_return Result<void>{};
    }
    objects_seen_ = now;
    CO_TRY(auto deliveries, co_await record_deliveries(chart, coordinator.disk));
    // Read before the credentials, which are complete only once the declarations are applied.
    const auto& told = coordinator.view().notices;
    has_published_ = std::ranges::count(told, kDeclarationsPending, &Notice::code) == 0;
    const auto& wanted = chart.files();
    auto document = present.document;
    document.declared = {};
    if (wanted && are_users_accepted) {
        document.declared.users = wanted->document.declared.users;
    }
    notices_ =
        co_await user_secrets_.publish({.present = {std::move(document), present.nodes},
                                        .chart = wanted ? wanted->document : present.document,
                                        .deliveries = std::move(deliveries.allowed)},
                                       coordinator.disk);
    if (deliveries.refusal) {
        notices_.push_back(*std::move(deliveries.refusal));
    }
    if (deliveries.exposure) {
        notices_.push_back(*std::move(deliveries.exposure));
    }
    // `helm --wait` fails if an object of the release disappears before it sees this pod Ready.
    constexpr std::chrono::seconds kHelmHasFinished{30};
    if (!status_.is_ready()) {
        last_unready_ = now;
    }
    const bool may_delete = wanted && now - last_unready_ >= kHelmHasFinished;
    const auto restored =
        co_await guard_new_objects(api_, {.present = present,
                                          .pods = pods,
                                          .now = SystemClock().wall(),
                                          .is_settled = now - last_unready_ >= kNewObjectTime,
                                          .chart = wanted ? &*wanted : nullptr});
    for (const auto& object : restored.value_or(std::vector<std::string>{})) {
        coordinator.tell("restored " + object +
                         ", which was deleted although the cluster needs it");
    }
    CO_TRY(auto broken, co_await select_brokers(api_, present));
    if (broken) {
        notices_.push_back(*std::move(broken));
    }
    const AddressFacts addresses{present, coordinator.view(), coordinator.book()};
    CO_TRY(auto unserved, co_await serve_advertised_addresses(api_, addresses));
    if (unserved) {
        notices_.push_back(*std::move(unserved));
    }
    CO_TRY(const auto deleted,
           co_await keep_needed_objects(api_, present, may_delete ? &*wanted : nullptr));
    for (const auto& object : deleted) {
        coordinator.tell("deleted " + object + ", which the cluster no longer needs");
    }
    CO_TRY_VOID(restored);
    co_return Result<void>{};
}

net::awaitable<void> ReleaseKeeper::report(ReleaseFacts facts, std::string version) {
    auto verdict = judge_release(facts);
    if (verdict.state == ReleaseState::applied && !has_published_) {
        verdict = {ReleaseState::checking, "the Secrets of the users are being written"};
    }
    (void)co_await status_.report(std::move(verdict), std::move(version), SystemClock().steady());
}

void ReleaseKeeper::report_unusable_chart(const Error& error) {
    constexpr int kHookMilliseconds = 45'000;  // less than the liveness probe waits
    const auto chart = run_here(api_.find(kConfigMaps, cluster_));
    if (chart &&
        run_here(status_.report({ReleaseState::failed, error.message},
                                (*chart)["metadata"]["resourceVersion"].asString(), {})) &&
        status_.is_ready()) {
        fmt::print(stderr, "{}\n", error.message);
        ::poll(nullptr, 0, kHookMilliseconds);
    }
}

}  // namespace ballast::coordinator
