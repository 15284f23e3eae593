// The API server of the Kubernetes that this pod runs in: plain HTTPS with the mounted token.
#pragma once

#include <json/value.h>

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/http/client.hpp"

namespace ballast::coordinator {

struct KubernetesResource {
    std::string_view group;  // "/api/v1"
    std::string_view name;   // "secrets"
    std::string_view part;   // "scale"; empty: the object itself
    bool in_namespace = true;
};
inline constexpr KubernetesResource kSecrets{"/api/v1", "secrets", ""};
inline constexpr KubernetesResource kConfigMaps{"/api/v1", "configmaps", ""};
inline constexpr KubernetesResource kPods{"/api/v1", "pods", ""};
inline constexpr KubernetesResource kServices{"/api/v1", "services", ""};
inline constexpr KubernetesResource kDisruptionBudgets{"/apis/policy/v1", "poddisruptionbudgets",
                                                       ""};
inline constexpr KubernetesResource kVolumeClaims{"/api/v1", "persistentvolumeclaims", ""};
inline constexpr KubernetesResource kMachines{"/api/v1", "nodes", "", false};
inline constexpr KubernetesResource kStatefulSets{"/apis/apps/v1", "statefulsets", ""};
inline constexpr KubernetesResource kScale{"/apis/apps/v1", "statefulsets", "scale"};

// By the names that they have in roles.
enum class KubernetesVerb : std::uint8_t { get, list, create, update, patch, remove };

struct KubernetesCall {
    KubernetesVerb verb = KubernetesVerb::get;
    KubernetesResource resource;
    std::string name = {};  // none to list and to create
    Json::Value body = {};  // of a patch: what changes (RFC 7386)
    std::map<std::string, std::string> query = {};
};

inline constexpr const char* kInstanceLabel = "app.kubernetes.io/instance";
inline constexpr const char* kComponentLabel = "app.kubernetes.io/component";  // the role
// Of what the coordinator makes.
Json::Value labels_of(const std::string& cluster);
// Argo CD would take these objects for leftovers of the application, by their labels.
Json::Value state_annotations();
Json::Value new_config_map(const std::string& cluster, const std::string& name);
bool is_made_by_coordinator(const Json::Value& object, const std::string& cluster);

inline std::string name_of(const Json::Value& object) {
    return object["metadata"]["name"].asString();
}

// An update or a creation came too late: read the object again.
inline constexpr const char* kConflict = "CONFLICT";

class KubernetesApi {
  public:
    struct Place {
        http::Endpoint server;
        // With the files token, ca.crt and namespace.
        std::filesystem::path account = "/var/run/secrets/kubernetes.io/serviceaccount";
    };
    // From the variables that Kubernetes gives each pod. Errors: invalid (this is none).
    static Result<Place> place_of_pod();

    // Errors: not_found, io: the account's files.
    static Result<KubernetesApi> open(Place place);

    // The object, or the list, that the server answers with. Errors: not_found; refused (code
    // kConflict, or the right that is missing); invalid, with the server's words; unreachable and
    // timed_out, where it may answer later.
    boost::asio::awaitable<Result<Json::Value>> ask(KubernetesCall call) const;

    // Null if there is no such object.
    boost::asio::awaitable<Result<Json::Value>> find(KubernetesResource resource,
                                                     std::string name) const;
    // The objects that the chart has labelled as this cluster's.
    boost::asio::awaitable<Result<Json::Value>> list_of(KubernetesResource resource,
                                                        std::string cluster) const;
    boost::asio::awaitable<Result<void>> patch(KubernetesResource resource, std::string name,
                                               Json::Value change) const;
    // Deletes the object that was read, and not a later one of its name. It may be gone already.
    boost::asio::awaitable<Result<void>> remove(KubernetesResource resource, Json::Value object,
                                                Json::Value options = {}) const;

    // The same account, for the objects of another namespace.
    KubernetesApi in_namespace(std::string other) const { return {place_, std::move(other)}; }

    const std::string& name_space() const { return name_space_; }

  private:
    Place place_;
    std::string name_space_;

    KubernetesApi(Place place, std::string name_space)
        : place_(std::move(place)), name_space_(std::move(name_space)) {}
    Error explain(const KubernetesCall& call, const http::Response& response) const;
};

}  // namespace ballast::coordinator
