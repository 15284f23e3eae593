// The cluster's document as a person gets it to change: its first line names the revision that it
// is, so that `apply` sees what somebody else changed meanwhile.
#pragma once

#include <string>
#include <string_view>

namespace ballast {

// `more` ends the line; `text` follows it. 0: it has no number.
std::string revision_text(int number, std::string_view more, std::string_view text);

// 0: its first line names none.
int revision_named_in(std::string_view file);

}  // namespace ballast
