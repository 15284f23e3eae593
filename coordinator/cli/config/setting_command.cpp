// `ballast config get` and `ballast config explain`: by what a running broker works, and why.
#include <fmt/format.h>
#include <json/json.h>

#include <array>
#include <utility>

#include "common/document/secrets.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"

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
    const auto& document = setting["document"];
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

template <Page page>
int print_setting(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& words = read.all_arguments();
    const auto setting =
        ask(choice, {.target = fmt::format("/v1/nodes/{}/settings/{}", words.at(0), words.at(1))});
    return print_or_report(setting, read.output(), page, terminal);
}

CommandSpec about_setting(std::string_view path, const Handler& run, std::string_view summary,
                          std::string_view text, ExampleSpec example) {
    return {.path = path,
            .run = run,
            .summary = summary,
            .text = text,
            .arguments = {{.value = value(ValueKind::node, "NODE"),
                           .help = "A broker name, such as kafka-0"},
                          {.value = value(ValueKind::text, "KEY"),
                           .help = "A key as in server.properties, such as num.io.threads"}},
            .options = {output({"text", "json", "yaml"})},
            .examples = {example},
            .exit_codes = {{0, "the setting was printed"},
                           {1, "there is no such broker or setting"},
                           {3, kNoCoordinator}}};
}

}  // namespace

std::vector<CommandSpec> setting_rows() {
    return {
        about_setting(
            "config get", print_setting<value_page>,
            "Print the effective value of a broker setting",
            "Prints only the value that the running broker uses, or an empty line if the key "
            "is not set.",
            {"ballast config get kafka-0 num.io.threads", "Print one setting of kafka-0"}),
        about_setting(
            "config explain", print_setting<explain_page>, "Show where a broker setting comes from",
            "Shows the effective value and its source, the value in the cluster configuration, "
            "whether a change needs a restart, and Kafka's documentation of the key.",
            {"ballast config explain kafka-0 log.retention.ms",
             "Find out where the retention time is set"})};
}

}  // namespace ballast::cli
