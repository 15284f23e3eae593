#include "tests/integration/support/kdc.hpp"

#include <fmt/format.h>
#include <signal.h>
#include <stdlib.h>

#include <stdexcept>

#include "common/base/files.hpp"
#include "tests/integration/support/command.hpp"

namespace ballast::test {
namespace {

void run(const std::vector<std::string>& argv, const std::string& input = {}) {
    const auto done = run_command(argv, Seconds{60}, input);
    if (done.exit_code != 0) {
        throw std::runtime_error(argv.front() + ": " + done.err);
    }
}

void write(const std::filesystem::path& file, const std::string& text) {
    if (!write_file_durably(file, text)) {
        throw std::runtime_error("cannot write " + file.string());
    }
}

}  // namespace

Kdc::Kdc(const std::filesystem::path& folder) : folder_(folder) {
    std::filesystem::create_directories(folder_);
    write(
        folder_ / "krb5.conf",
        fmt::format("[libdefaults]\n default_realm = {0}\n dns_lookup_kdc = false\n rdns = false\n"
                    " dns_canonicalize_hostname = false\n udp_preference_limit = 1\n"
                    "[realms]\n {0} = {{\n  kdc = {1}\n }}\n",
                    kRealm, kAddress));
    write(
        folder_ / "kdc.conf",
        fmt::format("[kdcdefaults]\n kdc_listen = {1}\n kdc_tcp_listen = {1}\n"
                    "[realms]\n {0} = {{\n  database_name = {2}/principal\n"
                    "  key_stash_file = {2}/stash\n  supported_enctypes = aes256-cts:normal\n }}\n"
                    "[logging]\n kdc = FILE:{2}/kdc.log\n",
                    kRealm, kAddress, folder_.string()));
    ::setenv("KRB5_CONFIG", (folder_ / "krb5.conf").c_str(), 1);
    ::setenv("KRB5_KDC_PROFILE", (folder_ / "kdc.conf").c_str(), 1);
    ::setenv("KRB5CCNAME", ("FILE:" + (folder_ / "tickets").string()).c_str(), 1);
    run({"/usr/sbin/kdb5_util", "create", "-s", "-r", kRealm}, "master\nmaster\n");
    process_ = start_command({"/usr/sbin/krb5kdc", "-n"});
    if (!eventually([&] {
            return run_command({"/bin/bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8800"}).exit_code ==
                   0;
        })) {
        throw std::runtime_error("the KDC does not listen");
    }
}

Kdc::~Kdc() {
    send_signal(process_, SIGTERM);
    wait_command(process_, Seconds{10});
}

void Kdc::administer(const std::string& command) const {
    run({"/usr/sbin/kadmin.local", "-r", kRealm, "-q", command});
}

void Kdc::give_key(const std::string& principal, const std::filesystem::path& file) const {
    const auto fresh = folder_ / "fresh.keytab";
    std::filesystem::remove(fresh);
    administer("addprinc -randkey " + principal);  // it says so where there is one
    administer(fmt::format("ktadd -k {} {}", fresh.string(), principal));
    std::filesystem::rename(fresh, file);
}

}  // namespace ballast::test
