// Puts an archive of `ballast nodes prepare` onto its machine, and starts what is in it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "common/base/files.hpp"
#include "coordinator/host/install/install_checks.hpp"
#include "coordinator/platform/hosts/machine_services.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast {

// Writes the files below `home`, the cluster's folder there, 0600; each durable when it returns.
// `files` come from files_to_install(). Errors: io.
Result<void> unpack(const MachineFiles& files, const MachineRecord& record,
                    const std::filesystem::path& home, FileCalls& calls = system_files());

// Class-data archives, with which JVMs start a second sooner; where one cannot be made they do
// without.
void make_machine_archives(const MachineRecord& record, const MachinePrograms& programs,
                           Processes& processes);

// The unit of a service, by its file's name: ballast-demo-kafka-0.service. Errors: as
// render_unit().
struct MachineUnit {
    std::string name;
    std::string text;
};
Result<std::vector<MachineUnit>> units_of(const MachineRecord& record,
                                          const std::vector<MachineService>& services,
                                          const std::filesystem::path& programs,
                                          const std::string& user,
                                          const std::vector<std::string>& log_dirs);

// Writes, enables and starts the units, and returns their names. Errors: io.
Result<std::vector<std::string>> start_units(const std::vector<MachineUnit>& units);

// The cluster directory on this host, from --dir and --user. Errors: refused.
Result<std::filesystem::path> choose_home(const std::string& cluster,
                                          const std::filesystem::path& dir,
                                          const std::string& user);
// Creates that directory for the nodes' user. Errors: io.
Result<void> make_home(const std::filesystem::path& home, const HostUser& user);
// The directory in memory that holds the secrets of running nodes. Errors: io.
Result<std::filesystem::path> secrets_on_host(const std::string& cluster, bool with_systemd);

// Starts what does not run, where nothing else does that at each boot. The names of those that were
// started. Errors: refused (a node cannot join), io.
Result<std::vector<std::string>> start_services(const std::vector<MachineService>& services,
                                                const std::filesystem::path& programs,
                                                Processes& processes);

// Gives the bundle's startup keys (bundle_keys.hpp) to the stopped nodes that lack them, and
// returns the running nodes that lack them. A repeated installation does not undo a later `ballast
// apply`. Errors: refused, io.
Result<std::vector<std::string>> deliver_startup_keys(const MachineRecord& record,
                                                      const std::filesystem::path& home,
                                                      const document::Document& bundle,
                                                      const std::filesystem::path& programs,
                                                      Processes& processes,
                                                      bool is_repeated = false);

struct InstallInputs {
    std::filesystem::path archive;
    std::string user;                  // whom systemd runs the nodes as; empty: as before, or root
    std::filesystem::path kafka_home;  // empty: as before, or see find_kafka_home()
    std::filesystem::path java_home;   // empty: as before, or see find_java()
    std::filesystem::path dir;         // of the cluster; empty: below /var/lib/ballast
    bool replace_ca = false;
};

struct InstalledMachine {
    std::filesystem::path home;             // the cluster's folder there
    std::vector<std::string> started = {};  // units, or nodes
    std::vector<std::string> ended = {};    // nodes that the cluster has no more
    bool has_part = true;                   // in the cluster, from now on
    bool kept_by_systemd = false;           // else they have to be started again after a boot
    std::int64_t generation = 0;
    std::vector<std::string> outdated = {};  // see deliver_startup_keys()
    std::string address = {};                // of its nodes
};

// All of the above. Errors: those; not_found (Java or Kafka).
Result<InstalledMachine> install_machine(const InstallInputs& inputs);

}  // namespace ballast
