#include "tests/integration/support/openbao.hpp"

#include <fmt/format.h>
#include <signal.h>

#include <stdexcept>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/command.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

constexpr const char* kVersion = "2.7.2";
constexpr const char* kKeyLine = "Unseal Key: ";

}  // namespace

OpenBao::OpenBao(const std::filesystem::path& folder)
    : folder_(folder),
      program_(kafka_home().parent_path().parent_path() / "openbao" / kVersion / "bao") {
    std::filesystem::create_directories(folder_);
    const auto log = folder_ / "log";
    process_ = start_command(
        {"/bin/sh", "-c",
         "HOME=$1; export HOME; exec \"$0\" server -dev -dev-tls "
         "-dev-tls-cert-dir=\"$1\" -dev-root-token-id=root -dev-listen-address=127.0.0.1:8200 "
         ">\"$1/log\" 2>&1",
         program_, folder_});
    if (!eventually([&] { return read_file(log).value_or("").contains("Root Token:"); })) {
        throw std::runtime_error("OpenBao does not start: " + read_file(log).value_or(""));
    }
    const auto said = read_file(log).value_or("");
    const auto key = said.find(kKeyLine) + std::string_view(kKeyLine).size();
    unseal_key_ = said.substr(key, said.find('\n', key) - key);
}

OpenBao::~OpenBao() {
    send_signal(process_, SIGTERM);
    wait_command(process_, Seconds{10});
}

std::string OpenBao::run(std::vector<std::string> arguments, const std::string& input) const {
    arguments.insert(arguments.begin(),
                     {"env", "HOME=" + folder_.string(), fmt::format("BAO_ADDR={}", kAddress),
                      "BAO_CACERT=" + authority().string(), "BAO_TOKEN=root", program_});
    const auto done = run_command(arguments, Seconds{60}, input);
    if (done.exit_code != 0) {
        throw std::runtime_error(fmt::format("bao {}: {}", arguments[6], done.err));
    }
    return std::string(trim(done.out));
}

}  // namespace ballast::test
