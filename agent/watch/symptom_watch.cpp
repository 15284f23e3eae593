#include "agent/watch/symptom_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/steady_timer.hpp>
#include <set>

#include "agent/node/accepted_document.hpp"
#include "agent/node/preparation.hpp"
#include "agent/relay/broker_login.hpp"
#include "agent/relay/controller_ports.hpp"
#include "agent/symptoms/connections.hpp"
#include "agent/symptoms/cpu_shortage.hpp"
#include "agent/symptoms/disk_probes.hpp"
#include "agent/symptoms/early_expiry.hpp"
#include "agent/symptoms/log_readers.hpp"
#include "agent/symptoms/remote_storage.hpp"
#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/exchange.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using BrokerProperties = std::map<std::string, std::string>;

constexpr std::chrono::seconds kSymptomPeriod{1};
constexpr std::chrono::seconds kConnectionsPeriod{10};
constexpr std::chrono::seconds kLimitsPeriod{30};
constexpr std::chrono::seconds kCpuPeriod{5};
constexpr std::chrono::seconds kGaugesMissed{90};
constexpr std::chrono::seconds kOpenPortsPeriod{10};

struct JvmSetup {
    std::vector<std::filesystem::path> directories;
    ConnectionLimits limits;
    std::optional<agent_api::Symptom> quiet_log;
};

// Blocks.
JvmSetup read_jvm_setup(const NodeFolder& folders, const NodeIdentity& identity) {
    JvmSetup setup;
    if (const auto document = load_accepted(folders)) {
        setup.directories = data_dirs(*document, identity.role, paths_of(folders, identity));
        setup.quiet_log =
            identity.role == Role::kafka ? find_quiet_log(document->logging.level) : std::nullopt;
    }
    if (identity.role == Role::kafka) {
        setup.limits = read_connection_limits(parse_properties(
            read_file(folders.config() / file_name::kServerProperties).value_or("")));
    }
    return setup;
}

// Blocks.
std::vector<agent_api::Symptom> check_connections(const ConnectionLimits& limits) {
    constexpr std::size_t kLargestTable = std::size_t{64} << 20U;
    ConnectionCounts counts;
    for (const char* const file : {"/proc/net/tcp", "/proc/net/tcp6"}) {
        if (const auto table = read_file(file, kLargestTable)) {
            count_connections(*table, limits, counts);
        }
    }
    return find_connection_limits(limits, counts);
}

// The connection is kept, because a broker that has reached a new limit refuses another one.
net::awaitable<Result<BrokerProperties>> ask_own_settings(std::optional<kafka::Connection>* kept,
                                                          NodeIdentity identity,
                                                          kafka::DescribeConfigs request) {
    constexpr std::chrono::seconds kRequestLimit{2};
    auto connection = std::exchange(*kept, std::nullopt);
    if (!connection) {
        CO_TRY(connection,
               co_await log_in(BrokerLogin::of(identity), "ballast-agent", kRequestLimit));
    }
    CO_TRY(const auto answer, co_await connection->exchange().ask(
                                  kafka::ApiKey::describe_configs, encode_describe_configs(request),
                                  kafka::decode_describe_configs, {.time = kRequestLimit}));
    *kept = std::move(connection);
    if (answer.size() != 1 || answer.front().error != 0) {
        co_return fail(ErrorKind::refused, "the broker did not describe the settings");
    }
    BrokerProperties settings;
    for (const auto& entry : answer.front().entries) {
        settings[entry.name] = entry.value.value_or("");
    }
    co_return settings;
}

}  // namespace

struct SymptomWatch::State : std::enable_shared_from_this<State> {
    // What is known about one JVM.
    struct Jvm {
        WallTime started;
        SteadyTime last_unready;
        JvmSetup setup = {};
        GaugeHistories gauges = {};
        ClientHistory clients = {};
        VoterHistory voter = {};
        CpuHistory cpu = {};
        RemoteStorageHistory remote = {};
        EarlyExpiry expiry = {};
        SteadyTime next_cpu_reading{};
        std::vector<agent_api::Symptom> of_connections = {};
        SteadyTime next_check{};
        SteadyTime next_limits{};
        agent_api::ControllerPorts controller_ports = {};
        SteadyTime next_port_test{};
        std::optional<kafka::Connection> connection = {};
    };
    Parts parts;
    net::steady_timer timer;
    std::shared_ptr<Jvm> jvm;  // It is null while none runs.
    bool is_checking = false;
    DiskProbes disks;
    LogDigest log;
    std::set<std::string> warned;  // the codes that append_warnings() has last given to the node
    std::shared_ptr<const agent_api::Symptoms> symptoms = std::make_shared<agent_api::Symptoms>();

    explicit State(Parts given) : parts(std::move(given)), timer(parts.loop) {}

    void wait() {
        timer.expires_after(kSymptomPeriod);
        timer.async_wait([self = shared_from_this()](boost::system::error_code error) {
            if (!error) {
                self->gather();
                self->wait();
            }
        });
    }

    // If the broker does not answer, the last known limits stay in use.
    static net::awaitable<void> check(std::shared_ptr<State> self, std::shared_ptr<Jvm> jvm) {
        const auto identity = self->parts.node.identity();
        if (jvm->setup.directories.empty()) {
            jvm->setup = co_await run_blocking(self->parts.reader,
                                               [folders = self->parts.folders, identity] {
                                                   return read_jvm_setup(folders, identity);
                                               });
        }
        if (identity.role != Role::kafka || !self->parts.node.served()) {
            co_return;
        }
        const auto now = self->parts.clock.steady();
        if (now >= jvm->next_limits || !jvm->connection || !jvm->of_connections.empty()) {
            jvm->next_limits = now + kLimitsPeriod;
            kafka::DescribeConfigs request{
                .resources = {{{kafka::ResourceType::broker, std::to_string(identity.id)},
                               jvm->setup.limits.keys()}}};
            if (const auto settings =
                    co_await ask_own_settings(&jvm->connection, identity, std::move(request))) {
                jvm->setup.limits = read_connection_limits(*settings);
            }
        }
        for (const auto& topic : jvm->clients.topics_with_large_batches()) {
            constexpr const char* kKey = "max.message.bytes";
            kafka::DescribeConfigs request{.resources = {{{kafka::ResourceType::topic, topic},
                                                          std::vector<std::string>{kKey}}}};
            auto settings =
                co_await ask_own_settings(&jvm->connection, identity, std::move(request));
            if (!settings) {
                break;
            }
            jvm->clients.set_batch_limit(topic, parse_integer((*settings)[kKey]));
        }
        jvm->of_connections =
            co_await run_blocking(self->parts.reader, [limits = jvm->setup.limits] {
                return limits.has_any() ? check_connections(limits)
                                        : std::vector<agent_api::Symptom>();
            });
    }

    // A failure is tested again at once, because a controller that restarts causes one too.
    static net::awaitable<void> test_ports(std::shared_ptr<State> self, std::shared_ptr<Jvm> jvm) {
        const auto ports = co_await test_controller_ports(self->parts.folders, self->parts.reader);
        if (ports && ports->tested == 0) {
            jvm->controller_ports = *ports;
            co_return;  // It has only one listener for as long as this JVM runs.
        }
        jvm->controller_ports = ports.value_or(agent_api::ControllerPorts{});
        jvm->next_port_test = self->parts.clock.steady() +
                              (ports && !ports->failed.empty() ? kSymptomPeriod : kOpenPortsPeriod);
    }

    static net::awaitable<void> read_cpu(std::shared_ptr<State> self, std::shared_ptr<Jvm> jvm,
                                         pid_t pid) {
        auto reading =
            co_await run_blocking(self->parts.reader, [pid] { return read_cpu_groups(pid); });
        const auto now = self->parts.clock.steady();
        jvm->cpu.add(std::move(reading), now);
        jvm->next_cpu_reading = now + kCpuPeriod;
    }

    void gather_from_jvm(agent_api::Symptoms& next, SteadyTime now) {
        if (now >= jvm->next_port_test && parts.node.identity().role != Role::zookeeper) {
            jvm->next_port_test = SteadyTime::max();
            net::co_spawn(parts.loop, test_ports(shared_from_this(), jvm), net::detached);
        }
        if (!is_checking && now >= jvm->next_check) {
            is_checking = true;
            jvm->next_check = now + kConnectionsPeriod;
            net::co_spawn(parts.loop, check(shared_from_this(), jvm),
                          [self = shared_from_this()](const std::exception_ptr& /*failure*/) {
                              self->is_checking = false;
                          });
        }
        next.jvm_started = jvm->started;
        if (auto symptom = jvm->remote.loading(now)) {
            next.found.push_back(*std::move(symptom));
        }
        // A JVM that starts or stops has errors and odd gauges that mean nothing.
        if (parts.node.state() != agent::State::serving &&
            parts.node.state() != agent::State::frozen) {
            jvm->last_unready = now;
            return;
        }
        const auto report = parts.node.report();
        const SymptomSubject node{report.name, report.id, report.pid, report.heap_bytes,
                                  parts.node.identity().deployment == Deployment::kubernetes};
        std::ranges::copy(jvm->of_connections, std::back_inserter(next.found));
        std::ranges::move(jvm->gauges.symptoms(node, log, now), std::back_inserter(next.found));
        log.append_symptoms(next.found, node, now);
        jvm->remote.append_failures(next.found, node.name, now);
        jvm->expiry.append_symptoms(next.found, now);
        if (jvm->setup.quiet_log) {
            next.found.push_back(*jvm->setup.quiet_log);
        }
        if (auto symptom = jvm->voter.symptom(jvm->controller_ports.used, now)) {
            next.found.push_back(*std::move(symptom));
        }
        if (now >= jvm->next_cpu_reading) {
            jvm->next_cpu_reading = SteadyTime::max();
            net::co_spawn(parts.loop,
                          read_cpu(shared_from_this(), jvm, static_cast<pid_t>(report.pid)),
                          net::detached);
        }
        jvm->remote.explain(next.found, parts.facts.dirs, now);
        jvm->cpu.explain(next.found, node, report.ready);
        next.produce_ms = jvm->gauges.produce_ms(now);
        next.completes_writes = jvm->gauges.completes_writes(now);
        next.clients = jvm->clients.report(now);
        const auto read =
            std::max(jvm->gauges.last_read().value_or(SteadyTime{}), jvm->last_unready);
        if (parts.node.identity().role == Role::kafka && now - read > kGaugesMissed) {
            next.found.push_back(
                {.code = "GAUGES_UNKNOWN",
                 .reason = "the agent cannot read Kafka's gauges, so failures may go unreported",
                 .next_step = fmt::format("run `ballast jmx {}` to see the error", node.name)});
        }
    }

    void gather() {
        const auto now = parts.clock.steady();
        auto next = std::make_shared<agent_api::Symptoms>();
        next->disks =
            disks.update(jvm ? jvm->setup.directories : std::vector<std::filesystem::path>(), now);
        next->found = find_hung_disks(next->disks);
        next->controller_ports = jvm ? jvm->controller_ports : agent_api::ControllerPorts{};
        if (jvm) {
            gather_from_jvm(*next, now);
        }
        symptoms = std::move(next);
    }
};

SymptomWatch::SymptomWatch(Parts parts) : state_(std::make_shared<State>(std::move(parts))) {
    state_->wait();
}

SymptomWatch::~SymptomWatch() {
    state_->timer.cancel();
}

void SymptomWatch::start(WallTime jvm_started) {
    state_->jvm = std::make_shared<State::Jvm>(jvm_started, state_->parts.clock.steady());
}

void SymptomWatch::stop() {
    state_->jvm.reset();
    state_->log.forget_jvm();
    state_->gather();
}

void SymptomWatch::on_entry(const LogEntry& entry) {
    const auto now = state_->parts.clock.steady();
    state_->log.add(entry, now);
    if (const auto& jvm = state_->jvm) {
        add_log_entry(entry, now, jvm->clients, jvm->remote, jvm->expiry);
    }
}

void SymptomWatch::on_readings(JvmReadings readings) {
    const auto& jvm = state_->jvm;
    if (!jvm) {
        return;
    }
    jvm->gauges.add(std::move(readings.gauges));
    if (readings.clients) {
        jvm->clients.add(*readings.clients);
    }
    if (readings.voter) {
        jvm->voter.add(*readings.voter, state_->parts.clock.steady());
    }
    if (readings.clients && readings.clients->traffic) {
        state_->gather();  // An operation waits for this reading.
    }
}

void SymptomWatch::describe(NodeReport& report) const {
    report.symptoms = state_->symptoms;
    std::erase_if(report.conditions, [&](const ActiveCondition& condition) {
        const auto& code = condition.finding.code;
        return state_->warned.contains(code) &&
               std::ranges::count(report.symptoms->found, code, &agent_api::Symptom::code) == 0;
    });
}

void SymptomWatch::append_warnings(std::vector<Finding>& findings) {
    state_->warned.clear();
    const auto id = state_->parts.node.identity().id;
    for (const auto& symptom : state_->symptoms->found) {
        if (symptom.severity != agent_api::kInformation && !symptom.unreachable_broker &&
            symptom.damaged_broker.value_or(id) == id &&
            std::ranges::count(findings, symptom.code, &Finding::code) == 0) {
            state_->warned.insert(symptom.code);
            findings.push_back(
                {.code = symptom.code, .reason = symptom.reason, .next_step = symptom.next_step});
        }
    }
}

}  // namespace ballast::agent
