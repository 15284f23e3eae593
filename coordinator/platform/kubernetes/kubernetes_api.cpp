#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/http/target.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kAnswer{10};
constexpr std::size_t kSmallFile = std::size_t{64} << 10U;
constexpr JsonLimits kAnswerLimits{.bytes = std::size_t{16} << 20U, .depth = 64};

struct Method {
    const char* verb;
    const char* method;
};
constexpr std::array<Method, 6> kMethods{{{"get", "GET"},
                                          {"list", "GET"},
                                          {"create", "POST"},
                                          {"update", "PUT"},
                                          {"patch", "PATCH"},
                                          {"delete", "DELETE"}}};

const Method& method_of(KubernetesVerb verb) {
    return kMethods[std::to_underlying(verb)];
}

// "secrets demo-ca", "statefulsets/scale demo-kafka".
std::string thing(const KubernetesCall& call) {
    return fmt::format("{}{}{}{}{}", call.resource.name, call.resource.part.empty() ? "" : "/",
                       call.resource.part, call.name.empty() ? "" : " ", call.name);
}

std::string target_of(const KubernetesCall& call, const std::string& name_space) {
    const auto& resource = call.resource;
    auto path =
        fmt::format("{}/{}{}", resource.group,
                    resource.in_namespace ? "namespaces/" + name_space + "/" : "", resource.name);
    for (const std::string_view more : {std::string_view(call.name), resource.part}) {
        if (!more.empty()) {
            path.append("/").append(more);
        }
    }
    return http::make_target(path, call.query);
}

// Of an answer of kind Status.
std::string words_of(const http::Response& response) {
    const auto status = parse_json(response.body);
    const auto words = status ? JsonView(*status).string_or("message", "") : std::string();
    return words && !words->empty() ? *words : fmt::format("status {}", response.status);
}

}  // namespace

Json::Value labels_of(const std::string& cluster) {
    Json::Value labels;
    labels[kInstanceLabel] = cluster;
    labels["app.kubernetes.io/managed-by"] = "ballast-coordinator";
    return labels;
}

Json::Value state_annotations() {
    return json_object({{"argocd.argoproj.io/compare-options", "IgnoreExtraneous"},
                        {"argocd.argoproj.io/sync-options", "Prune=false,Delete=false"}});
}

bool is_made_by_coordinator(const Json::Value& object, const std::string& cluster) {
    const auto own = labels_of(cluster);
    return std::ranges::all_of(own.getMemberNames(), [&](const std::string& label) {
        return object["metadata"]["labels"][label] == own[label];
    });
}

Json::Value new_config_map(const std::string& cluster, const std::string& name) {
    Json::Value object;
    object["apiVersion"] = "v1";
    object["kind"] = "ConfigMap";
    object["metadata"]["name"] = name;
    object["metadata"]["labels"] = labels_of(cluster);
    object["metadata"]["annotations"] = state_annotations();
    return object;
}

Result<KubernetesApi::Place> KubernetesApi::place_of_pod() {
    const char* host = std::getenv("KUBERNETES_SERVICE_HOST");
    const char* port = std::getenv("KUBERNETES_SERVICE_PORT");
    const auto number = port == nullptr ? std::nullopt : parse_integer(port);
    if (host == nullptr || !number || *number < 1 || *number > 65'535) {
        return fail(ErrorKind::invalid,
                    "the coordinator is not running in a Kubernetes pod: KUBERNETES_SERVICE_HOST "
                    "and KUBERNETES_SERVICE_PORT are not set");
    }
    return Place{.server = {.address = host, .port = static_cast<std::uint16_t>(*number)}};
}

Result<KubernetesApi> KubernetesApi::open(Place place) {
    TRY(auto name_space,
        in_context(read_file(place.account / "namespace", kSmallFile),
                   "the pod has no service account (automountServiceAccountToken must be true)"));
    return KubernetesApi(std::move(place), std::string(trim(name_space)));
}

net::awaitable<Result<Json::Value>> KubernetesApi::ask(KubernetesCall call) const {
    // Read at each use: kubelet changes both files while the pod runs.
    CO_TRY(const auto token, read_file(place_.account / "token", kSmallFile));
    CO_TRY(auto context, tls::client_context({.ca = place_.account / file_name::kCaCertificate}));
    const bool patches = call.verb == KubernetesVerb::patch;
    http::ClientRequest request{
        .method = method_of(call.verb).method,
        .target = target_of(call, name_space_),
        .body = call.body.isNull() ? std::string() : to_json(call.body),
        .content_type = patches ? "application/merge-patch+json" : "application/json",
        .headers = {{"Authorization", "Bearer " + std::string(trim(token))},
                    {"Accept", "application/json"}}};
    auto response =
        co_await http::request(place_.server, std::move(context), std::move(request), kAnswer);
    if (!response) {
        co_return std::unexpected(
            in_context(std::move(response).error(), "the Kubernetes API server"));
    }
    if (response->status >= 300) {
        co_return std::unexpected(explain(call, *response));
    }
    co_return parse_json(response->body, kAnswerLimits);
}

net::awaitable<Result<Json::Value>> KubernetesApi::find(KubernetesResource resource,
                                                        std::string name) const {
    auto object = co_await ask({.resource = resource, .name = std::move(name)});
    co_return !object && object.error().kind == ErrorKind::not_found ? Json::Value()
                                                                     : std::move(object);
}

net::awaitable<Result<Json::Value>> KubernetesApi::list_of(KubernetesResource resource,
                                                           std::string cluster) const {
    // A parent chart's other subcharts have the same instance label.
    const auto selector =
        fmt::format("app.kubernetes.io/name=ballast,{}={}", kInstanceLabel, cluster);
    CO_TRY(auto list, co_await ask({.verb = KubernetesVerb::list,
                                    .resource = resource,
                                    .query = {{"labelSelector", selector}}}));
    co_return std::move(list["items"]);
}

net::awaitable<Result<void>> KubernetesApi::patch(KubernetesResource resource, std::string name,
                                                  Json::Value change) const {
    CO_TRY_VOID(co_await ask({.verb = KubernetesVerb::patch,
                              .resource = resource,
                              .name = std::move(name),
                              .body = std::move(change)}));
    co_return Result<void>{};
}

net::awaitable<Result<void>> KubernetesApi::remove(KubernetesResource resource, Json::Value object,
                                                   Json::Value options) const {
    options["preconditions"]["uid"] = object["metadata"]["uid"];
    const auto removed = co_await ask({.verb = KubernetesVerb::remove,
                                       .resource = resource,
                                       .name = name_of(object),
                                       .body = std::move(options)});
    const bool is_gone = removed || removed.error().code == kConflict ||
                         removed.error().kind == ErrorKind::not_found;
    co_return is_gone ? Result<void>() : std::unexpected(removed.error());
}

Error KubernetesApi::explain(const KubernetesCall& call, const http::Response& response) const {
    const auto* const verb = method_of(call.verb).verb;
    const auto words = words_of(response);
    const auto place = call.resource.in_namespace ? "in the namespace " + name_space_
                                                  : std::string("in the Kubernetes cluster");
    switch (response.status) {
        case 401:
            return {ErrorKind::refused, "Kubernetes does not accept this pod's token: " + words,
                    "UNAUTHORIZED"};
        case 403:  // by its Role, or for a reason of the thing itself: a quota, a StorageClass
            return {
                ErrorKind::refused,
                words.contains(fmt::format(" cannot {} resource ", verb))
                    ? fmt::format("Kubernetes does not let the coordinator {} {} {}: the {} of "
                                  "its service account needs the verb {} ({})",
                                  verb, thing(call), place,
                                  call.resource.in_namespace ? "Role" : "ClusterRole", verb, words)
                    : fmt::format("Kubernetes refuses to {} {}: {}", verb, thing(call), words),
                "FORBIDDEN"};
        case 404:
            return {ErrorKind::not_found, fmt::format("there is no {} {}", thing(call), place), {}};
        case 409:
            return {ErrorKind::refused, words, kConflict};
        default: {
            const bool later = response.status == 429 || response.status >= 500;
            return {later ? ErrorKind::unreachable : ErrorKind::invalid,
                    fmt::format("Kubernetes did not {} {}: {}", verb, thing(call), words),
                    {}};
        }
    }
}

}  // namespace ballast::coordinator
