#include "coordinator/cli/node/lost_host.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

bool has_ready_condition(const Json::Value& object) {
    return std::ranges::any_of(object["status"]["conditions"], [](const Json::Value& condition) {
        return condition["type"] == "Ready" && condition["status"] == "True";
    });
}

// Each storage driver has a label of its own for the node, so only the value is compared.
bool is_pinned_to(const Json::Value& volume, const std::string& host, const Json::Value& machine) {
    const auto names_host = [&](const Json::Value& rule) {
        const auto& values = rule["values"];
        const auto key = rule["key"].asString();
        return rule["operator"] == "In" && values.size() == 1 && !key.ends_with("zone") &&
               !key.ends_with("region") &&
               (values[0] == host ||
                values[0] == machine["metadata"]["labels"]["kubernetes.io/hostname"]);
    };
    const auto& terms = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"];
    return terms.size() == 1 && (std::ranges::any_of(terms[0]["matchExpressions"], names_host) ||
                                 std::ranges::any_of(terms[0]["matchFields"], names_host));
}

struct LostObjects {
    std::string pod_uid;
    std::vector<std::string> claims;  // It is empty if an earlier run has replaced them.
    std::vector<std::string> volumes;

    bool operator==(const LostObjects&) const = default;
};

class HostReplacement {
  public:
    HostReplacement(const Context& context, const LostHost& lost, const Kubectl& kubectl)
        : context_(context), lost_(lost), kubectl_(kubectl) {}

    Result<PodAnswer> check_in_pod() const {
        std::vector<std::string> words{"node",     "replace",   lost_.node, "--lost-host",
                                       lost_.host, "--dry-run", "-o",       "json"};
        if (lost_.accepts_loss) {
            words.emplace_back("--accept-loss");
        }
        return kubectl_(kubectl_command(context_, words, PodInput::none));
    }

    // Returns null if there is no such object.
    Result<Json::Value> get(const char* kind, const std::string& name) const {
        return call("get", {"--ignore-not-found", "--output=json", "--", kind, name});
    }

    Result<LostObjects> find_objects(const std::string& name) const {
        TRY(const auto machine, get("node", lost_.host));
        TRY(const auto pod, get("pod", name));
        const auto host = pod["spec"]["nodeName"].asString();
        if (pod.isNull() || (!host.empty() && host != lost_.host)) {
            return refuse(fmt::format(
                "the pod {} {}", name,
                pod.isNull() ? "does not exist" : "is on " + host + ", not on " + lost_.host));
        }
        if (has_ready_condition(machine)) {
            return refuse(fmt::format("the Kubernetes node {} is Ready", lost_.host));
        }
        LostObjects found{
            .pod_uid = pod["metadata"]["uid"].asString(), .claims = {}, .volumes = {}};
        bool has_unbound_claim = false;
        for (const auto& mounted : pod["spec"]["volumes"]) {
            const auto claim = mounted["persistentVolumeClaim"]["claimName"].asString();
            if (claim != fmt::format("{}-{}", mounted["name"].asString(), name)) {
                continue;  // The StatefulSet would not create it again.
            }
            TRY(const auto object, get("pvc", claim));
            const auto bound = object["spec"]["volumeName"].asString();
            TRY(const auto volume, bound.empty() ? Json::Value() : get("pv", bound));
            has_unbound_claim = has_unbound_claim || bound.empty();
            if (is_pinned_to(volume, lost_.host, machine)) {
                found.claims.push_back(claim);
                found.volumes.push_back(bound);
            }
        }
        if (found.claims.empty() && !has_unbound_claim) {
            return refuse(fmt::format(
                "no volume of {0} is local to {1}. Network volumes keep their data: once the "
                "machine is off, `kubectl taint node {1} "
                "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` moves them with the pod",
                name, lost_.host));
        }
        return found;
    }

    // The claims go first, so that the next pod cannot bind them. They wait for the pod.
    Result<void> remove(const std::string& pod, const LostObjects& objects) const {
        for (const auto* const mode : {"--dry-run=server", "--dry-run=none"}) {
            for (const auto& claim : objects.claims) {
                TRY_VOID(call("delete", {"pvc", claim, "--wait=false", mode}));
            }
            TRY_VOID(
                call("delete", {"pod", pod, "--wait=false", "--force", "--grace-period=0", mode}));
        }
        return {};
    }

  private:
    const Context& context_;
    const LostHost& lost_;
    const Kubectl& kubectl_;

    static std::unexpected<Error> refuse(const std::string& why) {
        return fail(ErrorKind::refused, "nothing was changed, because " + why);
    }

    Result<Json::Value> call(const char* verb, const std::vector<std::string>& arguments) const {
        auto words = kubectl_for(context_, verb);
        words.emplace_back("--request-timeout=30s");
        words.insert(words.end(), arguments.begin(), arguments.end());
        TRY(auto answer, kubectl_(words));
        if (answer.exit_code != 0) {
            return fail(ErrorKind::io, fmt::format("`{}` has failed", join(words, " ")));
        }
        return std::move(answer.json);
    }
};

// The new pod copies its data by itself, and the coordinator restores a controller's vote. If data
// may be lost, the agent blocks the start until that is settled separately.
Result<int> await_new_pod(const HostReplacement& replacement, const LostHost& lost,
                          const Json::Value& checked, const std::string& old_uid,
                          Terminal& terminal) {
    const auto name = checked["pod"].asString();
    const bool may_be_blocked = checked["data_loss"].asBool();
    std::string host;
    const bool runs = repeat_until(std::chrono::ceil<std::chrono::seconds>(lost.timeout), [&] {
        const auto pod = replacement.get("pod", name).value_or(Json::Value());
        host = pod["spec"]["nodeName"].asString();
        return pod["metadata"]["uid"] != old_uid &&
               (may_be_blocked ? pod["status"]["phase"] == "Running" : has_ready_condition(pod));
    });
    if (!runs) {
        return fail(
            ErrorKind::timed_out,
            fmt::format("the old claims are deleted, but the new pod {} is not ready yet; it may "
                        "need a new Kubernetes node, and `ballast health` shows what it waits for",
                        name));
    }
    terminal.result()["host"] = host;
    terminal.write(
        may_be_blocked
            ? fmt::format("{} has empty volumes on {}; `ballast health` shows how to recover what "
                          "was lost\n",
                          lost.node, host)
            : fmt::format("{} is serving on {} and is copying its data; `ballast health` shows "
                          "when it is in sync, and if it still lacks its vote\n",
                          lost.node, host));
    return kExitDone;
}

}  // namespace

LostHost read_lost_host(const Reader& read) {
    return {.node = read.argument(),
            .host = read.text("lost-host").value_or(""),
            .accepts_loss = read.flag("accept-loss"),
            .yes = read.flag("yes"),
            .dry_run = read.flag("dry-run"),
            .timeout = read.duration("timeout")};
}

void explain_lost_coordinator(const Context& context, const Kubectl& kubectl, Terminal& terminal) {
    auto words = kubectl_for(context, "get");
    words.insert(words.end(),
                 {"pods", "--request-timeout=10s", "--output=json",
                  fmt::format("--selector=app.kubernetes.io/instance={},app.kubernetes.io/"
                              "component=coordinator",
                              context.release)});
    const auto pods = kubectl(words).value_or(PodAnswer{}).json["items"];
    // The control plane changes only the pod's condition when its kubelet stops reporting.
    const auto is_cut_off = [](const Json::Value& pod) {
        return !has_ready_condition(pod) &&
               std::ranges::any_of(pod["status"]["conditions"], [](const Json::Value& condition) {
                   return condition["type"] == "ContainersReady" && condition["status"] == "True";
               });
    };
    if (pods.size() != 1 || !is_cut_off(pods[0])) {
        return;
    }
    auto deletion = kubectl_for(context, "delete");
    deletion.insert(deletion.end(),
                    {"pod", pods[0]["metadata"]["name"].asString(), "--force", "--grace-period=0"});
    print_warning(
        terminal,
        printable(fmt::format(
            "the coordinator's Kubernetes node {} has stopped responding. If many "
            "nodes have failed, Kubernetes moves the pod late or never. Once you are sure "
            "that the machine is off, run `{}`",
            pods[0]["spec"]["nodeName"].asString(), join(deletion, " "))));
}

Result<int> replace_on_lost_host(const Context& context, const LostHost& lost,
                                 const Kubectl& kubectl, Terminal& terminal) {
    const HostReplacement replacement(context, lost, kubectl);
    TRY(const auto checked, replacement.check_in_pod());
    if (checked.exit_code != 0) {
        if (checked.json.isNull()) {
            explain_lost_coordinator(context, kubectl, terminal);
        }
        return pass_on_failure(checked, terminal);
    }
    const auto pod = checked.json["pod"].asString();
    TRY(const auto objects, replacement.find_objects(pod));
    for (const auto* const member : {"node", "pod", "data_loss"}) {
        terminal.result()[member] = checked.json[member];
    }
    terminal.result()["claims"] = text_array(objects.claims);
    if (checked.json["data_loss"].asBool()) {
        print_warning(terminal, checked.json["risk"].asString());
    }
    if (objects.claims.empty()) {
        terminal.write(fmt::format("{} has no claim on {} any more\n", pod, lost.host));
        return lost.dry_run ? kExitDone
                            : await_new_pod(replacement, lost, checked.json, "", terminal);
    }
    terminal.write(fmt::format("This deletes the pod {} and its claims on {}: {}\n", pod, lost.host,
                               join(objects.claims, ", ")));
    if (lost.dry_run) {
        return kExitDone;
    }
    if (!lost.yes) {
        if (!confirm_effects(guard::irreversible_effects(
                                 "The machine must be switched off, and must not return."),
                             {}, lost.host, terminal)) {
            return fail(
                ErrorKind::refused,
                fmt::format(
                    "nothing was changed; confirm with --yes that {} is switched off for good",
                    lost.host));
        }
        TRY(const auto again, replacement.check_in_pod());
        TRY(const auto now, replacement.find_objects(pod));
        if (again.exit_code != 0 || again.json["risk"] != checked.json["risk"] || now != objects) {
            return fail(ErrorKind::refused,
                        "nothing was changed, because the cluster has changed since the prompt; "
                        "repeat the command");
        }
    }
    TRY_VOID(replacement.remove(pod, objects));
    return await_new_pod(replacement, lost, checked.json, objects.pod_uid, terminal);
}

}  // namespace ballast::cli
