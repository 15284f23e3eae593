// Every code that `ballast health` or `ballast may-stop` can report has a row in the manual.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <string>
#include <string_view>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/ensemble.hpp"

namespace ballast::coordinator {
namespace {

// Which string literals of a source file are health codes.
enum class CodeLiterals : bool { all, assigned_to_code };

std::string repository_file(const std::filesystem::path& path) {
    const auto text = read_file(BALLAST_SOURCES / path);
    EXPECT_TRUE(text.has_value()) << "cannot read " << path;
    return text.value_or("");
}

// Node states and verdicts are single words, as is only one code.
bool looks_like_health_code(std::string_view literal) {
    return literal == "REASSIGNING" ||
           (literal.contains('_') &&
            literal.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_{}") == std::string_view::npos);
}

void collect_health_codes(const std::filesystem::path& path, CodeLiterals literals,
                          std::set<std::string>& codes) {
    const auto source = repository_file(path);
    std::string_view previous;
    for (const auto part : split(source, '"')) {
        const auto before = trim(previous);
        previous = part;
        if (!looks_like_health_code(part) || part == "{}_{}" ||
            (literals == CodeLiterals::assigned_to_code && !before.ends_with(".code ="))) {
            continue;
        }
        // Quorum codes get their prefix from Ensemble::code() or from a format string.
        const auto pattern =
            before.ends_with(".code(") ? fmt::format("{{}}_{}", part) : std::string(part);
        for (const auto role : {Role::zookeeper, Role::controller}) {
            codes.insert(fmt::format(fmt::runtime(pattern), words_of(role).prefix));
        }
    }
}

std::set<std::string> reported_health_codes() {
    std::set<std::string> codes;
    const std::filesystem::path rules = "coordinator/plan";
    for (const auto* file :
         {"stops/controller_rule.cpp", "health/disk_findings.cpp", "ensemble.cpp",
          "health/evenness.cpp", "evidence.cpp", "stops/may_stop.cpp", "stops/node_rule.cpp",
          "stops/node_rule.hpp", "health/planned_restarts.cpp", "placement/rack_coverage.cpp",
          "health/revocation_proofs.cpp", "stops/roll_plan.cpp", "stops/server_rule.cpp",
          "health/stray_rules.hpp", "health/verdict.cpp", "health/node_findings.cpp",
          "health/slow_brokers.cpp", "health/slow_brokers.hpp"}) {
        collect_health_codes(rules / file, CodeLiterals::all, codes);
    }
    // These add findings, and also contain error codes that `health` never reports.
    collect_health_codes("coordinator/operations/stalls.cpp", CodeLiterals::assigned_to_code,
                         codes);
    collect_health_codes("coordinator/platform/kubernetes/pod_roll.hpp", CodeLiterals::all, codes);
    const std::filesystem::path root = BALLAST_SOURCES;
    for (const auto* directory :
         {"coordinator/platform/kubernetes", "coordinator/upkeep", "coordinator/usage"}) {
        for (const auto& file : std::filesystem::directory_iterator(root / directory)) {
            collect_health_codes(file.path(), CodeLiterals::assigned_to_code, codes);
        }
    }
    return codes;
}

TEST(HealthCodes, AreFoundInEveryFormThatTheSourcesUse) {
    const auto codes = reported_health_codes();
    for (const auto* code :
         {"AT_MIN_ISR", "REASSIGNING", "CANNOT_START_AGAIN", "CONTROLLERS_FEW_SERVERS",
          "BROKERS_AND_ZOOKEEPER_TOGETHER", "OPERATION_HALTED", "PODS_OUTDATED", "MIN_ISR_HELD"}) {
        EXPECT_TRUE(codes.contains(code)) << code;
    }
}

TEST(HealthCodes, EachHaveARowInTheTroubleshootingPage) {
    const auto page = repository_file("docs/reference/health-codes.md");
    for (const auto& code : reported_health_codes()) {
        EXPECT_TRUE(page.contains(fmt::format("\n| `{}` |", code)))
            << code << " has no row in docs/reference/health-codes.md";
    }
}

}  // namespace
}  // namespace ballast::coordinator
