#include "coordinator/coordinator.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <signal.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <cstdio>
#include <iterator>
#include <utility>

#include "common/base/json.hpp"
#include "common/cluster/ports.hpp"
#include "common/net/address.hpp"
#include "common/net/blocking.hpp"
#include "common/tls/renewal.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"
#include "coordinator/reconcile/reconciler.hpp"
#include "coordinator/upkeep/disk_keeper.hpp"
#include "coordinator/usage/mirror_keeper.hpp"
#include "coordinator/usage/usage_keeper.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::milliseconds kCatchUp{3000};

// Pages that point a name of theirs at a loopback address are kept out by the Host they send.
AccessOptions access_options(const Coordinator::Inputs& inputs, net::thread_pool& disk) {
    AccessOptions options{
        .hosts = {},
        .tls = inputs.clients != nullptr,
        .sessions = inputs.tokens.parent_path() / "sessions.json",
        .in_background =
            [&disk](std::function<void()> write) { net::post(disk, std::move(write)); },
        .cookie = "ballast_session_" + inputs.identity.cluster};
    if (!options.tls) {
        options.hosts = {loopback_of(inputs.identity.address), "localhost"};
    }
    return options;
}

// A pod copies its certificates when it is created, so a rotation needs new pods.
WallTime pods_needed_since(const OperationBook& book) {
    const auto* const roll = book.worker();
    const auto* const parent = roll == nullptr ? nullptr : book.find(roll->parent);
    return parent != nullptr && row_of(parent->work.kind).renews_secrets ? roll->created
                                                                         : WallTime{};
}

const Operation* first_unfinished(const OperationBook& book) {
    const auto& all = book.all();
    const auto found = std::ranges::find_if(all, is_in_foreground);
    return found == all.end() ? nullptr : &*found;
}

// Those that main() read.
tls::Renewal::Parts renewed_certificates(const Coordinator::Inputs& inputs,
                                         net::any_io_executor executor, net::thread_pool& disk,
                                         std::function<void(const std::string&)> log) {
    const auto pki = inputs.tokens.parent_path() / inputs.identity.pki;
    const tls::Files files{.ca = pki / file_name::kCaCertificate,
                           .certificate = pki / file_name::kNodeCertificate,
                           .key = pki / file_name::kNodeKey};
    tls::Renewal::Parts parts{
        .executor = std::move(executor),
        .disk = disk,
        .files = files,
        .contexts = {{inputs.agents, [files] { return tls::client_context(files); }}},
        .log = std::move(log)};
    if (inputs.clients) {
        parts.contexts.push_back(
            {inputs.clients,
             [files] { return tls::server_context(files, tls::ClientCertificate::optional); }});
    }
    return parts;
}

}  // namespace

Coordinator::Coordinator(Inputs inputs)
    : in_(std::move(inputs)),
      signals_(loop_, SIGTERM, SIGINT),
      event_log_(in_.tokens.parent_path() / "log"),
      keeper_(loop_.get_executor(), clock_, in_.identity.cluster, watched_nodes()),
      operations_(runner_parts(), std::move(in_.journal.kept)),
      settings_(upkeep_parts(NoticesOf::settings), operations_.book()),
      tokens_(in_.tokens),
      access_(&tokens_, clock_, access_options(in_, disk_)),
      events_([this] { return view(); },
              [this](Moment moment) {
                  const auto newest =
                      newest_operation_answer(operations_.book(), operations_.last_step(), moment);
                  return newest ? api::write(*newest) : Json::Value();
              },
              clock_, {},
              [this] {
                  return operation_health(operations_.book().active(), operations_.last_step());
              }),
      metrics_(in_.version),
      api_{gate_parts(),
           access_,
           events_,
           metrics_,
           departures_,
           [this](std::string node) { return in_.platform->rack_of(std::move(node)); },
           in_.version,
           [this](BrokerSettings documented) { return find_drift_now(std::move(documented)); },

           [this](std::string node, std::string name) {
               return read_setting_now(std::move(node), std::move(name));
           },
           [this](const std::string& node) { return agent_endpoint(node); },
           in_.agents,
           in_.sha256} {}

GateParts Coordinator::gate_parts() {
    return {
        .view = [this] { return view(); },
        .catch_up = [this] { return catch_up(); },
        .clock = clock_,
        .operations = operations_,
        .count_refusal = [this](std::string_view code) { metrics_.count_refusal(code); },
        .document =
            [this] { return run_blocking(disk_, [this] { return in_.platform->document(); }); },
        .may_apply =
            [this](document::Document wanted) {
                return run_blocking(disk_, [this, wanted = std::move(wanted)] {
                    return in_.platform->may_apply(wanted);
                });
            },
        .revisions =
            [this] { return run_blocking(disk_, [this] { return in_.platform->revisions(); }); },
        .super_users =
            [this] { return run_blocking(disk_, [this] { return in_.platform->super_users(); }); },
        .record =
            [this](Record record) {
                return run_blocking(disk_,
                                    [this, record] { return in_.platform->read_record(record); });
            },
        .inventory =
            [this](std::string operation) {
                return run_blocking(disk_, [this, operation = std::move(operation)] {
                    return in_.platform->inventory_before(operation);
                });
            },
        .judge_settings =
            [this](BrokerSettings wanted) { return judge_settings_now(std::move(wanted)); },
        .disk_use = [this] { return read_disks(); },
        .features = [this] { return read_features(); },
        .agent = [this](const std::string& node) { return keeper_.agent(node); },
        .administer = [this](AdminWork work) { return administer(workers_, std::move(work)); },
        .nodes = &in_.platform->nodes(),
        .check_upgrade =
            [this](RollOptions options) { return check_upgrade_now(std::move(options)); }};
}

RunnerParts Coordinator::runner_parts() {
    return {
        .executor = loop_.get_executor(),
        .clock = clock_,
        .view = [this]() -> const ClusterView& { return keeper_.view(); },
        .catch_up =
            [this] { return keeper_.view().agentless ? catch_up() : keeper_.catch_up(kCatchUp); },
        .agent = [this](const std::string& node) { return keeper_.agent(node); },
        .journal = *in_.journal.store,
        .disk = disk_,
        .log = [this](const std::string& line) { tell(line); },
        .log_request = [this](const std::string& line, const std::string& by) { tell(line, by); },
        .replace =
            [this](const std::string& node, Platform::Preparing first) {
                return prepare_or_replace(node, std::move(first));
            },
        .accept_document = [this](const Operation& done, const std::string& text) -> Result<void> {
            TRY(const auto document, document::to_result(document::read_accepted(
                                         text, "the new cluster configuration")));
            const auto present = in_.platform->document();
            const auto next = present ? document_to_store(done, *present, document,
                                                          in_.deployment == Deployment::kubernetes)
                                      : document;
            if (!next) {
                return {};
            }
            return in_.platform->accept_document(
                *next, {.at = to_rfc3339(done.ended.value_or(clock_.wall())),
                        .by = done.by,
                        .reason = done.reason.empty() ? done.id : done.id + ": " + done.reason});
        },
        .keep_inventory = [this](std::string id) { return keep_inventory(std::move(id)); },
        .publish_drains =
            [this](std::set<std::int32_t> drained, std::vector<Notice> notices) {
                keeper_.own().drained = std::move(drained);
                keeper_.own().in_maintenance = nodes_in_maintenance(operations_.book());
                std::ranges::move(maintenance_notices(operations_.book(), clock_.wall()),
                                  std::back_inserter(notices));
                set_notices(NoticesOf::drains, std::move(notices));
            },
        .follow =
            [this](std::vector<std::string> topics) {
                return keeper_.follow(std::move(topics), kCatchUp);
            }};
}

net::awaitable<Result<bool>> Coordinator::prepare_or_replace(std::string node,
                                                             Platform::Preparing first) {
    const auto& book = std::as_const(operations_).book();
    const auto text = book.worker() == nullptr ? "" : book.worker()->work.document.text;
    const auto since = pods_needed_since(book);
    // A pod is deleted without a deadline, so nothing may delay that after the safety check.
    if (!text.empty() && in_.deployment != Deployment::kubernetes) {
        CO_TRY_VOID(co_await run_blocking(disk_, [&] {
            const auto next = document::read_accepted(text, "");
            return next ? in_.platform->nodes().prepare_restart(node, *next) : Result<void>();
        }));
    }
    co_return co_await in_.platform->replace(node, std::move(first), since);
}

UpkeepParts Coordinator::upkeep_parts(NoticesOf task) {
    return {
        .clock = clock_,
        .views = keeper_,
        .platform = *in_.platform,
        .disk = disk_,
        .tell = [this](const std::string& event) { tell(event); },
        .set_notices =
            [this, task](std::vector<Notice> notices) { set_notices(task, std::move(notices)); }};
}

void Coordinator::set_notices(NoticesOf task, std::vector<Notice> notices) {
    notices_[task] = std::move(notices);
    std::vector<Notice> all;
    for (const auto& [source, some] : notices_) {
        std::ranges::copy(some, std::back_inserter(all));
    }
    keeper_.set_notices(std::move(all));
}

net::awaitable<void> Coordinator::catch_up() {
    co_await keeper_.catch_up(kCatchUp);
    co_await in_.platform->catch_up();
    if (!keeper_.view().agentless) {
        co_await settings_.catch_up_on_strays();
    }
}

// No copy: handlers await nothing while they use it.
std::shared_ptr<const ClusterView> Coordinator::view() {
    return {std::shared_ptr<void>(), &keeper_.view()};
}

Result<void> Coordinator::listen(const std::string& address, std::uint16_t port,
                                 http::Router router, const tls::Context& context) {
    servers_.push_back(std::make_unique<http::Server>(
        loop_.get_executor(), std::make_shared<http::Router>(std::move(router)), context,
        api_server_options()));
    return servers_.back()->listen(address, port);
}

Result<void> Coordinator::listen_on_all() {
    const auto& address = in_.identity.address;
    api_.serve = [this](AdminWork work, bool is_large) {
        return administer(is_large ? large_requests_ : requests_, std::move(work));
    };
    const auto routes = [this] { return http::Router(make_routes(api_), make_policy(api_)); };
    // Commands on this machine, where no certificate is needed.
    TRY_VOID(listen(loopback_of(address), ports::kCoordinator, routes(), nullptr));
    if (in_.clients) {
        TRY_VOID(listen(address, ports::kCoordinatorTls, routes(), in_.clients));
    }
    const auto metrics = in_.platform->stand_ins()
                             .value_or(Platform::StandIns())
                             .metrics.value_or(http::Endpoint{address, in_.identity.metrics_port});
    return listen(metrics.address, metrics.port, http::Router(make_metrics_routes(api_)), nullptr);
}

int Coordinator::run() {
    if (const auto listening = listen_on_all(); !listening) {
        log(listening.error().message);
        return 1;
    }
    signals_.async_wait([this](boost::system::error_code error, int number) {
        if (!error) {
            end(0, fmt::format("signal {}", number));
        }
    });
    keeper_.own().deployment = in_.deployment;
    if (in_.deployment == Deployment::kubernetes) {
        keeper_.never_rest();  // The disruption budgets allow an eviction without asking.
    }
    keeper_.on_change([this] { operations_.wake(); });
    keeper_.start();
    operations_.start();
    log(fmt::format("coordinator {} is monitoring {} nodes and listening on {}:{}", in_.version,
                    in_.identity.nodes.size(), in_.identity.address,
                    in_.clients ? ports::kCoordinatorTls : ports::kCoordinator));
    if (const auto problem = tokens_.problem(); !problem.empty()) {
        log("token authentication is unavailable: " + problem);
    }
    if (const auto stand_ins = in_.platform->stand_ins()) {
        keeper_.set_agentless(stand_ins->state);
    } else {
        start_upkeep();
    }
    attend_to_platform();
    if (in_.deployment != Deployment::kubernetes) {  // There, the journal is in a ConfigMap.
        spawn(watch_own_disk(upkeep_parts(NoticesOf::own_disk), in_.tokens.parent_path()));
    }
    spawn(keep_lag(loop_, api_, api_.usage, upkeep_parts(NoticesOf::lag)));
    spawn(keep_late_transactions(loop_, api_, upkeep_parts(NoticesOf::transactions).set_notices));
    spawn(keep_mirrors(loop_, api_, api_.usage, upkeep_parts(NoticesOf::mirrors).set_notices));
    spawn(keep_load_history(api_, api_.usage));
    spawn(keep_topic_use(api_, api_.usage));
    spawn(run_reconciler(api_, [this] { return settings_.catch_up(); }));
    if (in_.init_fd) {
        talk_to_init(*in_.init_fd);
    }
    std::optional<tls::Renewal> renewal;
    if (in_.agents) {
        renewal.emplace(renewed_certificates(in_, loop_.get_executor(), disk_,
                                             [this](const std::string& line) { log(line); }));
    }
    loop_.run();
    if (const auto done = in_.platform->shut_down(); !done) {
        log(done.error().message);
    }
    return exit_code_;
}

void Coordinator::attend_to_platform() {
    spawn(in_.platform->attend(
        {.disk = disk_,
         .view = [this]() -> const ClusterView& { return keeper_.view(); },
         .tell = [this](const std::string& event) { tell(event); },
         .set_notices =
             [this](std::vector<Notice> notices) {
                 set_notices(NoticesOf::platform, std::move(notices));
             },
         .reload = [this](const std::string& identity) { reload_identity(identity); },
         .start_anew = [this](const std::string& why) { end(0, why); },
         .begin = [this](OperationRequest wanted) { return begin_for_chart(std::move(wanted)); },
         .scale =
             [this](Role role, int count, OperationRequest request) {
                 return scale_for_chart(role, count, std::move(request));
             },
         .active = [this] { return first_unfinished(std::as_const(operations_).book()); },
         .cancel = [this](std::string id) { return cancel_for_chart(std::move(id)); },
         .offer = [this](std::string document) { return offer_to_all(std::move(document)); },
         .book = [this]() -> const OperationBook& { return std::as_const(operations_).book(); },
         .restore_vote =
             [this](std::string node, std::string key) {
                 return restore_vote(std::move(node), std::move(key));
             },
         .release =
             [this](std::set<std::string> nodes) { departures_.set_released(std::move(nodes)); },
         .features = [this] { return read_features(); },
         .store_declarations =
             [this](const document::Declarations& declared, ChartValues values) {
                 return store_chart_declarations(stored_cluster(), declared, values);
             },
         .scale_pools =
             [this](const document::Kafka& wanted, OperationRequest request) {
                 return scale_pools_for_chart(wanted, std::move(request));
             },
         .node_documents = [this] { return read_node_documents(); },
         .foresee =
             [this](OperationRequest wanted) { return foresee_for_chart(std::move(wanted)); }}));
}

// Its init has no JVM to keep: it starts the coordinator anew when it dies, and is told to stop.
void Coordinator::talk_to_init(int fd) {
    init_ = std::make_unique<InitClient>(
        loop_.get_executor(), fd,
        InitClient::Callbacks{[this](const init::Message& message) { on_init_message(message); },
                              [this](const std::string& why) {
                                  end(1, "lost the connection to the init process: " + why);
                              }});
    init_->start();
}

void Coordinator::on_init_message(const init::Message& message) {
    const auto* const hello = std::get_if<init::Hello>(&message);
    if (hello != nullptr) {
        init_->send(init::AgentUp{});
    }
    if (std::holds_alternative<init::Stopping>(message) || (hello != nullptr && hello->stopping)) {
        log("the init process was asked to stop");
        for (const auto& server : servers_) {
            server->stop();
        }
        init_->send(init::Leave{});  // it answers with a signal
    } else if (const auto* refused = std::get_if<init::Refused>(&message)) {
        log("the init process refused a command: " + refused->message);
    }
}

void Coordinator::log(const std::string& line) const {
    fmt::print("{} {} {}\n", to_rfc3339(clock_.wall(), true), in_.identity.cluster, line);
    std::fflush(stdout);
}

void Coordinator::tell(const std::string& event, const std::string& by) {
    log(event);
    net::post(disk_, [this, event, by, now = clock_.wall()] { event_log_.add(now, event, by); });
}

void Coordinator::end(int code, const std::string& why) {
    log("the coordinator is shutting down: " + why);
    exit_code_ = code;
    loop_.stop();
}

}  // namespace ballast::coordinator
