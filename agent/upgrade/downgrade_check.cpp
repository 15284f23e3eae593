#include "agent/upgrade/downgrade_check.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <cstring>

#include "agent/upgrade/staged_binary.hpp"
#include "common/base/files.hpp"
#include "common/base/first_few.hpp"
#include "common/cluster/revocations.hpp"

namespace ballast::agent {

Result<void> check_downgrade(const std::filesystem::path& program,
                             const std::filesystem::path& list, std::string_view reason) {
    // Every agent that enforces revocations has this function, and so contains these words.
    constexpr std::string_view kEnforcingAgent = "This Ballast agent enforces revocations.";
    constexpr std::string_view kConsent = "end-revocations";
    constexpr std::size_t kMostNames = 5;
    const auto names = revoked_certificate_names(
        parse_revocations(read_file(list).value_or("")).value_or(Revocations()));
    if (names.empty() || reason.contains(kConsent)) {
        return {};
    }
    TRY(const auto bytes, read_file(program, kMaxBinarySize));
    if (::memmem(bytes.data(), bytes.size(), kEnforcingAgent.data(), kEnforcingAgent.size()) !=
        nullptr) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("with the older agent, the revoked certificates of {} would work "
                            "again unless the CA was rotated since; to accept that, run `ballast "
                            "agent upgrade --binary PATH --reason {}`",
                            first_few(names, kMostNames), kConsent));
}

}  // namespace ballast::agent
