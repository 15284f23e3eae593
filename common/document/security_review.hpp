// Settings of TLS and authentication that would be ignored, lock clients out or stop a broker.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/document/checks.hpp"

namespace ballast::document {

// A setting that gives passwords or access away. Only a cluster of an earlier release can have one.
struct Leak {
    std::string_view code;  // of the finding
    std::string key;
    std::string message;
    std::string hint;
    Listener listener;  // It has only the authentication that leaks.
};
std::vector<Leak> find_leaks(const Document& document);

// Refuses only what is new: a problem that `accepted` (null: a new cluster) has too is a warning.
void review_security(const Document& document, const Document* accepted, Findings& refused,
                     Findings& warnings);

}  // namespace ballast::document
