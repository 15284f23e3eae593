#include <fmt/format.h>
#include <malloc.h>
#include <stdlib.h>
#include <sys/stat.h>

#include <cstdio>

#include "common/base/core_dumps.hpp"
#include "common/base/files.hpp"
#include "common/base/program_checksum.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/args.hpp"
#include "coordinator/coordinator.hpp"
#include "coordinator/platform/attached/attached_platform.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/kubernetes_platform.hpp"
#include "coordinator/platform/kubernetes/release_status.hpp"
#include "coordinator/platform/local/local_nodes.hpp"
#include "coordinator/platform/local/local_platform.hpp"
#include "coordinator/state/newest_version.hpp"

namespace {

using namespace ballast;
using namespace ballast::coordinator;

constexpr const char* kValuesChecksum = "BALLAST_VALUES_CHECKSUM";

std::string chart_variable(const char* name) {
    const char* const value = getenv(name);
    return value == nullptr ? "" : value;
}

// Helm shows this output.
int await_status(const std::string& cluster) {
    constexpr std::chrono::seconds kLongestWait{280};
    const auto status = [&]() -> Result<std::string> {
        TRY(auto place, KubernetesApi::place_of_pod());
        TRY(const auto api, KubernetesApi::open(std::move(place)));
        return await_release_status(api, {cluster, chart_variable(kValuesChecksum)}, kLongestWait);
    }();
    fmt::print("{}\n", status ? *status : "failed: " + status.error().message);
    return status ? 0 : 1;
}

int clean_up(const RunVerb& verb) {
    const auto deleted = [&]() -> Result<std::vector<std::string>> {
        TRY(auto place, KubernetesApi::place_of_pod());
        TRY(const auto api, KubernetesApi::open(std::move(place)));
        return run_here(remove_leftovers(api, verb.cluster, verb.release));
    }();
    if (!deleted) {
        fmt::print("failed: {}\n", deleted.error().message);
        return 1;
    }
    for (const auto& object : *deleted) {
        fmt::print("deleted {}\n", object);
    }
    return 0;
}

Deployment deployment_of(const RunVerb& verb) {
    return verb.cluster.empty() ? site_of({verb.node_dir.parent_path()}).deployment
                                : Deployment::kubernetes;
}

Result<std::unique_ptr<Platform>> platform_of(const RunVerb& verb) {
    const ClusterFolder folder{verb.node_dir.parent_path()};
    switch (deployment_of(verb)) {
        case Deployment::local:
            return make_local_platform(verb.node_dir, make_local_nodes(folder));
        case Deployment::hosts:
            return make_local_platform(verb.node_dir, make_host_nodes(folder));
        case Deployment::attached:
            return make_attached_platform(folder);
        case Deployment::kubernetes:
            break;
    }
    TRY(auto api, KubernetesApi::place_of_pod());
    return make_kubernetes_platform({.cluster = verb.cluster,
                                     .folder = verb.node_dir,
                                     .files = verb.cluster_files,
                                     .api = std::move(api),
                                     .rack_label = verb.rack_label,
                                     .window = verb.window,
                                     .checksum = chart_variable(kValuesChecksum),
                                     .pod = chart_variable("BALLAST_POD_NAME")});
}

Result<Coordinator::Inputs> load(const RunVerb& verb) {
    Coordinator::Inputs inputs{.version = std::string(version())};
    inputs.sha256 = own_checksum();
    if (deployment_of(verb) != Deployment::kubernetes) {
        const ClusterFolder cluster{verb.node_dir.parent_path()};
        TRY_VOID(check_not_downgraded(cluster, "update"));
        (void)remember_version(cluster, VersionRecord::coordinator);  // The disk may be full.
    }
    TRY(inputs.platform, platform_of(verb));
    TRY_VOID(inputs.platform->prepare());
    const auto& folder = verb.node_dir;
    const auto file = folder / file_name::kCoordinator;
    TRY(const auto text, read_file(file));
    TRY(inputs.identity, in_context(parse_coordinator_identity(text), file.string()));
    inputs.tokens = folder / "token";
    inputs.deployment = deployment_of(verb);
    inputs.chart_throttle = verb.throttle;
    if (const auto placement = load_placement(folder.parent_path());
        placement.address == inputs.identity.address) {
        inputs.placement = placement;
    }
    const auto pki =
        folder / inputs.identity.pki;  // operator/ takes an absolute right side as it is
    const tls::Files files{.ca = pki / file_name::kCaCertificate,
                           .certificate = pki / file_name::kNodeCertificate,
                           .key = pki / file_name::kNodeKey};
    if (!inputs.platform->stand_ins()) {
        TRY(inputs.agents, tls::client_context(files));
    }
    // Off this machine there is no plaintext: a token would go over the wire in clear. Who has one,
    // or a session, needs no certificate.
    if (inputs.agents && !is_loopback(inputs.identity.address)) {
        TRY(inputs.clients, tls::server_context(files, tls::ClientCertificate::optional));
    }
    TRY(inputs.journal, inputs.platform->open_journal());
    if (const char* fd = getenv("BALLAST_INIT_FD"); fd != nullptr) {
        const auto number = parse_integer(fd);
        if (!number) {
            return fail(ErrorKind::invalid,
                        fmt::format("BALLAST_INIT_FD is '{}', not a number", fd));
        }
        inputs.init_fd = static_cast<int>(*number);
    }
    return inputs;
}

}  // namespace

int main(int argc, char** argv) {
    const auto verb = parse_arguments(argc, argv);
    if (!verb) {
        return verb.error();
    }
    if (verb->awaits_status) {
        return await_status(verb->cluster);
    }
    if (verb->cleans_up) {
        return clean_up(*verb);
    }
    forbid_core_dumps();
    ::umask(077);  // keys and tokens are nobody else's
    // Without a fixed threshold, glibc keeps the memory of each metadata snapshot in its heap.
    ::mallopt(M_MMAP_THRESHOLD, 128 * 1024);
    // With an arena for each thread, every worker would keep the memory of its largest request.
    ::mallopt(M_ARENA_MAX, 1);
    auto inputs = load(*verb);
    if (!inputs) {
        fmt::print(stderr, "{}\n", inputs.error().message);
        return inputs.error().kind == ErrorKind::invalid ? 2 : 1;
    }
    return Coordinator(*std::move(inputs)).run();
}
