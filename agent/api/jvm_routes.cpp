#include "agent/api/jvm_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <memory>
#include <utility>

#include "agent/api/jmx_json.hpp"
#include "agent/api/rule_check_json.hpp"
#include "agent/metrics/collection/rule_source.hpp"
#include "agent/metrics/collection/rule_trial.hpp"
#include "agent/metrics/rules/object_name_pattern.hpp"
#include "agent/relay/turns.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::agent {

namespace net = boost::asio;
using http::Request;
using http::Response;
using std::chrono::milliseconds;

namespace {

constexpr milliseconds kBrowseLimit{10'000};
constexpr milliseconds kCheckLimit{20'000};
constexpr milliseconds kGoodbye{500};
constexpr std::size_t kWaiting = 8;
constexpr std::int64_t kMostBeans = 10'000;  // in one answer
constexpr std::size_t kMostAttributes = 100;

// Shared by the handlers of both routes.
struct Desk {
    ApiParts& parts;
    Turns turns{kWaiting};
};

// Errors: unreachable (code NO_JVM).
Result<jmx::JmxTarget> jvm_of(const ApiParts& parts) {
    const auto report = parts.node.report();
    if (report.pid == 0 || parts.collector == nullptr) {
        return fail(
            ErrorKind::unreachable,
            fmt::format("{} is {}: there is no running JVM to query", report.name, report.state),
            "NO_JVM");
    }
    return jmx::LocalJvm{report.pid};
}

net::awaitable<Response> browse(net::any_io_executor executor, const Clock& clock,
                                jmx::JmxTarget jvm, jmx::BeanQuestion question) {
    jmx::JmxClient client(executor, std::move(jvm));
    const auto page = co_await jmx::browse(client, clock, std::move(question), kBrowseLimit);
    co_await client.close(kGoodbye);
    co_return page ? http::json_response(to_json_value(*page)) : http::error_response(page.error());
}

net::awaitable<Response> check(net::any_io_executor executor, const Clock& clock,
                               jmx::JmxTarget jvm, std::string text) {
    auto read = metrics::read_configuration(text, "", metrics::environment);
    if (!read) {
        co_return http::json_response(wrong_rules(read.error()));
    }
    const auto configuration = std::make_shared<const metrics::Configuration>(*std::move(read));
    const auto trial = co_await metrics::try_rules(configuration, std::move(executor), clock,
                                                   std::move(jvm), kCheckLimit);
    co_return trial ? http::json_response(checked_rules(configuration->warnings, *trial))
                    : http::error_response(trial.error());
}

// Runs the work on the collector's thread when its turn has come.
template <class Work>
net::awaitable<Response> on_thread(std::shared_ptr<Desk> desk, Work work) {
    auto& parts = desk->parts;
    const auto turn = co_await desk->turns.take();
    const auto jvm = turn ? jvm_of(parts) : std::unexpected(turn.error());
    if (!jvm) {
        co_return http::error_response(jvm.error());
    }
    const net::any_io_executor executor = parts.collector->thread().get_executor();
    co_return co_await run_on(executor, work(executor, parts.clock, *jvm));
}

net::awaitable<Response> get_jmx(std::shared_ptr<Desk> desk, Request request) {
    const auto question = parse_jmx_query(request);
    if (!question) {
        co_return http::error_response(question.error());
    }
    co_return co_await on_thread(std::move(desk), [&](net::any_io_executor executor,
                                                      const Clock& clock, jmx::JmxTarget jvm) {
        return browse(std::move(executor), clock, std::move(jvm), *question);
    });
}

net::awaitable<Response> post_check(std::shared_ptr<Desk> desk, Request request) {
    co_return co_await on_thread(std::move(desk), [&](net::any_io_executor executor,
                                                      const Clock& clock, jmx::JmxTarget jvm) {
        return check(std::move(executor), clock, std::move(jvm), std::move(request.body));
    });
}

}  // namespace

Result<jmx::BeanQuestion> parse_jmx_query(const Request& request) {
    jmx::BeanQuestion question;
    for (const auto& [name, value] : request.query) {
        if (name == "pattern") {
            TRY(const auto pattern, metrics::ObjectNamePattern::parse(value));
            question.pattern = pattern.text();
        } else if (name == "after") {
            question.after = value;
        } else if (name == "limit") {
            const auto number = parse_integer(value);
            if (!number || *number < 1 || *number > kMostBeans) {
                return fail(ErrorKind::invalid,
                            fmt::format("limit: must be a number from 1 to {}", kMostBeans));
            }
            question.most = static_cast<std::size_t>(*number);
        } else if (name != "attribute") {
            return fail(ErrorKind::invalid, name +
                                                ": unknown parameter; valid parameters are "
                                                "pattern, attribute, after and limit");
        }
    }
    if (const auto given = request.lists.find("attribute"); given != request.lists.end()) {
        question.attributes = given->second;
    }
    if (question.attributes.size() > kMostAttributes) {
        return fail(ErrorKind::invalid,
                    fmt::format("attribute: at most {} attributes are allowed", kMostAttributes));
    }
    return question;
}

std::vector<http::Route> make_jvm_routes(ApiParts& parts) {
    const auto desk = std::make_shared<Desk>(parts);
    return {{.method = "GET",
             .pattern = "/v1/jmx",
             .least = http::Role::viewer,
             .handler = [desk](Request request) { return get_jmx(desk, std::move(request)); },
             .repeats = {"attribute"}},
            {.method = "POST",
             .pattern = "/v1/metrics/check",
             .least = http::Role::viewer,
             .handler = [desk](Request request) { return post_check(desk, std::move(request)); },
             .body_limit = yaml::kMaxBytes,
             .takes = "application/yaml",
             .only_reads = true}};
}

}  // namespace ballast::agent
