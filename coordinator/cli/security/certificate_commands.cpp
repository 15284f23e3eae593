// `ballast certificates`: who has which, until when, and new ones for all nodes while they run.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/certificates/served_certificates.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/security/authority_rotation.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr const char* served_word(Served served) {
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
            entry["served"][port.name] = served_word(port.served);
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
                      const Reader& read) {
    if (runs_elsewhere(folder)) {
        return fail(ErrorKind::refused,
                    "cannot rotate the certificates of a cluster that does not run on this host: "
                    "in Kubernetes the coordinator renews them automatically, and on hosts you "
                    "issue new ones with `ballast nodes prepare`");
    }
    TRY(const auto lock, FileLock::take(folder.lock()));
    TRY(const auto record, read_record(folder));
    TRY(const auto document, read_cluster_document(folder));
    if (read.flag("ca")) {
        TRY_VOID(check_authority_step(folder, nodes));
        TRY_VOID(take_authority_step(folder, record.name, SystemClock().wall()));
    } else {
        TRY(const auto meant, choose_nodes(nodes, read.texts("node")));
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

int run_certificates(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto nodes = folder ? read_nodes(*folder) : std::unexpected(folder.error());
    const auto certificates = nodes ? look(*folder, *nodes) : std::unexpected(nodes.error());
    if (!certificates) {
        return report_error(terminal, certificates.error());
    }
    print(to_json_value(*certificates), read.output(), certificates_page, terminal);
    return kExitDone;
}

int run_certificates_rotate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto nodes = folder ? read_nodes(*folder) : std::unexpected(folder.error());
    auto certificates = nodes ? look(*folder, *nodes) : std::unexpected(nodes.error());
    if (!certificates) {
        return report_error(terminal, certificates.error());
    }
    const auto step = next_authority_step(*folder);
    const auto made = make_anew(*folder, *nodes, read);
    if (!made) {
        return report_error(terminal, made.error());
    }
    terminal.write(
        read.flag("ca")
            ? in_words(step, *folder)
            : fmt::format("issued {} new certificate(s); agents and brokers load them within "
                          "seconds, without a restart (check with `ballast certificates`)\n",
                          *made));
    auto& result = terminal.result();
    result["issued"] = *made;
    result["ca_step"] = read.flag("ca") ? Json::Value(std::to_underlying(step) + 1) : Json::Value();
    result["ca_file"] = folder->ca_certificate().string();
    if (!read_wait(read)) {
        return kExitDone;
    }
    const bool in_use = wait_until_shown(*folder, *certificates, read_deadline(read).timeout);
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

CommandSpec certificates_spec() {
    return {.path = "certificates",
            .run = run_certificates,
            .summary = "Show certificates and their expiry dates",
            .text =
                "The command connects to each TLS port to check whether it presents the current "
                "certificate or still a previous one.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast certificates", "Check when each certificate expires"}},
            .exit_codes = {{0, "the result was printed"}}};
}

CommandSpec certificates_rotate_spec() {
    auto limit = wait_timeout();
    limit.help = "Stop waiting after this long; implies --wait";
    return {.path = "certificates rotate",
            .run = run_certificates_rotate,
            .summary = "Rotate the node certificates or the CA",
            .text =
                "The nodes get new keys and certificates, signed by the same CA, without a "
                "restart. Existing connections stay open, and new connections get the new "
                "certificates.\nTo rotate the CA, run the command three times with --ca. After the "
                "first run, add the new CA to the client truststores. After the second, reissue "
                "the client certificates. The third run removes the old CA.",
            .options = {{.name = "ca",
                         .value = flag(),
                         .help = "Perform the next step of a CA rotation"},
                        {.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "Rotate only this node's certificate; can be repeated",
                         .repeatable = true},
                        {.name = "wait",
                         .value = flag(),
                         .help = "Wait until every port presents its new certificate, for up to "
                                 "one minute unless --timeout is set"},
                        limit,
                        result_output()},
            .examples = {{"ballast certificates rotate --wait",
                          "Rotate all node certificates and wait until they are in use"},
                         {"ballast certificates rotate --ca", "Start or continue a CA rotation"}},
            .exit_codes = {
                {0, "the certificates were rotated"},
                {4, "the cluster does not run on this host, or a node or user would be locked out"},
                {5,
                 "the certificates were rotated, but the wait ended before every port presented "
                 "them"}}};
}

}  // namespace

std::vector<CommandSpec> certificate_rows() {
    return {certificates_spec(), certificates_rotate_spec()};
}

}  // namespace ballast::cli
