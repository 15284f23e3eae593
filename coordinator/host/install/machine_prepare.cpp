#include "coordinator/host/install/machine_prepare.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/members.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/host/install/bundle_secrets.hpp"
#include "coordinator/host/install/journal_copy.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/hosts/bundle_keys.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

struct Hosts {
    std::string text;
    Machines machines;
};

Result<Hosts> read_hosts(const PrepareInputs& inputs) {
    Hosts hosts;
    TRY(hosts.text, read_file(inputs.hosts));
    if (!inputs.coordinator.empty()) {
        TRY(hosts.text, with_coordinator(hosts.text, inputs.coordinator));
    }
    TRY(hosts.machines, document::to_result(read_hosts_file(hosts.text, inputs.hosts.string())));
    return hosts;
}

// False: there is no cluster in it yet.
Result<bool> has_machines(const ClusterFolder& folder) {
    const bool is_there = is_present(folder.document());
    if (is_there && !is_on_machines(folder)) {
        return fail(ErrorKind::refused, fmt::format("{} already contains a single-host cluster: "
                                                    "choose another name for the new cluster",
                                                    folder.root.string()));
    }
    return is_there;
}

ClusterFolder folder_of(const PrepareInputs& inputs, const ClusterIndex& index,
                        const std::string& name) {
    return {canonical_folder(inputs.dir.empty() ? index.default_folder(name) : inputs.dir)};
}

// The configurations from which a set of bundles is made.
struct BundleSource {
    ClusterFolder folder;
    BundleSet last;
    std::optional<document::Document> current;  // none for a new cluster or a decided change
    document::Document wanted;                  // what the operator asks for
    document::Document bundled;                 // the part of it that bundles deliver
    bool has_run = false;
    std::string warning;
};

Result<void> find_current(const PrepareInputs& inputs, BundleSource& source) {
    auto answer = inputs.in_force ? inputs.in_force(source.folder)
                                  : fail(ErrorKind::unreachable, "it was not asked");
    if (answer) {
        source.current = *std::move(answer);
        source.has_run = true;
        return {};
    }
    if (answer.error().kind == ErrorKind::timed_out) {
        return std::unexpected(in_context(answer.error(), "no bundles were written"));
    }
    TRY(source.current, read_cluster_document(source.folder));
    source.warning = fmt::format(
        "the coordinator did not report the configuration in force ({}). New nodes, and a "
        "coordinator on a new host, will start with {}, which lacks any change that was applied "
        "since it was written",
        answer.error().message,
        source.has_run || inputs.document.empty() ? source.folder.document().string()
                                                  : shown_name(inputs.document));
    return {};
}

// What a cluster that is there by now may not lose; brokers only where `check_empty` says so.
Result<void> check_change(const document::Document& present, const document::Document& wanted,
                          const decltype(PrepareInputs::check_empty)& check_empty) {
    auto forbidden = document::forbidden_changes(present, wanted);
    std::erase_if(forbidden, [&](const document::Problem& problem) {
        return check_empty && problem.key == "kafka.replicas";
    });
    return forbidden.empty() ? Result<void>()
                             : fail(ErrorKind::refused, document::to_lines(forbidden));
}

Result<void> read_wanted_file(const PrepareInputs& inputs, const DocumentFile& file,
                              const std::string& name, BundleSource& source) {
    const auto& present = source.current;
    // What an existing cluster has accepted keeps its meaning. No file continues a migration.
    auto known = present;
    if (known && is_migrating(*known)) {
        known->controllers = {};
    }
    TRY(auto reading, read_document(file, known ? &*known : nullptr, {}, document::Reach::network));
    auto& wanted = source.wanted = std::move(reading.document);
    wanted.name = name;
    wanted.kafka.removed.clear();
    if (present) {
        wanted = with_replicas(wanted, Role::kafka, wanted.kafka.replicas, present->kafka.removed);
        TRY_VOID(check_change(*present, wanted, inputs.check_empty));
    }
    // Until a cluster is known to have run, the file may still correct its first configuration.
    if (!present || !source.has_run) {
        wanted.security.shares_listener_settings = needs_shared_listener_settings(wanted);
        source.bundled = with_administrator(wanted);
        return {};
    }
    // This is how `ballast apply` reads the file.
    wanted = coordinator::at_rest(*present, with_protocol_kept(*present, wanted));
    TRY(source.bundled, with_bundle_keys(*present, wanted));
    source.bundled.kafka.racks = present->kafka.racks;  // only the hosts file changes them here
    return {};
}

Result<BundleSource> find_bundle_source(const PrepareInputs& inputs, const ClusterIndex& index) {
    std::optional<DocumentFile> file;
    if (!inputs.decided && !inputs.document.empty()) {
        TRY(file, open_document(inputs.document));
    }
    const std::string name = inputs.decided                   ? inputs.decided->name
                             : !inputs.name.empty()           ? inputs.name
                             : file && !file->cluster.empty() ? file->cluster
                                                              : "demo";
    BundleSource source;
    source.folder = folder_of(inputs, index, name);
    TRY(const bool is_there, has_machines(source.folder));
    TRY(source.last, read_bundle_set(source.folder.root));
    source.has_run = source.last.has_run || inputs.decided.has_value();
    if (inputs.decided) {
        source.wanted = source.bundled = *inputs.decided;
        return source;
    }
    if (is_there || !file) {
        TRY_VOID(find_current(inputs, source));
    }
    if (file) {
        TRY_VOID(read_wanted_file(inputs, *file, name, source));
    } else {
        source.wanted = source.bundled = *source.current;
    }
    return source;
}

Result<BundleSet> next_bundle_set(const BundleSource& source, std::int64_t named,
                                  bool moves_coordinator) {
    constexpr std::size_t kIdBytes = 8;
    const auto& last = source.last;
    if (named != 0 && named <= last.generation) {
        return fail(ErrorKind::refused,
                    fmt::format("{} has already created generation {}: give --generation a higher "
                                "number, or omit it",
                                source.folder.root.string(), last.generation));
    }
    const auto generation = named != 0 ? named : last.generation + 1;
    return BundleSet{.generation = generation,
                     .id = random_hex(kIdBytes),
                     .coordinator_since = moves_coordinator ? generation : last.coordinator_since,
                     .has_run = source.has_run};
}

// Brokers need the names of a new TLS listener in their certificates before it is applied.
Result<void> certify_wanted_listeners(const BundleSource& source, const ClusterNodes& cluster) {
    auto both = source.bundled;
    const auto& wanted = source.wanted.kafka.listeners;
    both.kafka.listeners.insert(both.kafka.listeners.end(), wanted.begin(), wanted.end());
    const auto nodes = node_identities(cluster);
    auto names = names_for_clients(both, nodes);
    for (auto& [node, hosts] : names) {
        std::ranges::sort(hosts);
        hosts.erase(std::ranges::unique(hosts).begin(), hosts.end());
    }
    TRY_VOID(ensure_certificates(source.folder, cluster.cluster, nodes, SystemClock().wall(),
                                 system_files(), cluster.coordinator, names));
    return {};
}

// Asks what has to be asked about an existing cluster, and lists the differences.
Result<void> review_bundles(const PrepareInputs& inputs, const BundleSource& source,
                            PreparedMachines& made) {
    const auto& current = *source.current;
    const auto& bundled = made.layout.document;
    if (inputs.confirm) {
        auto change = coordinator::compare_documents(current, bundled, {});
        // The revisions are on the coordinator's host, so any added super user may be a former one.
        coordinator::judge_super_users(change, current, bundled, {});
        TRY_VOID(inputs.confirm(change));
    }
    made.delivered = document::differences(current, bundled);
    auto wanted = source.wanted;
    if (wanted.kafka.racks.empty() || inputs.document.empty()) {
        wanted.kafka.racks = bundled.kafka.racks;
    }
    made.pending = document::differences(bundled, wanted);
    return inputs.check_empty && bundled.kafka.replicas < current.kafka.replicas
               ? inputs.check_empty(source.folder, bundled)
               : Result<void>();
}

// None of a new cluster. The coordinator's folder is written last: without it no archive has left.
Result<ClusterNodes> placed_nodes(const ClusterFolder& folder) {
    if (!is_present(folder.coordinator_identity())) {
        return ClusterNodes{};
    }
    TRY(const auto present, read_cluster_document(folder));
    TRY(const auto text,
        read_file(
            folder.node(node_name(Role::kafka, ids_of(present, Role::kafka).front())).nodes()));
    return parse_cluster_nodes(text);
}

Result<void> check_same_members(const document::Document& document, const Machines& machines,
                                const ClusterNodes& members) {
    const auto layout = lay_out(document, machines, members);
    if (layout && has_same_placement(layout->cluster, members)) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("no bundles were written: the coordinator has added or removed nodes, "
                            "and these files would undo that. Set kafka.replicas to {} and list "
                            "the hosts and nodes that `ballast hosts` shows; to add or remove "
                            "nodes, use `ballast scale`",
                            members.of_role(Role::kafka).size()));
}

// Machines that the cluster had until now get an archive, too: it ends there what runs.
void add_former_machines(const ClusterFolder& folder, MachineLayout& layout) {
    const auto text = read_file(folder.hosts());
    const auto present = text ? read_hosts_file(*text, folder.hosts().string())
                              : std::expected<Machines, std::vector<document::Problem>>();
    if (present) {
        for (const auto& machine : present->all) {
            layout.nodes.try_emplace(machine.name);
        }
    }
}

}  // namespace

Result<PreparedMachines> prepare_machines(const PrepareInputs& inputs) {
    TRY(const auto folders, user_folders());
    ClusterIndex index(folders.data);
    TRY(const auto source, find_bundle_source(inputs, index));
    TRY(const auto hosts, read_hosts(inputs));
    const auto& name = source.bundled.name;
    const auto& folder = source.folder;
    PreparedMachines made{
        .folder = folder, .layout = {}, .archives = {}, .warning = source.warning};
    auto& layout = made.layout;
    TRY(auto before, placed_nodes(folder));
    if (const auto changed = inputs.changed_members && !before.nodes.empty()
                                 ? inputs.changed_members(folder)
                                 : std::nullopt) {
        before = *changed;
        TRY_VOID(check_same_members(source.bundled, hosts.machines, before));
    }
    TRY(layout, lay_out(source.bundled, hosts.machines, before));
    TRY_VOID(add_quorum(before, inputs.cluster_id, layout));
    TRY(const auto set,
        next_bundle_set(source, inputs.generation,
                        !before.nodes.empty() && before.coordinator != layout.cluster.coordinator));
    made.generation = set.generation;
    if (source.current) {
        TRY_VOID(review_bundles(inputs, source, made));
    }
    TRY_VOID(make_folders(folder.root, kPrivateFolder));
    add_former_machines(folder, layout);
    if (inputs.fetches_ca_key) {
        TRY_VOID(fetch_current_ca(folder));
    } else if (is_present(folder.ca_certificate()) && !is_present(folder.ca_key())) {
        return fail(ErrorKind::not_found,
                    fmt::format("no bundles were written, because {} does not exist; `ballast "
                                "nodes prepare --fetch-ca-key` copies it from the coordinator",
                                folder.ca_key().string()));
    }
    TRY_VOID(follow_ca_rotation(folder));
    TRY(const auto dropped, drop_outdated_secrets(folder, source.warning.empty()));
    made.warning += dropped;
    if (!inputs.without_journal) {
        TRY_VOID(copy_journal(folder, layout.cluster.coordinator));
    }
    // First: from here on `up` and `down` keep away.
    TRY_VOID(update_file_durably(folder.hosts(), hosts.text, kPrivateFile));
    TRY_VOID(write_file_durably(folder.root / kBundleFile, to_json(set), kPrivateFile));
    if (set.coordinator_since == set.generation) {
        TRY_VOID(store_placement(
            folder.root, next_placement(load_placement(folder.root), layout.cluster.coordinator,
                                        SystemClock().wall())));
    }
    TRY_VOID(write_placed_cluster(folder, layout.document, layout.cluster));
    TRY_VOID(make_credentials(folder, layout.cluster));
    TRY_VOID(certify_wanted_listeners(source, layout.cluster));
    TRY_VOID(index.add({name, folder.root}));

    const auto output = inputs.output.empty() ? std::filesystem::path(".") : inputs.output;
    TRY_VOID(make_folders(output, kPrivateFolder));
    const auto write = [&](const std::string& whose,
                           const Result<MachineFiles>& files) -> Result<void> {
        TRY_VOID(files);
        made.archives.push_back(output / fmt::format("{}-{}.tar.gz", name, whose));
        return write_machine_archive(made.archives.back(), name, *files);
    };
    for (const auto& [machine, nodes] : made.layout.nodes) {
        TRY_VOID(write(machine, files_of_machine(folder, made.layout, machine)));
    }
    TRY_VOID(write("operator", files_of_operator(folder, made.layout)));
    if (!inputs.coordinator.empty()) {
        TRY_VOID(write_file_durably(inputs.hosts, hosts.text));
    }
    return made;
}

Result<void> add_cluster_of(const std::filesystem::path& archive, const std::string& name) {
    TRY(const auto files, read_machine_archive(archive));
    const auto hosts = files.find(file_name::kHosts);
    const auto nodes = files.find(file_name::kNodes);
    if (hosts == files.end() || nodes == files.end()) {
        return fail(ErrorKind::invalid, archive.string() + " is not an operator bundle");
    }
    TRY(const auto cluster, cluster_in(files));
    if (cluster.cluster != name) {
        return fail(
            ErrorKind::invalid,
            fmt::format("{} belongs to cluster {}: run `ballast context add {} --archive {}`",
                        archive.string(), cluster.cluster, cluster.cluster, archive.string()));
    }
    return add_cluster_from(files);
}

Result<void> add_cluster_from(const MachineFiles& files) {
    TRY(const auto cluster, cluster_in(files));
    const auto& name = cluster.cluster;
    TRY(const auto document, document_in(files));
    TRY(const auto folders, user_folders());
    ClusterIndex index(folders.data);
    const auto folder = find_cluster(name, {}).value_or(
        ClusterFolder{canonical_folder(index.default_folder(name))});
    // The authority's own machine has seen to the rest.
    TRY_VOID(has_machines(folder));
    for (const auto& [file, content] : files) {
        TRY_VOID(make_folders((folder.root / file).parent_path(), kPrivateFolder));
        TRY_VOID(update_file_durably(folder.root / file, content, kPrivateFile));
    }
    TRY_VOID(write_placed_cluster(folder, document, cluster));
    return index.add({name, folder.root});
}

}  // namespace ballast
