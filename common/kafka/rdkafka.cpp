#include "common/kafka/rdkafka.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/kafka/api.hpp"

namespace ballast::kafka {
namespace {

// What to do next, for the errors that a person meets at the command line.
struct NextStep {
    rd_kafka_resp_err_t code;
    ErrorKind kind;
    const char* hint;
};
constexpr std::array<NextStep, 14> kNextSteps{{
    {RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN, ErrorKind::unreachable,
     "check that the cluster is running with `ballast status`"},
    {RD_KAFKA_RESP_ERR__TRANSPORT, ErrorKind::unreachable,
     "check that the cluster is running with `ballast status`"},
    {RD_KAFKA_RESP_ERR__RESOLVE, ErrorKind::unreachable, "check the bootstrap address"},
    {RD_KAFKA_RESP_ERR__TIMED_OUT, ErrorKind::timed_out,
     "see `ballast status`: a broker or the controller may be starting"},
    {RD_KAFKA_RESP_ERR_REQUEST_TIMED_OUT, ErrorKind::timed_out,
     "the request may still succeed: check `ballast topic list` before you retry"},
    {RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS, ErrorKind::refused,
     "`ballast topic describe` shows the existing topic; a pending deletion completes when all "
     "brokers with its replicas are running"},
    {RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART, ErrorKind::not_found,
     "`ballast topic list` shows the existing topics"},
    {RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC, ErrorKind::not_found,
     "`ballast topic list` shows the existing topics"},
    {RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED, ErrorKind::refused,
     "check the ACLs; unauthenticated clients have the principal User:ANONYMOUS"},
    {RD_KAFKA_RESP_ERR_INVALID_REPLICATION_FACTOR, ErrorKind::refused,
     "the replication factor cannot exceed the number of registered brokers"},
    {RD_KAFKA_RESP_ERR_INVALID_PARTITIONS, ErrorKind::invalid,
     "a topic needs at least 1 partition"},
    {RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION, ErrorKind::invalid,
     "a topic name has 1-249 letters, digits, '.', '_' or '-'"},
    {RD_KAFKA_RESP_ERR_INVALID_CONFIG, ErrorKind::invalid,
     "see \"Topic Configs\" in Kafka's documentation for the valid keys"},
    {RD_KAFKA_RESP_ERR__INVALID_ARG, ErrorKind::invalid, "correct the argument"},
}};

}  // namespace

std::string error_code(rd_kafka_resp_err_t code) {
    // librdkafka's own errors are negative; their names begin with '_'.
    std::string name = code > 0 ? error_name(static_cast<std::int16_t>(code))
                                : std::string(rd_kafka_err2name(code));
    return name.erase(0, name.find_first_not_of('_'));
}

std::unexpected<Error> kafka_error(rd_kafka_resp_err_t code, const char* text,
                                   const std::string& what) {
    std::string_view reason = text != nullptr && *text != '\0' ? text : rd_kafka_err2str(code);
    for (const std::string_view origin : {"Local: ", "Broker: "}) {
        if (reason.starts_with(origin)) {
            reason.remove_prefix(origin.size());
        }
    }
    std::string message = fmt::format("{}: {}", what, reason);
    const auto row = std::ranges::find(kNextSteps, code, &NextStep::code);
    if (row == kNextSteps.end()) {
        return fail(ErrorKind::refused, std::move(message), error_code(code));
    }
    return fail(row->kind, fmt::format("{} ({})", message, row->hint), error_code(code));
}

Result<ClientConfig> make_config(
    const std::string& bootstrap,
    std::initializer_list<std::pair<const char*, std::string>> settings,
    const ClientSettings& more) {
    if (bootstrap.empty()) {
        return fail(ErrorKind::invalid,
                    "the bootstrap address is missing: specify HOST:PORT[,HOST:PORT...]");
    }
    ClientConfig config(rd_kafka_conf_new());
    ErrorText text{};
    const auto set = [&](const char* key, const std::string& value) {
        return rd_kafka_conf_set(config.get(), key, value.c_str(), text.data(), text.size()) ==
               RD_KAFKA_CONF_OK;
    };
    // It reconnects as Kafka's own clients do: librdkafka would wait up to 10 s.
    bool good = set("bootstrap.servers", bootstrap) && set("client.id", "ballast") &&
                set("socket.connection.setup.timeout.ms", "5000") &&
                set("reconnect.backoff.ms", "50") && set("reconnect.backoff.max.ms", "1000") &&
                // Nobody gets a topic by asking for it, or by writing to one that was deleted.
                set("allow.auto.create.topics", "false") && set("log_level", "0");
    for (const auto& [key, value] : settings) {
        good = good && (value.empty() || set(key, value));
    }
    for (const auto& [key, value] : more) {
        good = good && set(key.c_str(), value);
    }
    if (!good) {
        return fail(ErrorKind::invalid, text.data());
    }
    // Its log would go to stderr; what matters comes back as an error.
    rd_kafka_conf_set_log_cb(config.get(), [](const rd_kafka_t*, int, const char*, const char*) {});
    return config;
}

Result<Client> open_client(rd_kafka_type_t type, ClientConfig config) {
    ErrorText text{};
    Client client(rd_kafka_new(type, config.get(), text.data(), text.size()));
    if (!client) {
        return fail(ErrorKind::invalid,
                    fmt::format("cannot create a Kafka client: {}", text.data()));
    }
    static_cast<void>(config.release());  // the client owns it now
    return client;
}

}  // namespace ballast::kafka
