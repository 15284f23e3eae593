// `ballast config get` and `ballast config explain`: by what a running broker works, and why.
#include <fmt/format.h>
#include <json/json.h>

#include <array>
#include <utility>

#include "common/document/secrets.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

using Phrases = std::array<std::pair<std::string_view, std::string_view>, 4>;

constexpr Phrases kSources{{{"file", "the broker's server.properties"},
                            {"default", "Kafka's default"},
                            {"broker", "dynamic configuration of this broker"},
                            {"cluster", "cluster-wide dynamic configuration"}}};
constexpr Phrases kChanges{{{"live", "are applied dynamically, without a restart"},
                            {"restart", "need a rolling restart of the brokers"},
                            {"refused", "are refused at present"},
                            {}}};

std::string_view phrase(const Phrases& phrases, const Json::Value& word) {
    for (const auto& [known, words] : phrases) {
        if (known == word.asString()) {
            return words;
        }
    }
    return "-";
}

std::string shown_value(const Json::Value& setting) {
    return setting["is_secret"].asBool() ? std::string(document::kSecretShown)
                                         : setting["value"].asString();
}

std::string value_page(const Json::Value& setting, const Terminal& /*terminal*/) {
    return shown_value(setting) + "\n";
}

// Kafka writes for a page of the web.
std::string without_marks(std::string text) {
    for (const std::string_view mark : {"<code>", "</code>", "<p>", "</p>", "<br>"}) {
        for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at)) {
            // A paragraph or line break may be all that separates two sentences.
            const auto end = at + mark.size();
            const bool separates = !mark.ends_with("code>") && at > 0 && text[at - 1] != ' ' &&
                                   end < text.size() && text[end] != ' ';
            text.replace(at, mark.size(), separates ? " " : "");
        }
    }
    return text;
}

std::string explain_page(const Json::Value& setting, const Terminal& terminal) {
    const auto value = shown_value(setting);
    const auto document = setting["document"];
    auto page =
        fmt::format("{}\n  value       {}\n  source      {}\n  configured  {}\n  changes     {}\n",
                    terminal.paint(Colour::bold, setting["name"].asString()),
                    value.empty() ? "(not set)" : value, phrase(kSources, setting["source"]),
                    document.isNull() ? "(not in the cluster configuration)" : document.asString(),
                    phrase(kChanges, setting["changes"]));
    if (const auto why = setting["why"].asString(); !why.empty()) {
        page += fmt::format("              {}\n", why);
    }
    return page + "\n" + without_marks(setting["explanation"].asString()) + "\n";
}

}  // namespace

int run_setting(const SettingOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto setting =
        ask(choice, {.target = fmt::format("/v1/nodes/{}/settings/{}", options.node, options.key)});
    if (!setting) {
        return report_error(terminal, setting.error());
    }
    print(*setting, options.output, options.explain ? explain_page : value_page, terminal);
    return kExitDone;
}

}  // namespace ballast::cli
