#include <array>

#include "coordinator/cli/command_makers.hpp"

namespace ballast::cli {
namespace {

DocumentChoice document_choice(const Reader& read) {
    const auto& files = read.all_arguments();
    return {.file = files.empty() ? read.text("file").value_or("") : files.front(),
            .set = read.texts("set"),
            .against = read.integer("against").value_or(0)};
}

Command diff(const Reader& read) {
    return DiffOptions{.document = document_choice(read), .output = read.output()};
}

Command migrate(const Reader& read) {
    const std::string goal(read.path().substr(read.path().find(' ') + 1));
    return MigrateOptions{.goal = goal,
                          .dry_run = read.flag("dry-run"),
                          .yes = goal == "finalize" && read.flag("yes"),
                          .allow_unavailable = read.flag("allow-unavailable"),
                          .hosts = read.text("hosts").value_or(""),
                          .archives = read.text("archives").value_or(""),
                          .deadline = read_deadline(read)};
}

Command upgrade(const Reader& read) {
    using enum UpgradeOptions::Step;
    return UpgradeOptions{
        .step = read.path().ends_with("finalize") ? finalize
                : read.path().ends_with("revert") ? revert
                                                  : change,
        .to = read.text("to").value_or(""),
        .reason = read.text("reason").value_or(""),
        .dry_run = read.flag("dry-run"),
        .wait = read_wait(read),
        .eligible_leaders = read.path().ends_with("finalize") && read.flag("eligible-leaders"),
        .deadline = read_deadline(read)};
}

Command drift(const Reader& read) {
    return DriftOptions{.output = read.output()};
}

Command apply(const Reader& read) {
    return ApplyOptions{.document = document_choice(read),
                        .reason = read.text("reason").value_or(""),
                        .allow_unavailable = read.flag("allow-unavailable"),
                        .allow_less_security = read.flag("allow-less-security"),
                        .supersede = read.flag("supersede"),
                        .dry_run = read.flag("dry-run"),
                        .wait = read_wait(read),
                        .yes = read.flag("yes"),
                        .deadline = read_deadline(read)};
}

Command edit(const Reader& read) {
    return EditOptions{.reason = read.text("reason").value_or(""),
                       .wait = read_wait(read),
                       .yes = read.flag("yes"),
                       .deadline = read_deadline(read)};
}

Command revisions(const Reader& read) {
    RevisionsOptions options{.output = read.output()};
    for (const auto& number : read.all_arguments()) {
        options.numbers.push_back(static_cast<int>(parse_integer(number).value_or(0)));
    }
    options.is_diff = read.path() == "revisions diff";
    options.is_show = read.path() == "revisions show";
    return options;
}

Command export_inventory(const Reader& read) {
    return ExportOptions{.before = read.text("before").value_or("")};
}

Command import_inventory(const Reader& read) {
    return ImportOptions{.file = read.argument(),
                         .prune = read.flag("prune"),
                         .dry_run = read.flag("dry-run"),
                         .yes = read.flag("yes")};
}

Command setting(const Reader& read) {
    const auto& words = read.all_arguments();
    return SettingOptions{.node = words.at(0),
                          .key = words.at(1),
                          .explain = read.path() == "config explain",
                          .output = read.output()};
}

constexpr std::array kDocumentMakers{Maker{"config get", setting},
                                     Maker{"config explain", setting},
                                     Maker{"diff", diff},
                                     Maker{"apply", apply},
                                     Maker{"edit", edit},
                                     Maker{"drift", drift},
                                     Maker{"export", export_inventory},
                                     Maker{"import", import_inventory},
                                     Maker{"revisions", revisions},
                                     Maker{"revisions show", revisions},
                                     Maker{"revisions diff", revisions},
                                     Maker{"upgrade", upgrade},
                                     Maker{"upgrade finalize", upgrade},
                                     Maker{"upgrade revert", upgrade},
                                     Maker{"migrate kraft", migrate},
                                     Maker{"migrate revert", migrate},
                                     Maker{"migrate finalize", migrate}};

}  // namespace

std::span<const Maker> document_makers() {
    return kDocumentMakers;
}

}  // namespace ballast::cli
