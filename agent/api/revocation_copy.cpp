#include "agent/api/revocation_copy.hpp"

#include <json/value.h>

#include <utility>

#include "agent/config/listener_security.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/secrets/agent_credentials.hpp"
#include "common/agent_api/revocation_obstacles.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/node_state.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

std::filesystem::path folder_of_classes(const std::filesystem::path& secrets) {
    return secrets / kExtensions / "ballast";
}

constexpr const char* kOperatorRevoked =
    "this operator certificate was revoked; ask an administrator for a new operator bundle";

class BodyUntilRevoked final : public http::BodyWriter {
  public:
    BodyUntilRevoked(http::BodyWriter& body, const RevocationCopy& copy, http::Peer peer)
        : body_(body), copy_(copy), peer_(std::move(peer)) {}

    Result<void> check() const {
        return copy_.refuses(peer_) ? fail(ErrorKind::refused, kOperatorRevoked, "UNAUTHENTICATED")
                                    : Result<void>();
    }
    boost::asio::awaitable<Result<void>> write(std::string bytes) override {
        CO_TRY_VOID(check());
        co_return co_await body_.write(std::move(bytes));
    }

  private:
    http::BodyWriter& body_;
    const RevocationCopy& copy_;
    http::Peer peer_;
};

boost::asio::awaitable<Result<void>> stream_until_revoked(const RevocationCopy& copy,
                                                          http::StreamHandler handler,
                                                          http::Request request,
                                                          http::BodyWriter& body) {
    BodyUntilRevoked checked(body, copy, request.peer);
    CO_TRY_VOID(checked.check());
    co_return co_await handler(std::move(request), checked);
}

boost::asio::awaitable<http::Response> refuse_revoked_operator() {
    co_return http::error_response(401, "UNAUTHENTICATED", kOperatorRevoked);
}

}  // namespace

RevocationCopy::RevocationCopy(const NodeFolder& folders, const NodeIdentity& node,
                               boost::asio::thread_pool& disk)
    : file_(folders.state() / "revocations.txt"),
      secrets_(node.secrets_dir),
      is_broker_(node.role == Role::kafka),
      disk_(disk) {
    if (auto stored = parse_revocations(read_file(file_).value_or(""))) {
        hold(*std::move(stored));
        stored_digest_ = digest_;
    }
    // What a running JVM was given is newer, if the disk was full.
    if (auto given = parse_revocations(
            read_file(folder_of_classes(secrets_) / "revocations").value_or(""))) {
        merge_revocations(*given, list_.value_or(Revocations{}));
        hold(*std::move(given));
    }
    if (const auto document = load_accepted(folders)) {
        expect(*document);
    }
}

std::vector<http::Route> RevocationCopy::routes() {
    return {{.method = "GET",
             .pattern = "/v1/revocations",
             .least = http::Role::node,
             .handler = http::Handler([this](const http::Request&) { return get(); })},
            {.method = "POST",
             .pattern = "/v1/revocations",
             .handler =
                 http::Handler([this](http::Request request) { return post(std::move(request)); }),
             .body_limit = kLargestRevocations,
             .takes = "text/plain"}};
}

bool RevocationCopy::refuses(const http::Peer& peer) const {
    return peer.role == http::Role::operator_ && list_ && is_operator_revoked(*list_, peer.name);
}

std::vector<http::Route> RevocationCopy::guard(std::vector<http::Route> routes) const {
    for (auto& route : routes) {
        if (auto* const whole = std::get_if<http::Handler>(&route.handler)) {
            *whole = [this, inner = std::move(*whole)](http::Request request) {
                if (refuses(request.peer)) {
                    return refuse_revoked_operator();
                }
                request.peer.name = name_in_subject(request.peer.name);
                return inner(std::move(request));
            };
        } else {
            auto& stream = std::get<http::StreamHandler>(route.handler);
            stream = [this, inner = std::move(stream)](http::Request request,
                                                       http::BodyWriter& body) {
                return stream_until_revoked(*this, inner, std::move(request), body);
            };
        }
    }
    return routes;
}

void RevocationCopy::describe(agent_api::NodeReport& report) const {
    report.revocations_held = digest_;
    if (auto found = obstacle(report); !found.empty()) {
        report.revocations_obstacle = std::move(found);
    }
}

// The proof is on tmpfs, so this does not block. It reads "PID:START_TICKS asked|cached DIGEST".
std::string RevocationCopy::obstacle(const agent_api::NodeReport& report) const {
    namespace obstacles = agent_api::revocation_obstacle;
    if (has_own_builder_) {
        return obstacles::kOwnBuilder;
    }
    if (!has_checked_listener_ || report.incarnation.empty()) {
        return {};
    }
    const auto proof = read_file(folder_of_classes(secrets_) / "revocations-enforced").value_or("");
    const auto fields = split(proof, ' ');
    if (fields.size() != 3 || !report.incarnation.starts_with(std::string(fields[0]) + ":")) {
        // A JVM loads the list before it accepts a client.
        const bool is_starting =
            report.state == node_state::kStarting || report.state == node_state::kRecovering;
        return is_starting ? "" : obstacles::kNeedsRestart;
    }
    if (fields[1] != "asked") {
        return obstacles::kCachedPrincipal;
    }
    return fields[2] == digest_ ? "" : obstacles::kNotLoaded;
}

void RevocationCopy::hold(Revocations list) {
    text_ = revocations_text(list);
    digest_ = revocations_digest(list);
    list_ = std::move(list);
}

boost::asio::awaitable<Result<void>> RevocationCopy::take(Revocations list, std::string replaces) {
    if (list_ && replaces != digest_) {
        merge_revocations(list, *list_);
    }
    hold(std::move(list));
    co_return co_await repair();
}

boost::asio::awaitable<Result<void>> RevocationCopy::repair() {
    const auto given = give_to_jvm();
    if (stored_digest_ != digest_) {
        const auto digest = digest_;
        const auto text = text_;
        CO_TRY_VOID(co_await run_blocking(
            disk_, [this, &text] { return write_file_durably(file_, text, kPrivateFile); }));
        stored_digest_ = digest;
    }
    co_return given;
}

void RevocationCopy::expect(const document::Document& document) {
    has_checked_listener_ = has_own_builder_ = false;
    for (const auto& listener : document.kafka.listeners) {
        for (const auto& way : document::by_authentication(listener)) {
            if (is_broker_ && document::gets_client_builder(document, listener)) {
                has_checked_listener_ = true;
            } else if (is_broker_ &&
                       (way.authentication == "mtls" || document::uses_password(way))) {
                has_own_builder_ = true;
            }
        }
    }
}

Result<void> RevocationCopy::give_to_jvm() const {
    if (!list_ || !has_checked_listener_) {
        return {};
    }
    const auto folder = folder_of_classes(secrets_);
    TRY_VOID(make_secrets_folder(secrets_));
    TRY_VOID(make_folders(folder, kPrivateFolder));
    TRY_VOID(update_file_durably(folder / "revocations", text_, kPrivateFile));
    return {};
}

boost::asio::awaitable<http::Response> RevocationCopy::get() const {
    if (!list_) {
        co_return http::error_response(
            {ErrorKind::not_found, "this node has no list of revoked users", {}});
    }
    co_return http::Response{.content_type = "text/plain", .body = text_};
}

boost::asio::awaitable<http::Response> RevocationCopy::post(http::Request request) {
    auto list = parse_revocations(request.body);
    if (!list) {
        co_return http::error_response(list.error());
    }
    const auto replaces = request.query["replaces"];
    const auto taken = co_await take(*std::move(list), replaces);
    co_return taken ? http::json_response(Json::objectValue) : http::error_response(taken.error());
}

}  // namespace ballast::agent
