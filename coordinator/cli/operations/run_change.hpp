// The one way in which a command makes a change that can do harm: it shows the coordinator's
// preview, gets a consent for the effects in it, and sends a request that accepts only those.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {

guard::Consent read_consent(const Reader& read);

// For effects that no preview has shown. A person who lacks a flag may type `word`, if the risks
// allow that. Errors: refused; the advice names all flags that are missing.
Result<void> confirm_effects(const guard::Effects& effects, const guard::Consent& given,
                             std::string_view word, Terminal& terminal);

struct Review {
    const Preview& preview;
    std::string word = "yes";     // A person types this to confirm.
    bool is_one_page = false;     // The warnings go to standard output too.
    bool is_sent_anyway = false;  // The request has an effect that the preview cannot know.
};
using Accepted = std::vector<api::Effect>;
using SendChange = std::function<Result<int>(const Accepted& accepted)>;

// `send` makes the change and follows it. It is not called for a dry run, or if nothing would
// change. The preview becomes a member of the command's result. Returns the exit code.
Result<int> run_change(const Review& review, const Reader& read, Terminal& terminal,
                       const SendChange& send);

// Gives a request the accepted effects. The downtime of restarts is judged while they run, so that
// flag is passed on.
template <class Request>
Request granted(Request request, const Accepted& accepted, const Reader& read) {
    for (const auto& effect : accepted) {
        if constexpr (requires { request.accept_effects; }) {
            request.accept_effects.edit().push_back(effect.id);
        } else if constexpr (requires { request.accept_irreversible; }) {
            request.accept_irreversible = true;
        }
    }
    if constexpr (requires { request.allow_unavailable; }) {
        if (read_consent(read).unavailable) {
            request.allow_unavailable = true;
        }
    }
    return request;
}

template <class Answer, class Request>
Result<Answer> post_admin(const ClusterChoice& choice, const std::string& path,
                          const Request& request) {
    return api::read<Answer>(
        call_admin(choice, {.method = "POST", .path = path, .body = api::write(request)}));
}

Error outdated_for_consents();
void print_new_warnings(const api::Names& warnings, const api::Names& shown, Terminal& terminal);

// run_change() for the routes /v1/plan/PATH and /v1/PATH, which take the same request. Returns the
// answer of the last one that was asked.
template <class Answer, class Request>
Result<Answer> change_object(const std::string& path, const Request& request, std::string word,
                             const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(auto answer, post_admin<Answer>(choice, "/v1/plan/" + path, request));
    const auto preview = *answer.preview;
    TRY_VOID(run_change(
        {preview, std::move(word)}, read, terminal, [&](const Accepted& accepted) -> Result<int> {
            const auto shown = api::Maybe<api::Names>(answer.warnings);
            TRY(answer,
                post_admin<Answer>(choice, "/v1/" + path, granted(request, accepted, read)));
            print_new_warnings(*api::Maybe<api::Names>(answer.warnings), *shown, terminal);
            return 0;
        }));
    return answer;
}

// Ends such a command: a script gets these members of the answer, and a person the sentence.
int report_change(const Json::Value& answer, std::initializer_list<const char*> members,
                  std::string_view sentence, const Reader& read, Terminal& terminal);

}  // namespace ballast::cli
