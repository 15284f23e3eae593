#include "coordinator/host/service/host_join.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include <pwd.h>
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/tls/pinned_context.hpp"
#include "common/tls/signing_request.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/host/install/machine_install.hpp"
#include "coordinator/host/service/host_checks.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/hosts/node_unit.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/program_folder.hpp"

namespace ballast {
namespace {

struct PinnedCoordinator {
    http::Endpoint endpoint;
    tls::Context context;
    std::string cluster;
    std::string trusted;
    std::string seen_address;  // of this host
    std::chrono::milliseconds clock_ahead{0};
};

// The first request verifies nothing and carries no secret. Only certificates that match the
// token's fingerprint are taken from its answer, and every later request is verified with them.
Result<PinnedCoordinator> pin_coordinator(const std::string& url, std::string_view fingerprint) {
    PinnedCoordinator pinned;
    TRY(pinned.endpoint, parse_coordinator_url(url));
    TRY(const auto unverified,
        ask_over_tls(pinned.endpoint, tls::unverified_context(), "/v1/join", {}));
    TRY(pinned.trusted, JsonView(unverified).string("trusted_cas"));
    if (sha256_hex(pinned.trusted) != fingerprint) {
        return fail(ErrorKind::refused,
                    fmt::format("the token was not sent: the CA of {} does not match the token's "
                                "fingerprint. Either this is not the cluster's coordinator, or the "
                                "CA has changed; check the URL, and run `ballast join-token "
                                "create` again",
                                url),
                    "CA_MISMATCH");
    }
    TRY(pinned.context, tls::pinned_context(pinned.trusted));
    TRY(const auto verified, ask_over_tls(pinned.endpoint, pinned.context, "/v1/join", {}));
    TRY(pinned.cluster, JsonView(verified).string("cluster"));
    TRY(pinned.seen_address, JsonView(verified).string_or("address", ""));
    if (const auto time = parse_rfc3339(JsonView(verified).string("time").value_or(""))) {
        pinned.clock_ahead =
            std::chrono::floor<std::chrono::milliseconds>(SystemClock().wall() - *time);
    }
    return pinned;
}

// An installed host keeps its name.
Result<MachineRecord> record_for(const JoinOptions& options, const PinnedCoordinator& pinned,
                                 const std::filesystem::path& home) {
    auto record = read_machine_record(home);
    if (!record) {
        if (record.error().kind != ErrorKind::not_found) {
            return record;
        }
        return MachineRecord{.cluster = pinned.cluster,
                             .machine = options.host.empty() ? own_host_name() : options.host};
    }
    if (record->cluster != pinned.cluster ||
        (!options.host.empty() && options.host != record->machine)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} belongs to host {} of cluster {}; omit --host-name, or choose "
                                "another directory with --dir",
                                home.string(), record->machine, record->cluster));
    }
    // A host that has joined before may have missed a CA rotation.
    if (!record->nodes.empty() && !is_present(HostServiceFiles(home).root)) {
        const auto installed =
            read_file(home / "keys" / record->nodes.front() / file_name::kCaCertificate);
        if (installed && !share_certificate(*installed, pinned.trusted)) {
            return fail(ErrorKind::refused,
                        fmt::format("the nodes in {} have another CA, so they belong to another "
                                    "cluster named {}; check the URL and --dir",
                                    home.string(), record->cluster));
        }
    }
    return record;
}

// The key of an installed node proves that its address is this host's.
tls::Context context_with_proof(const PinnedCoordinator& pinned, const MachineRecord& record,
                                const std::filesystem::path& home) {
    const TemporaryFolder temporary;
    const auto trusted = temporary.path() / file_name::kCaCertificate;
    for (const auto& node : record.nodes) {
        const auto keys = home / "keys" / node;
        const auto certificate = read_file(keys / file_name::kNodeCertificate).value_or("");
        if (is_of_any(certificate, certificates_in(pinned.trusted)) &&
            tls::not_after(certificate).value_or(WallTime{}) > SystemClock().wall() &&
            write_file_durably(trusted, pinned.trusted)) {
            return tls::client_context({.ca = trusted,
                                        .certificate = keys / file_name::kNodeCertificate,
                                        .key = keys / file_name::kNodeKey})
                .value_or(pinned.context);
        }
    }
    return pinned.context;
}

// Empty if the coordinator is to use the address from which the request comes.
Result<std::string> address_for(const JoinOptions& options, const MachineRecord& record,
                                const std::filesystem::path& home) {
    const auto members = read_members({home}).value_or(ClusterNodes{});
    const auto* const node = record.nodes.empty() ? nullptr : members.named(record.nodes.front());
    const auto installed = node != nullptr      ? node->address
                           : record.coordinator ? members.coordinator
                                                : "";
    if (!installed.empty() && !options.address.empty() && options.address != installed) {
        return fail(ErrorKind::refused,
                    fmt::format("this host was installed with the address {}, which cannot "
                                "change; omit --address",
                                installed));
    }
    return installed.empty() ? options.address : installed;
}

}  // namespace

std::string own_host_name() {
    std::array<char, 256> name{};
    return ::gethostname(name.data(), name.size() - 1) == 0 ? to_lower(host_of(name.data())) : "";
}

// The service does not get this shell's environment from systemd, so it needs them recorded.
Result<SoftwareHomes> homes_for(const JoinOptions& options, const std::filesystem::path& home) {
    auto homes = recorded_homes(home);
    if (!options.kafka_home.empty()) {
        homes.kafka = canonical_folder(options.kafka_home);
        if (kafka_version_in(homes.kafka).empty()) {
            return fail(ErrorKind::not_found,
                        fmt::format("--kafka-home {} has no libs/kafka_*.jar; specify the "
                                    "directory of an unpacked Kafka distribution",
                                    homes.kafka.string()));
        }
    } else if (const char* preset = std::getenv("KAFKA_HOME");
               preset != nullptr && homes.kafka.empty()) {
        homes.kafka = preset;
    }
    if (!options.java_home.empty()) {
        TRY(const auto java, find_java({.flag = std::filesystem::absolute(options.java_home)}));
        homes.java = java.home;
    }
    return homes;
}

Result<void> start_host_service(const JoinOutcome& joined) {
    const auto program = program_folder() / "ballast";
    if (joined.with_systemd) {
        TRY(const auto text, render_host_unit(joined.cluster, program, joined.home));
        return with_privileges([&]() -> Result<void> {
            TRY_VOID(start_units({{.name = unit_name(joined.cluster, "host"), .text = text}}));
            return {};
        });
    }
    // A service that already runs reads the new files by itself.
    if (const HostServiceFiles files(joined.home); !is_locked(files.lock())) {
        TRY_VOID(SystemProcesses().start_detached({program, "hosts", "serve", "--dir", joined.home},
                                                  files.log()));
    }
    return {};
}

Result<JoinOutcome> enter_home(const std::string& cluster, const JoinOptions& options) {
    JoinOutcome joined{.cluster = cluster, .with_systemd = has_systemd()};
    if (options.creates_user && options.user.empty()) {
        return fail(ErrorKind::invalid, "--create-user needs --user");
    }
    TRY(joined.home, choose_home(cluster, options.dir, options.user));
    if (options.creates_user && ::getpwnam(options.user.c_str()) == nullptr) {
        TRY_VOID(run_tool({"/usr/sbin/useradd", "--system", "--create-home", "--", options.user}));
    }
    TRY(joined.user, choose_host_user(joined.home, options.user, joined.with_systemd));
    TRY_VOID(make_home(joined.home, joined.user));
    TRY_VOID(become_user(joined.user));
    return joined;
}

Result<JoinOutcome> join_cluster(const JoinOptions& options) {
    constexpr std::size_t kDigestLength = 64;
    const auto token = split(trim(options.token), '.');
    if (token.size() != 2 || token[0].size() != kDigestLength || token[1].size() != kDigestLength) {
        return fail(ErrorKind::invalid,
                    "the token is incomplete or not a join token; copy the command that `ballast "
                    "join-token create` prints");
    }
    TRY(const auto pinned, pin_coordinator(options.url, token[0]));
    TRY(auto joined, enter_home(pinned.cluster, options));
    const auto& home = joined.home;
    TRY(const auto record, record_for(options, pinned, home));
    TRY(const auto address, address_for(options, record, home));
    TRY(const auto homes, homes_for(options, home));
    TRY(const auto request, tls::make_signing_request({"host"}, tls::KeyKind::ec));
    HostReport report{.running = record.nodes};  // until the service has looked
    report_software(homes, report);
    if (!options.skips_checks) {
        TRY_VOID(check_host({.address = address.empty() ? pinned.seen_address : address,
                             .software = report,
                             .is_new = record.nodes.empty() && !record.coordinator,
                             .clock_ahead = pinned.clock_ahead}));
    }
    // This fails before the token is used up if the directory is not writable.
    TRY_VOID(write_file_durably(home / kInstalledHomes, homes_text(homes), kPrivateFile));

    Json::Value body;
    body["secret"] = std::string(token[1]);
    body["host"] = record.machine;
    if (!address.empty()) {
        body["address"] = address;
    }
    if (!options.skips_checks) {
        body["check_address"] = true;
    }
    body["rack"] = options.rack;
    body["installed"] = !record.nodes.empty();
    body["signing_request"] = request.text;
    body["report"] = to_json_value(report);
    TRY(const auto answer,
        ask_over_tls(pinned.endpoint, context_with_proof(pinned, record, home), "/v1/join", body));
    const JsonView view(answer);
    joined.host = record.machine;
    if (const auto missing = view.integer("missing_hosts")) {
        joined.missing_hosts = static_cast<int>(*missing);
    }
    TRY(joined.address, view.string("address"));
    TRY(const auto certificate, view.string("certificate"));

    const HostServiceFiles files(home);
    TRY_VOID(make_folders(files.root, kPrivateFolder));
    TRY_VOID(update_file_durably(home / file_name::kMachine, to_json_text(record), kPrivateFile));
    TRY_VOID(write_file_durably(files.url(), options.url, kPrivateFile));
    TRY_VOID(write_file_durably(files.trusted(), pinned.trusted, kPrivateFile));
    TRY_VOID(write_file_durably(files.credentials(), certificate + request.key, kPrivateFile));
    TRY_VOID(in_context(start_host_service(joined),
                        "the host has joined, but its service did not start"));
    return joined;
}

}  // namespace ballast
