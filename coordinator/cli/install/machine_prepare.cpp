#include "coordinator/cli/install/machine_prepare.hpp"

#include <fmt/format.h>

#include "common/base/files.hpp"
#include "common/document/members.hpp"
#include "common/kafka/uuid.hpp"
#include "coordinator/cli/config/document_file.hpp"
#include "coordinator/cli/install/journal_copy.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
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
    auto machines = read_hosts_file(hosts.text, inputs.hosts.string());
    if (!machines) {
        return fail(ErrorKind::invalid, document::to_lines(machines.error()));
    }
    hosts.machines = *std::move(machines);
    return hosts;
}

// False: there is no cluster in it yet.
Result<bool> has_machines(const ClusterFolder& folder) {
    std::error_code error;
    const bool is_there = std::filesystem::exists(folder.document(), error);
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

Result<document::Document> wanted_on_machines(const PrepareInputs& inputs,
                                              const ClusterIndex& index) {
    if (inputs.decided) {
        return *inputs.decided;
    }
    TRY(const auto file, open_document(inputs.document));
    const std::string name = !inputs.name.empty()    ? inputs.name
                             : !file.cluster.empty() ? file.cluster
                                                     : "demo";
    // What an existing cluster has accepted keeps its meaning. No file continues a migration.
    const auto present = read_cluster_document(folder_of(inputs, index, name));
    TRY(auto reading,
        read_document(file, present && !is_migrating(*present) ? &*present : nullptr));
    reading.document.name = name;
    reading.document.kafka.removed.clear();
    return std::move(reading.document);
}

// None of a new cluster. The coordinator's folder is written last: without it no archive has left.
Result<ClusterNodes> placed_nodes(const ClusterFolder& folder) {
    std::error_code error;
    if (!std::filesystem::exists(folder.coordinator_identity(), error)) {
        return ClusterNodes{};
    }
    TRY(const auto present, read_cluster_document(folder));
    TRY(const auto text,
        read_file(
            folder.node(node_name(Role::kafka, ids_of(present, Role::kafka).front())).nodes()));
    return parse_cluster_nodes(text);
}

// Its id, and which brokers vote, stay as the cluster was born.
Result<void> add_quorum(const ClusterNodes& before, const std::string& running_id,
                        MachineLayout& layout) {
    const auto& document = layout.document;
    if (has_zookeeper(document) && !is_migrating(document)) {
        return {};
    }
    auto& cluster = layout.cluster;
    if (before.nodes.empty()) {
        cluster.cluster_id = kafka::Uuid::random().text();
        cluster.voting_brokers =
            document.controllers.replicas > 0 ? 0 : first_controllers(document.kafka.replicas);
        return {};
    }

    cluster.cluster_id = before.cluster_id.empty() ? running_id : before.cluster_id;
    cluster.voting_brokers = before.voting_brokers;
    if (cluster.voting_brokers > document.kafka.replicas) {
        return fail(ErrorKind::refused,
                    fmt::format("kafka.replicas: {} brokers are also KRaft controllers (combined "
                                "mode) and cannot be removed",
                                cluster.voting_brokers));
    }
    return {};
}

// What a cluster that is there by now may not lose; brokers only where `check_empty` says so.
Result<void> check_change(const ClusterFolder& folder, const document::Document& wanted,
                          const decltype(PrepareInputs::check_empty)& check_empty) {
    TRY(const auto present, read_cluster_document(folder));
    auto forbidden = document::forbidden_changes(present, wanted);
    std::erase_if(forbidden, [&](const document::Problem& problem) {
        return check_empty && problem.key == "kafka.replicas";
    });
    if (!forbidden.empty()) {
        return fail(ErrorKind::refused, document::to_lines(forbidden));
    }
    return check_empty && wanted.kafka.replicas < present.kafka.replicas
               ? check_empty(folder, wanted)
               : Result<void>();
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
    TRY(auto document, wanted_on_machines(inputs, index));
    TRY(const auto hosts, read_hosts(inputs));
    const auto name = document.name;
    const auto folder = folder_of(inputs, index, name);
    TRY(const bool is_there, has_machines(folder));
    const bool is_new_wish = is_there && !inputs.decided;
    if (is_new_wish) {
        TRY(const auto present, read_cluster_document(folder));
        document =
            with_replicas(document, Role::kafka, document.kafka.replicas, present.kafka.removed);
    }
    TRY(const auto before, placed_nodes(folder));
    TRY(auto layout, lay_out(document, hosts.machines, before));
    TRY_VOID(add_quorum(before, inputs.cluster_id, layout));
    if (is_new_wish) {
        TRY_VOID(check_change(folder, layout.document, inputs.check_empty));
    }
    TRY_VOID(make_folders(folder.root, kPrivateFolder));
    add_former_machines(folder, layout);
    if (!inputs.without_journal) {
        TRY_VOID(copy_journal(folder, layout.cluster.coordinator));
    }
    // First: from here on `up` and `down` keep away.
    TRY([[maybe_unused]] const bool kept,
        update_file_durably(folder.hosts(), hosts.text, kPrivateFile));
    TRY_VOID(write_placed_cluster(folder, layout.document, layout.cluster));
    TRY_VOID(make_credentials(folder, layout.cluster));
    TRY_VOID(index.add({name, folder.root}));

    PreparedMachines made{.folder = folder, .layout = std::move(layout), .archives = {}};
    const auto output = inputs.output.empty() ? std::filesystem::path(".") : inputs.output;
    TRY_VOID(make_folders(output, kPrivateFolder));
    const auto write = [&](const std::string& whose,
                           const Result<MachineFiles>& files) -> Result<void> {
        if (!files) {
            return std::unexpected(files.error());
        }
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
    const auto hosts = files.find("hosts.yaml");
    const auto nodes = files.find("nodes.json");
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
    TRY(const auto document, document_in(files));
    TRY(const auto folders, user_folders());
    ClusterIndex index(folders.data);
    const ClusterFolder folder{canonical_folder(index.default_folder(name))};
    // The authority's own machine has seen to the rest.
    TRY_VOID(has_machines(folder));
    for (const auto& [file, content] : files) {
        TRY_VOID(make_folders((folder.root / file).parent_path(), kPrivateFolder));
        TRY([[maybe_unused]] const bool written,
            update_file_durably(folder.root / file, content, kPrivateFile));
    }
    TRY_VOID(write_placed_cluster(folder, document, cluster));
    return index.add({name, folder.root});
}

}  // namespace ballast::cli
