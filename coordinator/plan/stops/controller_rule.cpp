#include "coordinator/plan/stops/controller_rule.hpp"

#include <algorithm>

namespace ballast::coordinator {

ServerStop may_stop_controllers(const ClusterView& view, std::span<const std::string> names,
                                const StopPolicy& policy) {
    if (!has_controllers(view)) {
        return {};
    }
    const auto ensemble = ensemble_of(view, Role::kafka);
    const auto voting = std::ranges::count_if(names, [&](const std::string& name) {
        return std::ranges::find(ensemble.members, name) != ensemble.members.end();
    });
    if (voting == 0) {
        return {};
    }
    auto stop = may_stop_members(ensemble, names, policy);
    if (voting > 1) {
        stop.blockers.push_back({.code = ensemble.code("NO_SPARE"),
                                 .message = "only one controller can be stopped at a time"});
    }
    return stop;
}

}  // namespace ballast::coordinator
