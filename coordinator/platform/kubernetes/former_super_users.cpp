#include "coordinator/platform/kubernetes/former_super_users.hpp"

#include "common/base/text.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kSuperUsers = "super-users";

}  // namespace

SuperUserHistory listed_super_users(const KubernetesApi& api, const std::string& cluster) {
    const auto mark = run_here(api.find(kConfigMaps, mark_of(cluster)));
    SuperUserHistory history{.is_complete = mark.has_value()};
    const auto listed = mark.value_or(Json::Value())["data"][kSuperUsers].asString();
    for (const auto user : split(listed, '\n')) {
        history.ever.emplace(user);
    }
    history.ever.erase("");
    return history;
}

Result<void> add_super_users(Json::Value& data, const KubernetesApi& api,
                             const std::string& cluster, const document::Document& replaced) {
    auto users = super_users_of(replaced);
    if (users.empty()) {
        return {};
    }
    auto history = listed_super_users(api, cluster);
    if (!history.is_complete) {
        return fail(ErrorKind::unreachable, "the former super users could not be read");
    }
    users.merge(history.ever);
    data[kSuperUsers] = join(std::vector(users.begin(), users.end()), "\n");
    return {};
}

}  // namespace ballast::coordinator
