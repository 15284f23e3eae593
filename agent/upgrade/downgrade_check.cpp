#include "agent/upgrade/downgrade_check.hpp"

#include <fmt/format.h>

#include <boost/asio/this_coro.hpp>

#include "agent/process/short_process.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/cluster/version_floor.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

// While certificates are revoked, an agent of 0.5.0 accepts only a successor with these words.
[[gnu::used, gnu::retain]] constexpr char kEnforcingAgent[] =
    "This Ballast agent enforces revocations.";

// An agent before 0.6.0 keeps these entries, but does not enforce them.
Result<void> check_operators(const std::filesystem::path& revocations) {
    const auto list = parse_revocations(read_file(revocations, kLargestRevocations).value_or(""));
    if (!list || !revokes_operator_certificates(*list)) {
        return {};
    }
    return fail(ErrorKind::refused,
                "with the older agent, revoked operator certificates would work again unless the "
                "CA was rotated since; to accept that, run `ballast agent upgrade --binary PATH "
                "--reason end-revocations`");
}

}  // namespace

boost::asio::awaitable<Result<void>> check_downgrade(std::filesystem::path program,
                                                     std::filesystem::path output,
                                                     boost::asio::thread_pool& disk,
                                                     std::filesystem::path revocations) {
    CO_TRY_VOID(co_await run_blocking(disk, [output] { return write_file_durably(output, ""); }));
    const auto process = ShortProcess::start(co_await boost::asio::this_coro::executor,
                                             {program.string(), "--version"}, {}, output);
    if (!process) {
        co_return Result<void>{};
    }
    CO_TRY_VOID(co_await (*process)->wait(std::chrono::seconds{5}));
    CO_TRY(const auto text, co_await run_blocking(disk, [output] { return read_file(output); }));
    const auto words = split(trim(text), ' ');  // "ballast-agent 0.6.0 (commit ...)"
    if (words.size() < 2 || words[0] != "ballast-agent" || !is_newer_version("0.6.0", words[1])) {
        co_return Result<void>{};
    }
    if (!is_newer_version(kPreviousRelease, words[1])) {
        co_return co_await run_blocking(disk,
                                        [revocations] { return check_operators(revocations); });
    }
    co_return fail(ErrorKind::refused,
                   fmt::format("Ballast {0} cannot go back to {1} in one step; install {2} and run "
                               "its `ballast update --allow-downgrade` first",
                               version(), words[1], kPreviousRelease),
                   kVersionTooOld);
}

}  // namespace ballast::agent
