#include "coordinator/platform/hosts/machine_files.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "common/agent_api/members.hpp"
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/state/archive_writer.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast {
namespace {

constexpr std::size_t kMostFiles = 2000;
constexpr la_int64_t kLargestFile = la_int64_t{16} << 20U;  // a journal

struct FreeReader {
    void operator()(archive* reader) const { archive_read_free(reader); }
};

Result<void> add_all(MachineFiles& files, const std::string& prefix,
                     const std::filesystem::path& folder,
                     std::initializer_list<const char*> names) {
    for (const auto* name : names) {
        TRY(files[prefix + name], read_file(folder / name));
    }
    return {};
}

Result<MachineFiles> common_files(const ClusterFolder& folder, const MachineLayout& layout) {
    TRY(const auto set, read_bundle_set(folder.root));
    MachineFiles files{{file_name::kDocument, document::to_yaml(layout.document)},
                       {file_name::kNodes, to_json(layout.cluster)},
                       {kBundleFile, to_json(set)}};
    if (const auto placement = read_file(folder.root / kPlacementFile)) {
        files[kPlacementFile] = *placement;
    }
    return files;
}

// "demo/keys/kafka-0/node.key" -> "keys/kafka-0/node.key"; empty where it would lead elsewhere.
std::string below_first_folder(const std::string& path) {
    const auto slash = path.find('/');
    const auto rest = slash == std::string::npos ? "" : path.substr(slash + 1);
    const std::filesystem::path relative(rest);
    const bool leads_out =
        relative.is_absolute() ||
        std::ranges::any_of(relative, [](const auto& part) { return part == ".." || part == "."; });
    return leads_out ? "" : rest;
}

}  // namespace

Result<MachineFiles> files_of_machine(const ClusterFolder& folder, const MachineLayout& layout,
                                      const std::string& machine) {
    const MachineRecord record{.cluster = layout.cluster.cluster,
                               .machine = machine,
                               .nodes = layout.nodes.at(machine),
                               .coordinator = machine == layout.coordinator};
    TRY(auto files, common_files(folder, layout));
    files[file_name::kMachine] = to_json_text(record);
    // It identifies the cluster even in the bundle of a host that has no node any more.
    TRY(files[file_name::kCaCertificate], read_file(folder.ca_certificate()));
    for (const auto& name : record.nodes) {
        const auto prefix = fmt::format("keys/{}/", name);
        TRY_VOID(
            add_all(files, prefix, folder.node(name).pki(),
                    {file_name::kCaCertificate, file_name::kNodeCertificate, file_name::kNodeKey}));
        TRY_VOID(add_all(files, prefix, folder.pki(), {kReplicationPassword}));
    }
    if (record.coordinator) {
        if (!layout.document.declared.empty()) {
            files[kDeclarationsFile] = document::to_yaml(layout.document.declared);
        }
        const auto coordinator = folder.coordinator();
        if (is_present(coordinator.root / coordinator::kMovedJournal)) {
            TRY_VOID(
                add_all(files, "coordinator/", coordinator.root, {coordinator::kMovedJournal}));
        }
        TRY_VOID(
            add_all(files, "coordinator/", coordinator.root, {file_name::kCoordinator, "token"}));
        TRY_VOID(
            add_all(files, "coordinator/pki/", coordinator.pki(),
                    {file_name::kCaCertificate, file_name::kNodeCertificate, file_name::kNodeKey}));
    }
    return files;
}

Result<MachineFiles> files_of_operator(const ClusterFolder& folder, const MachineLayout& layout) {
    TRY(auto files, common_files(folder, layout));
    TRY(files[folder.hosts().filename()], read_file(folder.hosts()));
    TRY_VOID(add_all(
        files, "pki/", folder.pki(),
        {file_name::kCaCertificate, file_name::kOperatorCertificate, file_name::kOperatorKey}));
    TRY_VOID(add_all(files, "coordinator/", folder.coordinator().root,
                     {file_name::kCoordinator, "token"}));
    return files;
}

Result<void> write_machine_archive(const std::filesystem::path& file, const std::string& cluster,
                                   const MachineFiles& files) {
    std::error_code error;
    std::filesystem::remove(file, error);
    TRY(auto writer, ArchiveWriter::create(file, cluster));
    const auto now = SystemClock().wall();
    for (const auto& [name, content] : files) {
        TRY_VOID(writer.add(name, content, now));
    }
    return writer.finish();
}

Result<MachineFiles> read_machine_archive(const std::filesystem::path& file) {
    if (!is_present(file)) {
        return fail(ErrorKind::not_found, file.string() + " does not exist");
    }
    const std::unique_ptr<archive, FreeReader> reader(archive_read_new());
    archive_read_support_filter_gzip(reader.get());
    archive_read_support_format_tar(reader.get());
    const auto refuse = [&file](std::string_view why) {
        return fail(ErrorKind::invalid,
                    fmt::format("{}: {}; expected a bundle created by `ballast nodes prepare`",
                                file.string(), why));
    };
    if (archive_read_open_filename(reader.get(), file.c_str(), 1U << 16U) != ARCHIVE_OK) {
        return refuse("the file cannot be read as .tar.gz");
    }
    MachineFiles files;
    archive_entry* entry = nullptr;
    int status = archive_read_next_header(reader.get(), &entry);
    for (; status == ARCHIVE_OK; status = archive_read_next_header(reader.get(), &entry)) {
        const char* path = archive_entry_pathname(entry);
        const auto size = archive_entry_size(entry);
        const auto name = below_first_folder(path == nullptr ? "" : path);
        if (archive_entry_filetype(entry) != AE_IFREG || name.empty() || size > kLargestFile ||
            files.size() == kMostFiles) {
            return refuse(
                fmt::format("it contains the unexpected entry '{}'", path == nullptr ? "" : path));
        }
        std::string content(static_cast<std::size_t>(size), '\0');
        if (archive_read_data(reader.get(), content.data(), content.size()) != size) {
            return refuse("the file is corrupt");
        }
        files[name] = std::move(content);
    }
    return status == ARCHIVE_EOF ? Result<MachineFiles>(std::move(files))
                                 : refuse("the file is corrupt");
}

Result<document::Document> document_in(const MachineFiles& files) {
    const auto text = files.find(file_name::kDocument);
    return document::to_result(
        document::read_accepted(text == files.end() ? "" : text->second, file_name::kDocument));
}

Result<ClusterNodes> cluster_in(const MachineFiles& files) {
    const auto text = files.find(file_name::kNodes);
    return parse_cluster_nodes(text == files.end() ? "" : text->second);
}

void members(auto& json, MachineRecord& record) {
    json.required("cluster", record.cluster);
    json.required("machine", record.machine);
    json("nodes", record.nodes);
    json("coordinator", record.coordinator);
}

Result<MachineRecord> record_in(const MachineFiles& files) {
    const auto text = files.find(file_name::kMachine);
    if (text == files.end()) {
        return fail(ErrorKind::invalid,
                    "the archive has no machine.json, so it is not a host bundle");
    }
    return agent_api::read_message<MachineRecord>(text->second);
}

std::string to_json_text(const MachineRecord& record) {
    return to_json(agent_api::to_object(record), true) + "\n";
}

}  // namespace ballast
