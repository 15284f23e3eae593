#include "coordinator/platform/kubernetes/pod_resize.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <optional>
#include <string_view>

#include "common/base/result.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/heap_for_memory.hpp"
#include "common/document/pools.hpp"
#include "common/document/role_settings.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr KubernetesResource kPodResize{"/api/v1", "pods", "resize"};
constexpr KubernetesResource kRevisions{"/apis/apps/v1", "controllerrevisions", ""};
// A condition may still be that of the request before.
constexpr std::chrono::seconds kKubeletAnswers{5};
constexpr std::chrono::seconds kResizeEnds{60};
constexpr std::array kResourceKinds{"requests", "limits"};

// Kubernetes writes a fraction in thousandths, even one of bytes: 1.2Gi is 1288490188800m.
std::optional<double> quantity_of(const Json::Value& value) {
    const auto text = value.asString();
    if (text.ends_with('m')) {
        return parse_integer(std::string_view(text).substr(0, text.size() - 1))
            .transform([](auto millis) { return static_cast<double>(millis) / 1000; });
    }
    const auto size = parse_size(text);
    return size ? std::optional(static_cast<double>(*size)) : std::nullopt;
}

// The runtime reports rounded values.
bool is_at_least(const Json::Value& one, const Json::Value& other) {
    const auto first = quantity_of(one);
    const auto second = quantity_of(other);
    return one == other || (first && second && *first >= *second * 0.99);
}

const Json::Value& main_container(const Json::Value& containers, Role role) {
    const auto found = std::ranges::find_if(containers, [&](const Json::Value& container) {
        return container["name"].asString() == to_string(role);
    });
    return found == containers.end() ? Json::Value::nullSingleton() : *found;
}

// In a pod, a missing request equals its limit.
Json::Value resources_of(const Json::Value& pod_template, Role role) {
    const auto& given = main_container(pod_template["spec"]["containers"], role)["resources"];
    auto resources = given;
    for (const auto& name : given["limits"].getMemberNames()) {
        resources["requests"][name] = given["requests"].get(name, given["limits"][name]);
    }
    return resources;
}

// The init container `join` has the resources of the main one, and has ended.
Json::Value without_cpu_and_memory(Json::Value pod_template, Role role) {
    for (const auto* const list : {"initContainers", "containers"}) {
        for (auto& container : pod_template["spec"][list]) {
            if (container["name"] != "join" && container["name"].asString() != to_string(role)) {
                continue;
            }
            for (const auto* const kind : kResourceKinds) {
                auto& amounts = container["resources"][kind];
                amounts = amounts.isNull() ? Json::Value(Json::objectValue) : amounts;
                amounts.removeMember("cpu");
                amounts.removeMember("memory");
            }
        }
    }
    return pod_template;
}

// Whether `holds(kind, name, amount)` for the CPU and the memory in these resources.
bool for_cpu_and_memory(const Json::Value& resources, const auto& holds) {
    return std::ranges::all_of(kResourceKinds, [&](const char* kind) {
        return std::ranges::all_of(std::array{"cpu", "memory"}, [&](const char* name) {
            const auto& amount = resources[kind][name];
            return amount.isNull() || holds(kind, name, amount);
        });
    });
}

// Kubernetes cannot remove a request or a limit, and a first limit takes something away.
bool only_grows(const Json::Value& own, const Json::Value& wanted, const Json::Value& running) {
    const auto stays = [&](const char* kind, const char* name, const Json::Value& /*amount*/) {
        return wanted[kind].isMember(name);
    };
    const auto grows = [&](const char* kind, const char* name, const Json::Value& amount) {
        return running[kind].isMember(name) ? is_at_least(amount, running[kind][name])
                                            : std::string_view(kind) == "requests";
    };
    return for_cpu_and_memory(own, stays) && for_cpu_and_memory(wanted, grows);
}

bool keeps_heap(const ResizeFacts& facts, const Json::Value& own, const Json::Value& wanted) {
    const auto& limit = wanted["limits"]["memory"];
    return facts.has_fixed_heap || limit == own["limits"]["memory"] ||
           facts.heap_bytes ==
               heap_for_memory(facts.role, std::llround(quantity_of(limit).value_or(0)));
}

// The pod's containers, with these amounts in the main one.
Json::Value containers_with(const ResizeFacts& facts, const Json::Value& resources) {
    auto containers = facts.pod["spec"]["containers"];
    for (auto& container : containers) {
        if (container["name"].asString() == to_string(facts.role)) {
            for_cpu_and_memory(resources,
                               [&](const char* kind, const char* name, const auto& amount) {
                                   container["resources"][kind][name] = amount;
                                   return true;
                               });
        }
    }
    return containers;
}

bool has_condition(const Json::Value& pod, const char* type) {
    return pod_condition(pod, type)["status"] == "True";
}

bool has_fixed_heap(const document::Document& present, const ClusterNode& node) {
    const auto settings = document::settings_of(present, node.role);
    return settings.memory || settings.jvm.heap ||
           (node.role == Role::kafka && with_pool_heap(present.kafka, node.id).jvm.heap);
}

}  // namespace

bool has_pending_resize(const Json::Value& pod) {
    return has_condition(pod, "PodResizePending");
}

ResizeStep plan_resize(const ResizeFacts& facts) {
    using enum ResizeStep::Kind;
    const auto role = facts.role;
    const auto own = resources_of(facts.own_template, role);
    const auto wanted = resources_of(facts.new_template, role);
    // A Kubernetes that cannot resize does not report these.
    const auto& running =
        main_container(facts.pod["status"]["containerStatuses"], role)["resources"];
    if (running.isNull() ||
        without_cpu_and_memory(facts.own_template, role) !=
            without_cpu_and_memory(facts.new_template, role) ||
        !only_grows(own, wanted, running) || !keeps_heap(facts, own, wanted)) {
        return {impossible};
    }
    const auto& present = facts.pod["spec"]["containers"];
    if (auto containers = containers_with(facts, wanted); containers != present) {
        // An admission webhook may change each request.
        return {facts.waited < kResizeEnds ? request : impossible, std::move(containers)};
    }
    const bool is_pending = has_pending_resize(facts.pod);
    if (!is_pending && !has_condition(facts.pod, "PodResizeInProgress") &&
        for_cpu_and_memory(wanted, [&](const char* kind, const char* name, const auto& amount) {
            return is_at_least(running[kind][name], amount);
        })) {
        return {done};
    }
    if (is_pending && facts.waited >= kKubeletAnswers) {
        // The scheduler counts a deferred request, so no other pod would fit on that machine, not
        // even the coordinator that a revert needs.
        return {withdraw, containers_with(facts, running)};
    }
    return {facts.waited >= kResizeEnds ? impossible : wait};
}

net::awaitable<bool> PodResizer::resize(Json::Value set, Json::Value pod, ClusterNode node,
                                        const document::Document& present,
                                        std::int64_t heap_bytes) {
    const auto now = SystemClock().steady();
    const auto revision = set["status"]["updateRevision"].asString();
    const bool is_fixed = has_fixed_heap(present, node);
    auto& attempt = attempts_[node.name];
    if (auto subject = pod["metadata"]["uid"].asString() + " " + revision;
        attempt.subject != subject) {
        attempt = {.subject = std::move(subject), .began = now};
    }
    if (attempt.is_refused) {
        co_return false;
    }
    const auto own = co_await template_of(revision_of(pod));
    const auto next = own ? co_await template_of(revision) : own;
    auto goes_on = next ? Result<bool>(true) : std::unexpected(next.error());
    if (next) {
        auto step = plan_resize({.pod = pod,
                                 .own_template = *own,
                                 .new_template = *next,
                                 .role = node.role,
                                 .has_fixed_heap = is_fixed,
                                 .heap_bytes = heap_bytes,
                                 .waited = now - attempt.began});
        attempt.is_refused = step.kind == ResizeStep::Kind::withdraw;
        goes_on = co_await take_step(pod, revision, std::move(step));
    }
    if (goes_on) {
        co_return *goes_on;
    }
    // Kubernetes refuses, for example, a resize that changes the pod's QoS class.
    const auto& error = goes_on.error();
    attempt.is_refused = error.code != kConflict && error.kind != ErrorKind::unreachable &&
                         error.kind != ErrorKind::timed_out;
    co_return !attempt.is_refused && now - attempt.began < kResizeEnds;
}

void PodResizer::forget() {
    templates_.clear();
    attempts_.clear();
}

net::awaitable<Result<Json::Value>> PodResizer::template_of(std::string revision) {
    if (!templates_.contains(revision)) {
        CO_TRY(auto object, co_await api_.ask({.resource = kRevisions, .name = revision}));
        templates_[revision] = std::move(object["data"]["spec"]["template"]);
    }
    co_return templates_[revision];
}

net::awaitable<Result<bool>> PodResizer::take_step(Json::Value pod, std::string revision,
                                                   ResizeStep step) const {
    // A merge patch replaces whole lists, so it applies only to the version that was read.
    Json::Value patch;
    patch["metadata"]["resourceVersion"] = pod["metadata"]["resourceVersion"];
    const bool withdraws = step.kind == ResizeStep::Kind::withdraw;
    if (step.kind == ResizeStep::Kind::request || withdraws) {
        patch["spec"]["containers"] = std::move(step.containers);
        CO_TRY_VOID(co_await api_.patch(kPodResize, name_of(pod), std::move(patch)));
    } else if (step.kind == ResizeStep::Kind::done) {
        patch["metadata"]["labels"][kRevisionLabel] = revision;
        CO_TRY_VOID(co_await api_.patch(kPods, name_of(pod), std::move(patch)));
    }
    co_return !withdraws && step.kind != ResizeStep::Kind::impossible;
}

}  // namespace ballast::coordinator
