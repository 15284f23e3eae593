#include "agent/watch/certificate_fetch.hpp"

#include <chrono>
#include <utility>

#include "agent/secrets/renewed_certificate.hpp"
#include "agent/start/ask_coordinator.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/ports.hpp"
#include "common/http/client.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "common/tls/lifetimes.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {
namespace {

// The request has no client certificate, so that it also works after the node's has expired.
boost::asio::awaitable<Result<bool>> fetch_certificate_once(const CertificateFetch& parts) {
    constexpr std::chrono::seconds kFetchLimit{5};
    const auto own = tls::files_of(parts.folders);
    http::Endpoint coordinator{.address = {}, .port = ports::kCoordinatorTls};
    CO_TRY(const auto context, co_await run_blocking(parts.disk, [&] {
               coordinator.address = coordinator_address(parts.folders, "");
               return tls::client_context({.ca = own.ca, .certificate = {}, .key = {}});
           }));
    http::ClientRequest question{.target = "/v1/certificates/renewed/" + parts.node, .body = {}};
    CO_TRY(const auto response,
           co_await http::request(coordinator, context, std::move(question), kFetchLimit));
    if (response.status != 200) {
        co_return std::unexpected(http::to_error(response));
    }
    CO_TRY(const auto answer, parse_json(response.body));
    CO_TRY(const auto certificate, JsonView(answer).string("certificate"));
    co_return co_await run_blocking(parts.disk, [&] {
        return take_renewed_certificate(own, certificate, SystemClock().wall());
    });
}

}  // namespace

boost::asio::awaitable<void> fetch_renewed_certificates(CertificateFetch parts) {
    constexpr std::chrono::seconds kLookPeriod{3};
    constexpr int kLooksBetweenQuestions = 10;
    std::string logged;
    for (int looks = 0;; looks = (looks + 1) % kLooksBetweenQuestions) {
        co_await async_pause(kLookPeriod);
        const bool is_due = co_await run_blocking(parts.disk, [&parts] {
            const auto validity =
                tls::validity(read_file(parts.folders.certificate()).value_or(""));
            return validity && tls::is_renewal_due(*validity, SystemClock().wall());
        });
        if (!is_due && looks != 0) {
            continue;
        }
        const auto fetched = co_await fetch_certificate_once(parts);
        const auto problem = fetched || !is_due ? "" : fetched.error().message;
        if (std::exchange(logged, problem) != problem && !problem.empty()) {
            parts.log("cannot get a renewed certificate from the coordinator: " + problem);
        }
    }
}

}  // namespace ballast::agent
