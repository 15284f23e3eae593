#include "common/cluster/deployment.hpp"

#include <utility>

namespace ballast {
namespace {

struct Advice {
    const char* local;
    const char* hosts;
    const char* kubernetes;
};

Advice advice_for(Remedy wanted) {
    constexpr const char* kOnlyAtCreation =
        "on this platform, it can be set only when the cluster is created";
    switch (wanted) {
        case Remedy::create_nodes:
            return {"run `ballast up` to create them",
                    "they start when enough hosts have joined; see `ballast hosts`",
                    "check the pods with `kubectl get pods`"};
        case Remedy::start_node:
            return {"run `ballast up` to start nodes that are down",
                    "run `systemctl start ballast-CLUSTER-NODE` on the host of a node that is down",
                    "check the node's pod with `kubectl describe pod`"};
        case Remedy::restart_service:
            return {"run `ballast down` and `ballast up`",
                    "run `systemctl restart ballast-CLUSTER-NODE` on the node's host",
                    "delete the node's pod"};
        case Remedy::apply_correction:
            return {"run `ballast apply FILE`", "run `ballast apply FILE`",
                    "run `helm upgrade` with the corrected values"};
        case Remedy::change_with_downtime:
            return {
                "this change requires downtime; run `ballast down`, then `ballast up --file FILE`",
                kOnlyAtCreation, kOnlyAtCreation};
        case Remedy::choose_java:
            return {"run `ballast down` and `ballast up --java-home DIR`",
                    "set jvm.home with `ballast apply`", "use an image that has this Java"};
        case Remedy::choose_kafka:
            return {
                "select another installation with `ballast down` and `ballast up --kafka-home DIR`",
                "install Kafka on the host again", "use another image"};
        case Remedy::renew_certificate:
            return {
                "run `ballast up` to issue a new certificate; this also works on a running cluster "
                "and restarts nothing",
                "a joined host renews it automatically, so check `ballast hosts`; for any other "
                "host, run `ballast nodes prepare`, install its new bundle with `ballast node "
                "install`, and restart its units",
                "the pod has not fetched a renewed one from the coordinator; run `ballast roll`, "
                "or delete the pod if its certificate has expired"};
    }
    std::unreachable();
}

}  // namespace

std::string remedy(Deployment deployment, Remedy wanted) {
    const auto advice = advice_for(wanted);
    switch (deployment) {
        case Deployment::local:
            return advice.local;
        case Deployment::hosts:
            return advice.hosts;
        case Deployment::kubernetes:
            return advice.kubernetes;
        case Deployment::attached:
            return "use the tools that run this cluster";
    }
    std::unreachable();
}

}  // namespace ballast
