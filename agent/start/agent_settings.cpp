#include "agent/start/agent_settings.hpp"

#include "agent/agent.hpp"
#include "agent/facts/java_version.hpp"
#include "agent/metrics/collection/rule_source.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/chosen_java.hpp"
#include "common/base/files.hpp"
#include "common/cluster/roles.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

AgentSettings agent_settings(const NodeFolder& folders, const NodeIdentity& identity,
                             const document::Document& document) {
    const auto java = with_java(folders, identity, document).java_home;
    return {.log_format = document.logging.format == "json" ? LogFormat::json : LogFormat::text,
            .rules = runs_kafka(identity.role) ? document.metrics.kafka_rules
                                               : document.metrics.server_rules,
            .web = document.metrics.web,
            .java_home = java,
            .java_version = read_java_version(java).text,
            .revision = document::revision(document)};
}

Result<void> check_new_metrics_files(const AgentSettings& present, const AgentSettings& next) {
    constexpr std::size_t kLargestFile = std::size_t{1} << 20U;
    if (!next.rules.empty() && next.rules != present.rules) {
        TRY(const auto text, read_file(next.rules, kLargestFile));
        if (const auto rules =
                metrics::read_configuration(text, next.rules.string(), metrics::environment);
            !rules) {
            return fail(ErrorKind::invalid, to_string(rules.error().front()));
        }
    }
    if (!next.web.empty() && next.web != present.web) {
        TRY(const auto text, read_file(next.web, kLargestFile));
        TRY(const auto config, web::parse_web_config(text, next.web));
        if (config.tls) {
            TRY_VOID(tls::server_context(*config.tls));
        }
    }
    return {};
}

boost::asio::awaitable<void> Agent::reload_settings() {
    const auto next =
        co_await run_blocking(disk_, [inputs = preparation()]() -> Result<AgentSettings> {
            TRY(const auto document, load_accepted(inputs.folders));
            return agent_settings(inputs.folders, inputs.identity, document);
        });
    if (!next) {
        co_return;  // The preparation reports it.
    }
    intake_.set_format(next->log_format);
    servers_.set_web_file(next->web);
    if (next->rules != in_.settings.rules) {
        collector_.set_rules(in_.identity.role, next->rules);
    }
    in_.versions.java = next->java_version;
    in_.accepted_revision = next->revision;
    in_.settings = *next;
}

}  // namespace ballast::agent
