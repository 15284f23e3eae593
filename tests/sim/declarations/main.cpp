// Runs the real guard and declaration pass against a model of Kafka.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "common/base/text.hpp"
#include "coordinator/guard/acl_rights.hpp"
#include "coordinator/guard/risky_settings.hpp"
#include "tests/sim/declarations/history.hpp"

namespace ballast::sim {
namespace {

Plant planted = Plant::none;

int find_plants() {
    constexpr std::uint64_t kMostSeeds = 1000;
    int unfound = 0;
    for (const auto& [plant, invariant, name] :
         {std::tuple{Plant::forgets_dropped_marks, "deleted",
                     "a mark that left the file counts again"},
          {Plant::trusts_missing_record, "deleted", "a missing record counts as an empty one"},
          {Plant::trusts_restored_files, "revived", "restored declarations count as current"},
          {Plant::passes_unreadable_values, "expired",
           "an unreadable retention counts as unlimited"},
          {Plant::accepts_imported_acls, "revived", "an import is its own consent to ACLs"},
          {Plant::ignores_open_resources, "opened", "a file may remove a resource's last ACL"},
          {Plant::forgets_super_users, "regained", "a removed super user counts as a new one"},
          {Plant::forgets_replaced_passwords, "password revived",
           "a password that its file replaced is forgotten"},
          {Plant::forgets_deleted_passwords, "password revived",
           "a deleted user's password is forgotten"},
          {Plant::compares_acl_texts, "lost",
           "ACLs are compared as texts, so a revert locks a client out"},
          {Plant::compares_acl_texts, "revived",
           "ACLs are compared as texts, so a wider one restores a right"}}) {
        planted = plant;
        std::uint64_t seed = 1;
        while (seed < kMostSeeds && run_history(seed, plant, false).violation != invariant) {
            ++seed;
        }
        unfound += seed < kMostSeeds ? 0 : 1;
        fmt::print("{} after {} histories: {}\n", seed < kMostSeeds ? "found" : "NOT FOUND", seed,
                   name);
    }
    return unfound;
}

}  // namespace

// The linker sends the guard's calls of setting_risk() to planted_risk().
decltype(guard::setting_risk) real_risk asm("__real_" SETTING_RISK);
decltype(guard::setting_risk) planted_risk asm("__wrap_" SETTING_RISK);
std::string_view planted_risk(std::string_view key, const guard::SettingValue& from,
                              const guard::SettingValue& to) {
    const bool passes = planted == Plant::passes_unreadable_values && key == "retention.ms" && to &&
                        !parse_integer(*to);
    return passes ? "" : real_risk(key, from, to);
}

// With these two, no ACLs have rights in common, and each ACL changes all of its own.
decltype(guard::common_rights) real_common asm("__real_" COMMON_RIGHTS);
decltype(guard::common_rights) planted_common asm("__wrap_" COMMON_RIGHTS);
std::optional<kafka::Acl> planted_common(const kafka::Acl& left, const kafka::Acl& right) {
    return planted == Plant::compares_acl_texts ? std::nullopt : real_common(left, right);
}

using AnyBecomes = bool(const guard::RightsChange*, const kafka::Acl&, bool);
AnyBecomes real_becomes asm("__real_" ANY_BECOMES);
AnyBecomes planted_becomes asm("__wrap_" ANY_BECOMES);
bool planted_becomes(const guard::RightsChange* change, const kafka::Acl& area, bool is_allowed) {
    return planted == Plant::compares_acl_texts || real_becomes(change, area, is_allowed);
}

}  // namespace ballast::sim

int main(int argc, char** argv) {
    using namespace ballast::sim;
    std::uint64_t from = 1;
    std::uint64_t histories = 1000;
    CLI::App app{"Applies, commands, imports, restores and kills in random order"};
    const auto* const one = app.add_option("--seed", from, "Run one history and print it");
    app.add_option("--from", from, "The first seed");
    app.add_option("--histories", histories, "The number of histories");
    const auto* const plants = app.add_flag("--planted")->description("Find each planted bug");
    CLI11_PARSE(app, argc, argv);
    if (*plants) {
        return find_plants();
    }
    Outcome total;
    for (auto seed = from; seed < from + (*one ? 1 : histories); ++seed) {
        const auto outcome = run_history(seed, Plant::none, one->count() > 0);
        if (!outcome.violation.empty()) {
            fmt::print("seed {}: '{}' is broken\n", seed, outcome.violation);
            return 1;
        }
        total.confirmed_losses += outcome.confirmed_losses;
        total.revocations += outcome.revocations;
    }
    fmt::print("all invariants hold, with {} confirmed changes and {} revocations\n",
               total.confirmed_losses, total.revocations);
    return 0;
}
