// Starts the coordinator's background tasks.
#include <malloc.h>
#include <boost/asio/co_spawn.hpp>
#include <exception>
#include <string>
#include <utility>

#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/coordinator.hpp"
#include "coordinator/upkeep/backup_keeper.hpp"
#include "coordinator/upkeep/canary_keeper.hpp"
#include "coordinator/upkeep/certificate_keeper.hpp"
#include "coordinator/upkeep/declarations_keeper.hpp"
#include "coordinator/upkeep/healing_keeper.hpp"
#include "coordinator/upkeep/leak_keeper.hpp"
#include "coordinator/upkeep/lost_users_keeper.hpp"
#include "coordinator/upkeep/open_access_notice.hpp"
#include "coordinator/upkeep/operator_keeper.hpp"
#include "coordinator/upkeep/registration_keeper.hpp"
#include "coordinator/upkeep/revocation_keeper.hpp"
#include "coordinator/upkeep/slow_broker_keeper.hpp"
#include "coordinator/upkeep/state_keeper.hpp"
#include "coordinator/usage/acl_observation_keeper.hpp"
#include "coordinator/usage/client_load_keeper.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

void Coordinator::spawn(net::awaitable<void> task) {
    net::co_spawn(loop_, std::move(task), [](const std::exception_ptr& thrown) {
        if (thrown) {
            std::rethrow_exception(thrown);
        }
    });
}

namespace {

// By itself, glibc returns only the free memory at the end of its heap.
net::awaitable<void> keep_returning_memory(net::thread_pool& workers) {
    while (true) {
        co_await async_pause(std::chrono::seconds{20});
        co_await run_blocking(workers, [] { return ::malloc_trim(0); });
    }
}

}  // namespace

void Coordinator::start_upkeep() {
    const ClusterFolder folder{in_.tokens.parent_path().parent_path()};
    if (in_.deployment != Deployment::kubernetes) {
        keeper_.own().placement = in_.placement.number;
        keeper_.own().doubt = state_not_compared();
        spawn(keep_state({.upkeep = upkeep_parts(NoticesOf::platform),
                          .operations = operations_,
                          .folder = folder,
                          .address = in_.identity.address,
                          .restart = [this](const std::string& why) { end(0, why); }}));
        spawn(keep_backups({.upkeep = upkeep_parts(NoticesOf::backups),
                            .workers = workers_,
                            .folder = folder,
                            .book = std::as_const(operations_).book(),
                            .journal = [this] { return export_journal(api_); }}));
    }
    spawn(keep_own_certificate(upkeep_parts(NoticesOf::certificates), api_.administer));
    spawn(keep_declarations(
        {.upkeep = upkeep_parts(NoticesOf::declarations),
         .folder = folder,
         .book = std::as_const(operations_).book(),
         .administer = api_.administer,
         .begin = [this](OperationRequest wanted) { return begin_unasked(std::move(wanted)); }}));
    spawn(keep_healing(
        {.upkeep = upkeep_parts(NoticesOf::healing),
         .book = std::as_const(operations_).book(),
         .begin = [this](OperationRequest wanted) { return begin_unasked(std::move(wanted)); }}));
    for (const auto keep : {keep_client_load, keep_acl_observation}) {
        spawn(keep(api_, api_.usage, std::bind_front(&Coordinator::tell, this)));
    }
    spawn(keep_slow_brokers_out({.upkeep = upkeep_parts(NoticesOf::slow_brokers),
                                 .book = std::as_const(operations_).book(),
                                 .departures = departures_,
                                 .administer = api_.administer}));
    spawn(keep_canary(upkeep_parts(NoticesOf::canary), std::as_const(operations_).book()));
    spawn(keep_open_access_notice(upkeep_parts(NoticesOf::open_access)));
    spawn(keep_scram_users(upkeep_parts(NoticesOf::lost_users), api_.administer));
    spawn(keep_leak_findings(upkeep_parts(NoticesOf::leaks)));
    spawn(keep_revocations(upkeep_parts(NoticesOf::revocations), folder, api_.administer));
    spawn(keep_operator_access(upkeep_parts(NoticesOf::operators), folder, api_.administer));
    spawn(keep_returning_memory(workers_));
    spawn(settings_.run());
    spawn(keep_registrations(upkeep_parts(NoticesOf::registrations)));
}

}  // namespace ballast::coordinator
