// `ballast context ...`, and every other command for a cluster that is named by a context.
#include "coordinator/cli/client/context_commands.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "common/base/json.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/tls/signing_request.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/contexts.hpp"
#include "coordinator/cli/client/pod_command.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/host/install/machine_prepare.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/platform/hosts/admin_files.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

Result<Contexts> own_contexts() {
    TRY(const auto folders, user_folders());
    return Contexts(folders.data);
}

std::string render(const std::vector<Context>& contexts, OutputFormat format,
                   const Terminal& terminal) {
    Table table({{"NAME"}, {"RELEASE"}, {"NAMESPACE"}, {"KUBECTL CONTEXT"}});
    Json::Value list(Json::arrayValue);
    for (const auto& [name, release, name_space, kubectl] : contexts) {
        table.add({{name}, {release}, {name_space}, {kubectl}});
        list.append(json_object({{"name", name},
                                 {"release", release},
                                 {"namespace", name_space},
                                 {"kubectl_context", kubectl}}));
    }
    return is_structured(format) ? structured_text(list, format) : table.render(terminal);
}

int report_added(const std::string& name, const char* platform, Terminal& terminal) {
    terminal.result()["name"] = name;
    terminal.result()["platform"] = platform;
    terminal.write(fmt::format("context {0} was added; next: ballast health --name {0}\n", name));
    return 0;
}

Result<int> run_context_add(const Reader& read, const ClusterChoice& /*choice*/,
                            Terminal& terminal) {
    const auto& name = read.argument();
    const auto archive = read.text("archive").value_or("");
    if (archive.empty() == !read.flag("kubernetes")) {
        return fail(ErrorKind::invalid,
                    "specify where the cluster runs: either --kubernetes, or --archive "
                    "FILE with the operator bundle from `ballast nodes prepare`");
    }
    if (!archive.empty()) {
        TRY_VOID(add_cluster_of(archive, name));
        return report_added(name, "hosts", terminal);
    }
    TRY(const auto contexts, own_contexts());
    const Context context{.name = name,
                          .release = read.text("release").value_or(name),
                          .name_space = read.text("namespace").value_or(""),
                          .kubectl = read.text("kubectl-context").value_or("")};
    TRY_VOID(contexts.add(context));
    terminal.result()["release"] = context.release;
    terminal.result()["namespace"] = context.name_space;
    terminal.result()["kubectl_context"] = context.kubectl;
    return report_added(name, "kubernetes", terminal);
}

Result<int> run_context_list(const Reader& read, const ClusterChoice& /*choice*/,
                             Terminal& terminal) {
    TRY(const auto contexts, own_contexts());
    TRY(const auto list, contexts.list());
    terminal.write(render(list, read.output(), terminal));
    const auto known = ClusterIndex(user_folders().value_or(UserFolders{}).data)
                           .list()
                           .value_or(std::vector<IndexEntry>());
    for (const auto& cluster : known) {
        if (read.output() == OutputFormat::table && is_on_machines({cluster.dir})) {
            terminal.write(fmt::format("{} runs on hosts; its keys are in {}\n", cluster.name,
                                       cluster.dir.string()));
        }
    }
    return 0;
}

// A directory that has the CA key may be its only copy, so it is never deleted.
Result<void> remove_context(const std::string& name) {
    const auto folder = find_cluster(name, {});
    if (!folder || !is_on_machines(*folder)) {
        TRY(const auto contexts, own_contexts());
        return contexts.remove(name);
    }
    TRY(const auto folders, user_folders());
    ClusterIndex index(folders.data);
    if (is_present(folder->ca_key()) ||
        folder->root != canonical_folder(index.default_folder(name))) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is the directory of an admin host, and may have the only copy "
                                "of the CA key; back it up and delete it yourself",
                                folder->root.string()));
    }
    std::error_code error;
    std::filesystem::remove_all(folder->root, error);
    return error ? std::unexpected(
                       system_error("cannot remove " + folder->root.string(), error.value()))
                 : index.remove(folder->root);
}

int run_context_remove(const Reader& read, const ClusterChoice& /*choice*/, Terminal& terminal) {
    const auto removed = remove_context(read.argument());
    terminal.result()["name"] = read.argument();
    terminal.result()["removed"] = removed.has_value();
    return removed ? 0 : report_error(terminal, removed.error());
}

// Puts a new key into `files`, with a certificate that belongs to the token of `coordinator`.
Result<void> add_operator_pair(const Coordinator& coordinator, StateFiles& files) {
    TRY(auto request, tls::make_signing_request({kDefaultOperator}, tls::KeyKind::ec));
    TRY(const auto answer,
        ask_coordinator(coordinator,
                        {.method = "POST",
                         .target = "/v1/certificates/operator",
                         .body = to_json(json_object({{"signing_request", request.text}}))}));
    TRY(files[file_name::kOperatorCertificatePath], JsonView(answer).string("certificate"));
    files[file_name::kOperatorKeyPath] = std::move(request.key);
    return {};
}

Result<void> write_own_bundle(const std::string& file, const std::string& person,
                              Coordinator coordinator, StateFiles files) {
    const auto exporter = coordinator;
    TRY(const auto created,
        ask_coordinator(exporter,
                        {.method = "POST",
                         .target = "/v1/tokens",
                         .body = to_json(json_object({{"name", person}, {"role", "operator"}}))}));
    const auto written = [&]() -> Result<void> {
        TRY(coordinator.token, JsonView(created).string("token"));
        TRY_VOID(add_operator_pair(coordinator, files));
        if (!is_token_subject(subject_name(files[file_name::kOperatorCertificatePath]))) {
            return fail(ErrorKind::refused,
                        "the coordinator is too old to issue a certificate that can be revoked; "
                        "run `ballast update` on its host",
                        "COORDINATOR_OUTDATED");
        }
        files["coordinator/token"] = "operator:" + coordinator.token + "\n";
        return write_machine_archive(file, coordinator.cluster, files);
    }();
    if (!written) {  // Nobody has the secret, so the token would only block the name.
        (void)ask_coordinator(exporter, {.method = "DELETE", .target = "/v1/tokens/" + person});
    }
    return written;
}

Result<void> export_context(const std::string& file, const std::string& person,
                            const ClusterChoice& choice) {
    TRY(const auto cluster, find_nodes(choice, {}));
    if (!is_on_machines(cluster.folder)) {
        return fail(ErrorKind::refused,
                    "only a cluster whose nodes run on several hosts has an operator bundle");
    }
    if (is_present(file)) {
        return fail(ErrorKind::refused, file + " already exists; choose another name");
    }
    TRY(auto coordinator, find_coordinator(cluster.folder));  // It may renew the files.
    TRY(auto files, read_state_files(cluster.folder));
    TRY(files[file_name::kNodes],
        read_file(cluster.folder.node(cluster.nodes.front().name).nodes()));
    files = operator_files_in(std::move(files));
    if (!person.empty()) {
        return write_own_bundle(file, person, std::move(coordinator), std::move(files));
    }
    // Without the coordinator, only a certificate that is shared anyway may be copied.
    const bool is_shared =
        subject_name(files[file_name::kOperatorCertificatePath]) == kDefaultOperator;
    TRY(coordinator.token, read_default_token(cluster.folder));
    coordinator.has_named_token = false;
    if (auto added = add_operator_pair(coordinator, files);
        !added && (!is_shared || added.error().code == "UNAUTHENTICATED")) {
        return added;
    }
    return write_machine_archive(file, cluster.nodes.front().cluster, files);
}

Result<int> run_context_export(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    const auto person = read.text("for").value_or("");
    TRY_VOID(export_context(read.argument(), person, choice));
    terminal.result()["file"] = read.argument();
    terminal.write(
        fmt::format("wrote {}, which gives full control of the cluster; import it on another "
                    "workstation with `ballast context add`\n",
                    read.argument()));
    terminal.write(
        person.empty()
            ? "it shares this workstation's token; with --for NAME, a bundle can be revoked alone\n"
            : fmt::format("`ballast token revoke {}` ends that access\n", person));
    return 0;
}

CommandSpec context_export_spec() {
    return {
        .path = "context export",
        .run = run_context_export,
        .summary = "Write an operator bundle for another workstation",
        .text =
            "For a cluster on several hosts. With --for, the bundle has a new operator token and a "
            "certificate for the agents, which `ballast token revoke NAME` ends together. Without "
            "it, the bundle shares this workstation's token. No bundle has the CA key.",
        .arguments = {{.value = value(ValueKind::file, "FILE"), .help = "The bundle to create"}},
        .options = {{.name = "for",
                     .value = value(ValueKind::text, "NAME"),
                     .help = "The administrator who gets the bundle"},
                    result_output()},
        .examples = {{"ballast context export alice.tar.gz --for alice",
                      "Give Alice access of her own"}},
        .exit_codes = {{0, "the bundle was written"},
                       {1, "the cluster does not exist, or the file could not be written"},
                       {3, "the coordinator is unreachable"},
                       {4, "refused: FILE or NAME exists, or the cluster does not run on hosts"}}};
}

CommandSpec context_add_spec() {
    return {
        .path = "context add",
        .run = run_context_add,
        .summary = "Register a remote cluster under a local name",
        .text =
            "Afterward, `ballast COMMAND --name NAME` runs against that cluster.\nFor a cluster in "
            "Kubernetes, each command runs in the coordinator's pod through `kubectl exec`, so "
            "anyone who is allowed to exec into that pod can manage the cluster. For a cluster on "
            "dedicated hosts, Ballast connects directly, using the keys in the operator bundle.",
        .arguments = {{.value = value(ValueKind::text, "NAME"),
                       .help = "The name to use with --name"}},
        .options =
            {{.name = "kubernetes",
              .value = flag(),
              .help = "The cluster was installed with the Helm chart"},
             {.name = "archive",
              .value = value(ValueKind::file, "FILE"),
              .help =
                  "For a cluster on dedicated hosts, the operator bundle "
                  "NAME-operator.tar.gz from `ballast context export` or `ballast nodes prepare`"},
             {.letter = 'n',
              .name = "namespace",
              .value = value(ValueKind::text, "NAMESPACE"),
              .help = "Kubernetes namespace (default: kubectl's current namespace)"},
             {.name = "release",
              .value = value(ValueKind::text, "RELEASE"),
              .help = "Helm release name (default: NAME)"},
             {.name = "kubectl-context",
              .value = value(ValueKind::text, "CONTEXT"),
              .help = "The kubectl context to use (default: the current one at each command)"},
             result_output()},
        .examples = {{"ballast context add demo --kubernetes -n default",
                      "Register the Helm release demo"},
                     {"ballast context add demo --archive demo-operator.tar.gz",
                      "Register a cluster on dedicated hosts"},
                     {"ballast health --name demo", "Check the health of the registered cluster"}},
        .exit_codes = {{0, "the context was added"},
                       {1, "a file could not be read or written"},
                       {4, "refused: the name already refers to another cluster"}},
        .ignores_context = true};
}

CommandSpec context_list_spec() {
    return {.path = "context list",
            .run = run_context_list,
            .summary = "List the registered remote clusters",
            .text =
                "Lists the contexts that were added with --kubernetes. The table also names the "
                "clusters on hosts. To list local clusters too, run `ballast names clusters`.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast context list", "List all Kubernetes contexts"}},
            .exit_codes = {{0, "the contexts were listed"}},
            .ignores_context = true};
}

CommandSpec context_remove_spec() {
    return {.path = "context remove",
            .run = run_context_remove,
            .summary = "Remove a Kubernetes context",
            .text = "Removes only the local name. The cluster itself is not changed.",
            .arguments = {{.value = value(ValueKind::text, "NAME"),
                           .help = "A name from `ballast context list`"}},
            .options = {result_output()},
            .examples = {{"ballast context remove demo", "Remove the context demo"}},
            .exit_codes = {{0, "the context was removed"}, {1, "the context does not exist"}},
            .ignores_context = true};
}

}  // namespace

std::vector<CommandSpec> context_rows() {
    return {context_add_spec(), context_export_spec(), context_list_spec(), context_remove_spec()};
}

std::optional<int> run_in_context(const Invocation& invocation, std::span<const std::string> words,
                                  Terminal& terminal) {
    const char* preset = std::getenv("BALLAST_CLUSTER");
    const std::string name = !invocation.name.empty() ? invocation.name
                             : preset == nullptr      ? ""
                                                      : preset;
    const auto& arguments = invocation.arguments;
    const bool examines_other_cluster =
        arguments.command->path == "doctor" && (arguments.options.contains("bootstrap-server") ||
                                                arguments.options.contains("command-config"));
    if (name.empty() || !invocation.dir.empty() || arguments.command->ignores_context ||
        examines_other_cluster) {
        return std::nullopt;
    }
    const auto contexts = own_contexts();
    const auto list = contexts ? contexts->list() : std::unexpected(contexts.error());
    if (!list) {
        return report_error(terminal, list.error());
    }
    const auto context = std::ranges::find(*list, name, &Context::name);
    if (context == list->end()) {
        return std::nullopt;
    }
    return run_in_pod(*context, invocation, words, terminal);
}

}  // namespace ballast::cli
