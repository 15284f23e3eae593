// What a running cluster cannot change at once: by which documents it gets there. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::coordinator {

// `wanted` as it is at the end of the way from `present`: a state in between is nobody's wish.
document::Document at_rest(const document::Document& present, document::Document wanted);

struct DocumentOnTheWay {
    document::Document document;
    std::string what;  // changes with it that has to come in steps, in words
};
// One after the other; the last one is `to`, which is at rest. Nodes that run by one get on with
// those that run by the next, and with no others. All else that changes does so with the first one.
std::vector<DocumentOnTheWay> documents_between(const document::Document& from,
                                                const document::Document& to);

// Whether the authorizer stops allowing the resources that have no ACL.
bool begins_to_deny(const document::Document& from, const document::Document& to);

// Whether nodes that run by `from` and by `to` get on only as neighbours on such a way.
bool change_in_steps(const document::Document& from, const document::Document& to);

}  // namespace ballast::coordinator
