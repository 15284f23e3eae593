// `ballast certificates`: who has which, until when, and new ones for all nodes while they run.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/client/node_choice.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/authority_rotation.hpp"
#include "coordinator/cli/security/served_certificates.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr const char* in_words(Served served) {
    return served == Served::yes ? "yes" : served == Served::another ? "another" : "unknown";
}

Json::Value to_json_value(const std::vector<KeptCertificate>& certificates) {
    Json::Value out;
    out["certificates"] = Json::Value(Json::arrayValue);
    for (const auto& certificate : certificates) {
        Json::Value entry;
        const auto text = read_file(certificate.file).value_or("");
        const auto ends = tls::not_after(text);
        entry["name"] = certificate.whose;
        entry["from"] = tls::issuer_name(text);
        entry["ends"] = ends ? to_rfc3339(*ends) : "";
        entry["file"] = certificate.file.string();
        for (const auto& port : certificate.ports) {
            entry["served"][port.name] = in_words(port.served);
        }
        out["certificates"].append(std::move(entry));
    }
    return out;
}

std::string served_in_words(const Json::Value& served) {
    std::vector<std::string> words;
    for (const auto& port : served.getMemberNames()) {
        const auto state = served[port].asString();
        words.push_back(state == "yes"       ? port
                        : state == "another" ? port + ": different certificate"
                                             : port + ": no response");
    }
    return words.empty() ? "-" : join(words, ", ");
}

std::string certificates_page(const Json::Value& answer, const Terminal& terminal) {
    Table table({{"NAME"}, {"EXPIRES"}, {"ISSUER"}, {"PRESENTED BY"}, {"FILE"}});
    for (const auto& one : answer["certificates"]) {
        const auto ends = one["ends"].asString();
        const auto name = one["name"].asString();
        table.add({{name == "authority" ? "CA" : name},
                   {ends.empty() ? "unreadable" : ends},
                   {one["from"].asString()},
                   {served_in_words(one["served"])},
                   {one["file"].asString()}});
    }
    return table.render(terminal);
}

Result<std::vector<KeptCertificate>> look(const ClusterFolder& folder,
                                          const std::vector<NodeIdentity>& nodes) {
    TRY(const auto document, read_cluster_document(folder));
    auto certificates = kept_certificates(folder, nodes, document);
    ask_ports(folder, certificates);
    return certificates;
}

// A broken-off one is completed by `ballast up`.
Result<int> make_anew(const ClusterFolder& folder, const std::vector<NodeIdentity>& nodes,
                      const CertificatesOptions& options) {
    if (runs_elsewhere(folder)) {
        return fail(ErrorKind::refused,
                    "cannot rotate the certificates of a cluster that does not run on this host: "
                    "in Kubernetes the coordinator renews them automatically, and on hosts you "
                    "issue new ones with `ballast nodes prepare`");
    }
    TRY(const auto lock, FileLock::take(folder.lock()));
    TRY(const auto record, read_record(folder));
    TRY(const auto document, read_cluster_document(folder));
    if (options.authority) {
        TRY_VOID(check_authority_step(folder, nodes));
        TRY_VOID(take_authority_step(folder, record.name, SystemClock().wall()));
    } else {
        TRY(const auto meant, choose_nodes(nodes, options.nodes));
        for (const auto& node : meant) {
            std::error_code error;
            std::filesystem::remove(folder.node(node.name).certificate(), error);
        }
    }
    return ensure_certificates(folder, record.name, nodes, SystemClock().wall(), system_files(),
                               "localhost", names_for_clients(document, nodes));
}

// True once every port that answered before shows what is kept; nodes that are down are asked in
// vain.
bool wait_until_shown(const ClusterFolder& folder, std::vector<KeptCertificate>& certificates,
                      std::optional<std::chrono::milliseconds> timeout) {
    constexpr std::chrono::seconds kLimit{60};
    constexpr std::chrono::milliseconds kPause{300};
    for (auto& certificate : certificates) {
        std::erase_if(certificate.ports,
                      [](const TlsPort& port) { return port.served == Served::unknown; });
    }
    const auto is_shown = [](const KeptCertificate& certificate) {
        return std::ranges::all_of(certificate.ports,
                                   [](const TlsPort& port) { return port.served == Served::yes; });
    };
    InterruptWait interrupts;
    const SystemClock clock;
    const auto end = clock.steady() + timeout.value_or(kLimit);
    do {
        ask_ports(folder, certificates);
        if (std::ranges::all_of(certificates, is_shown)) {
            return true;
        }
    } while (clock.steady() < end && !interrupts.wait(kPause));
    return false;
}

}  // namespace

int run_certificates(const CertificatesOptions& options, const ClusterChoice& choice,
                     Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto nodes = folder ? read_nodes(*folder) : std::unexpected(folder.error());
    if (!nodes) {
        return report_error(terminal, nodes.error());
    }
    auto certificates = look(*folder, *nodes);
    if (!certificates) {
        return report_error(terminal, certificates.error());
    }
    if (!options.rotate) {
        print(to_json_value(*certificates), options.output, certificates_page, terminal);
        return kExitDone;
    }
    const auto step = next_authority_step(*folder);
    const auto made = make_anew(*folder, *nodes, options);
    if (!made) {
        return report_error(terminal, made.error());
    }
    terminal.write(
        options.authority
            ? in_words(step, *folder)
            : fmt::format("issued {} new certificate(s); agents and brokers load them within "
                          "seconds, without a restart (check with `ballast certificates`)\n",
                          *made));
    auto& result = terminal.result();
    result["issued"] = *made;
    result["ca_step"] =
        options.authority ? Json::Value(std::to_underlying(step) + 1) : Json::Value();
    result["ca_file"] = folder->ca_certificate().string();
    if (!options.wait) {
        return kExitDone;
    }
    const bool in_use = wait_until_shown(*folder, *certificates, options.timeout);
    const auto state = to_json_value(*certificates);
    result["in_use"] = in_use;
    result["certificates"] = state["certificates"];
    if (!in_use) {
        print(state, OutputFormat::table, certificates_page, terminal);
        return report_error(
            terminal,
            {ErrorKind::timed_out,
             "the certificates were rotated, but not every port presents its new certificate yet",
             {}},
            "run `ballast certificates` to check again");
    }
    terminal.write("every port presents its current certificate\n");
    return kExitDone;
}

}  // namespace ballast::cli
