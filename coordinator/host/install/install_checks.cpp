#include "coordinator/host/install/install_checks.hpp"
#include "coordinator/state/declarations_file.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <limits>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/net/address.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/hosts/bundle_keys.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {
namespace {

Result<void> check_same(const MachineRecord& record, const std::filesystem::path& home) {
    const auto text = read_file(home / file_name::kMachine);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<void>()
                                                         : std::unexpected(text.error());
    }
    TRY(const auto present, record_in({{file_name::kMachine, *text}}));
    return present.cluster == record.cluster && present.machine == record.machine
               ? Result<void>()
               : fail(ErrorKind::refused,
                      fmt::format("{} belongs to host {} of cluster {}, but the bundle is for host "
                                  "{} of cluster {}: use the matching bundle, run `ballast node "
                                  "uninstall` first, or choose another "
                                  "directory with --dir",
                                  home.string(), present.machine, present.cluster, record.machine,
                                  record.cluster));
}

// Bundles of earlier releases have the CA certificate only beside their keys.
std::string ca_in_bundle(const MachineFiles& bundle) {
    for (const auto& [name, content] : bundle) {
        if (name.ends_with(file_name::kCaCertificate)) {
            return content;
        }
    }
    return {};
}

std::string ca_on_host(const std::filesystem::path& home) {
    auto found = read_file(ClusterFolder{home}.coordinator().ca_certificate()).value_or("");
    std::error_code error;
    for (const auto& keys : std::filesystem::directory_iterator(home / "keys", error)) {
        found += read_file(keys.path() / file_name::kCaCertificate).value_or("");
    }
    return found.empty() ? read_file(home / file_name::kCaCertificate).value_or("") : found;
}

bool has_other_ca(const MachineFiles& bundle, const std::filesystem::path& home) {
    const auto offered = ca_in_bundle(bundle);
    const auto installed = ca_on_host(home);
    return !offered.empty() && !installed.empty() && !share_certificate(offered, installed);
}

Result<void> check_keeps_members(const MachineFiles& bundle, const ClusterFolder& folder) {
    if (!is_present(folder.root / kMembersChanged)) {
        return {};
    }
    TRY(const auto offered, cluster_in(bundle));
    TRY(const auto members, read_members(folder));
    return has_same_placement(offered, members)
               ? Result<void>()
               : fail(
                     ErrorKind::refused,
                     "nothing was changed: the coordinator has added or removed nodes, and this "
                     "bundle would undo that. Add and remove nodes with `ballast scale`; for other "
                     "changes, create new bundles with `ballast nodes prepare`");
}

Result<void> check_keeps_placement(const MachineFiles& bundle, const ClusterFolder& folder) {
    const auto known = newest_placement(folder);
    const auto offered = bundle.find(kPlacementFile);
    if (known.number <= (offered == bundle.end() ? 0 : parse_placement(offered->second).number)) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format(
            "nothing was changed: the coordinator has moved to {}, and this bundle would undo "
            "that; name that host as the coordinator in hosts.yaml, and create new bundles",
            known.address));
}

// The coordinator renews certificates and rotates the CA, so those of a bundle can be outdated.
void keep_renewed_certificates(MachineFiles& bundle, const std::filesystem::path& home) {
    std::vector<std::string> outdated;
    for (const auto& [name, content] : bundle) {
        if ((name.ends_with(file_name::kCaCertificate) || name.ends_with(kReplicationPassword)) &&
            is_present(home / name)) {
            outdated.push_back(name);
        } else if (name.ends_with("/node.crt")) {
            const auto installed = tls::validity(read_file(home / name).value_or(""));
            const auto offered = tls::validity(content);
            if (installed && offered && installed->from >= offered->from) {
                outdated.push_back(name);
                outdated.push_back(std::filesystem::path(name).replace_extension(".key").string());
            }
        }
    }
    for (const auto& name : outdated) {
        bundle.erase(name);
    }
}

// A joined host keeps the URL that it joined with until the coordinator moves.
Result<void> redirect_host_service(MachineFiles& bundle, const ClusterFolder& folder) {
    const auto url = HostServiceFiles(folder.root).url();
    if (!is_present(url)) {
        return {};
    }
    TRY(const auto offered, cluster_in(bundle));
    if (read_members(folder).value_or(ClusterNodes{}).coordinator != offered.coordinator) {
        bundle[url.lexically_relative(folder.root)] = coordinator_url(offered.coordinator);
    }
    return {};
}

Result<HostUser> user_named(const std::string& name) {
    if (const auto* entry = ::getpwnam(name.c_str())) {
        return HostUser{.name = name, .id = entry->pw_uid};
    }
    if (const auto id = parse_integer(name);
        id && *id >= 0 && *id < std::numeric_limits<uid_t>::max()) {
        return HostUser{.name = name, .id = static_cast<uid_t>(*id)};
    }
    return fail(ErrorKind::not_found,
                fmt::format("this host has no user {0}: create it with `useradd --system "
                            "--create-home {0}`",
                            name));
}

HostUser user_with_id(uid_t id) {
    const auto* entry = ::getpwuid(id);
    return {.name = entry != nullptr ? entry->pw_name : std::to_string(id), .id = id};
}

}  // namespace

Result<MachineFiles> files_to_install(MachineFiles bundle, const std::filesystem::path& home,
                                      bool replace_ca) {
    TRY(const auto record, record_in(bundle));
    TRY(const auto offered_document, document_in(bundle));
    TRY_VOID(check_same(record, home));
    bundle.try_emplace(kBundleFile, to_json(BundleSet{}));
    TRY(const auto offered, parse_bundle_set(bundle.at(kBundleFile)));
    TRY(const auto installed, read_bundle_set(home));
    const ClusterFolder folder{home};
    const bool coordinator_has_ca =
        is_present(folder.ca_key()) || is_present(home / kHostServiceFolder);
    if (!has_other_ca(bundle, home)) {
        TRY_VOID(check_not_older(offered, installed));
        TRY_VOID(check_keeps_members(bundle, folder));
        TRY_VOID(check_keeps_placement(bundle, folder));
        if (coordinator_has_ca) {
            keep_renewed_certificates(bundle, home);
        }
    } else if (coordinator_has_ca) {
        return fail(
            ErrorKind::refused,
            "nothing was changed: the bundle has another CA than this host, whose "
            "certificates come from the coordinator. The bundle belongs to another cluster, "
            "or its cluster directory predates a CA rotation; see docs/host-bundles.md");
    } else if (!replace_ca) {
        return fail(
            ErrorKind::refused,
            fmt::format("nothing was changed: the bundle has another CA than {}, so it belongs to "
                        "another cluster that is also named {}. Create the bundle in this "
                        "cluster's own directory, or choose another directory with --dir. If you "
                        "replaced the CA on purpose, add --replace-ca",
                        home.string(), record.cluster));
    }
    TRY_VOID(redirect_host_service(bundle, folder));
    auto& text = bundle.at(file_name::kDocument);
    bundle[kInstalledDocument] = text;
    // A coordinator that moves back to a host finds an outdated configuration there.
    const bool is_in_force =
        record.coordinator && installed.generation >= offered.coordinator_since &&
        is_present(folder.coordinator_identity()) && is_present(folder.document());
    if (is_in_force) {
        bundle.erase(kDeclarationsFile);  // from now on, `ballast apply` changes them
    }
    if (is_in_force && offered.id == installed.id && read_file(home / kInstalledDocument) == text) {
        bundle.erase(file_name::kDocument);
    } else if (is_in_force) {
        TRY(const auto current, read_cluster_document(folder));
        TRY(const auto merged, with_bundle_keys(current, offered_document));
        text = document::to_yaml(merged);
    }
    return bundle;
}

std::optional<document::Document> stored_document(const std::filesystem::path& file) {
    const auto text = read_file(file);
    if (!text) {
        return std::nullopt;
    }
    const auto read = document::read_accepted(*text, file.string());
    return read ? std::optional(*read) : std::nullopt;
}

std::string homes_text(const SoftwareHomes& homes) {
    Json::Value root;
    root["kafka_home"] = homes.kafka.string();
    root["java_home"] = homes.java.string();
    return to_json(root, true) + "\n";
}

SoftwareHomes previous_homes(const std::filesystem::path& home, const document::Document& bundle) {
    SoftwareHomes homes;
    if (const auto root = parse_json(read_file(home / kInstalledHomes).value_or(""))) {
        const JsonView view(*root);
        homes = {.kafka = view.string("kafka_home").value_or(""),
                 .java = view.string("java_home").value_or("")};
    } else if (const auto nodes = read_nodes(ClusterFolder{home}); nodes && !nodes->empty()) {
        homes = {.kafka = nodes->back().kafka_home, .java = nodes->back().java_home};
    }
    const auto before = stored_document(home / kInstalledDocument);
    if ((before && before->kafka.jvm.home != bundle.kafka.jvm.home) ||
        !is_present(homes.java / "bin" / "java")) {
        homes.java.clear();
    }
    return homes;
}

Result<HostUser> choose_host_user(const std::filesystem::path& home, const std::string& named,
                                  bool with_systemd) {
    auto wanted = user_with_id(::geteuid());
    if (!named.empty()) {
        TRY(wanted, user_named(named));
    }
    // With systemd, the directory counts, because earlier releases could leave files of root in
    // it. Without systemd, the nodes' user need not own the directory itself.
    struct stat status{};
    if (::stat((home / file_name::kMachine).c_str(), &status) != 0 ||
        (with_systemd && ::stat(home.c_str(), &status) != 0)) {
        return wanted;
    }
    auto owner = user_with_id(status.st_uid);
    if (owner.id == wanted.id || (with_systemd && named.empty())) {
        return owner;
    }
    return fail(ErrorKind::refused,
                fmt::format("nothing was changed: the nodes in {} run as {}, and an installation "
                            "cannot hand their processes and files over to {}; {}",
                            home.string(), owner.name, wanted.name,
                            with_systemd ? "omit --user" : "run this command as " + owner.name));
}

}  // namespace ballast
