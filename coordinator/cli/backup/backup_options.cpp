#include "coordinator/cli/backup/backup_options.hpp"

#include <fmt/format.h>

#include "common/base/files.hpp"
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {

OptionSpec passphrase_file_option(std::string_view help) {
    return {.name = "passphrase-file", .value = value(ValueKind::file, "FILE"), .help = help};
}

OptionSpec unencrypted_option() {
    return {.name = "unencrypted",
            .value = flag(),
            .help = "Write the CA key and all passwords without encryption"};
}

Result<std::string> read_passphrase(const Reader& read) {
    constexpr std::size_t kLargestFile = 4096;
    const auto file = read.text("passphrase-file");
    if (!file) {
        return std::string();
    }
    TRY(auto text, read_file(*file, kLargestFile));
    // A file of random bytes can have a line feed anywhere, so only a final one is dropped.
    while (text.ends_with('\n') || text.ends_with('\r')) {
        text.pop_back();
    }
    if (text.empty()) {
        return fail(ErrorKind::invalid, fmt::format("{} contains no passphrase", *file));
    }
    return text;
}

Result<std::string> read_new_passphrase(const Reader& read) {
    if (read.flag("unencrypted") && read.text("passphrase-file")) {
        return fail(ErrorKind::invalid, "give either --passphrase-file or --unencrypted");
    }
    TRY(auto passphrase, read_passphrase(read));
    TRY_VOID(check_new_passphrase(passphrase));
    return passphrase;
}

Result<void> check_not_in_kubernetes(const ClusterFolder& folder, bool restores) {
    TRY(const auto release, read_release(folder));
    if (!release) {
        return {};
    }
    const auto instead =
        restores ? fmt::format(
                       "remove uid and resourceVersion from the saved Secrets, then run "
                       "`kubectl create -n {1} -f {0}-secrets.yaml` and `kubectl rollout "
                       "restart -n {1} deployment/{0}-coordinator`",
                       release->name, release->name_space)
                 : fmt::format(
                       "save them with `(umask 077; kubectl get secret -n {1} {0}-ca {0}-nodes "
                       "{0}-user-credentials --ignore-not-found "
                       "-o yaml > {0}-secrets.yaml; kubectl get configmap -n {1} {0}-born "
                       "{0}-operations {0}-inventories --ignore-not-found -o yaml > "
                       "{0}-state.yaml)`",
                       release->name, release->name_space);
    return fail(ErrorKind::refused,
                fmt::format("cluster {} runs in Kubernetes, where its state is in Secrets and "
                            "ConfigMaps: {}",
                            release->name, instead),
                "RUNS_IN_KUBERNETES");
}

}  // namespace ballast::cli
