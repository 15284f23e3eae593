#include <fmt/format.h>
#include <gmock/gmock.h>

#include "common/base/advice.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/guard/effect.hpp"
#include "tests/unit/base/generated_page.hpp"

namespace ballast::guard {
namespace {

Effect effect_with(Risk risk) {
    return {.kind = risk == Risk::loss            ? EffectKind::loses_records
                    : risk == Risk::less_security ? EffectKind::weakens_security
                                                  : EffectKind::warning,
            .object = row_of(risk).flag,
            .message = "it does harm",
            .asks = risk};
}

TEST(Risks, EachMemberAcceptsItsOwnRiskAndNoOther) {
    for (const auto& given : kRisks) {
        const auto consent = read_consent(json_object({{given.member, true}})).value();
        for (const auto& caused : kRisks) {
            const auto checked = check_risks({effect_with(caused.risk)}, consent);
            EXPECT_EQ(checked ? "" : checked.error().code,
                      given.risk == caused.risk ? "" : caused.code)
                << given.member;
        }
    }
}

TEST(Risks, ARefusalNamesAllMissingConsents) {
    Effects all;
    for (const auto& row : kRisks) {
        all.push_back(effect_with(row.risk));
    }
    const auto message = message_with_flags(check_risks(all, {.lockout = true}).error());
    for (const auto& row : kRisks) {
        EXPECT_EQ(message.contains(std::string("--") + row.flag), row.risk != Risk::lockout)
            << message;
    }
}

TEST(Risks, AnIdAcceptsOneEffectWithItsValues) {
    auto effect = effect_with(Risk::loss);
    effect.to = "6048000";
    const Consent consent{.effects = {effect.id()}};
    EXPECT_TRUE(check_risks({effect}, consent));
    effect.to = "6048";
    EXPECT_FALSE(check_risks({effect}, consent));
}

TEST(Risks, YesCoversALossOnlyIfTheRequestNamesIt) {
    auto effect = effect_with(Risk::loss);
    EXPECT_FALSE(check_risks({effect}, {.irreversible = true}));
    effect.is_intended = true;
    EXPECT_TRUE(check_risks({effect}, {.irreversible = true}));
}

TEST(Risks, TheManualHasTheirTable) {
    std::string table =
        "<!-- risks: begin -->\n\n| The change | Flag | API member | Code in the chart | Error "
        "code | "
        "A prompt can replace the flag |\n|---|---|---|---|---|---|\n";
    for (const auto& row : kRisks) {
        table += fmt::format("| {} | `--{}` | `{}` | `{}@` | `{}` | {} |\n", row.harm, row.flag,
                             row.member, row.chart, row.code, row.is_asked ? "yes" : "no");
    }
    const std::string path = "docs/operations.md";
    auto page = read_file(BALLAST_REPOSITORY "/" + path).value();
    const auto begin = page.find("<!-- risks: begin -->");
    page.replace(begin, page.find("<!-- risks: end -->") - begin, table + "\n");
    ballast::test::expect_current_page(path, page);
}

}  // namespace
}  // namespace ballast::guard
