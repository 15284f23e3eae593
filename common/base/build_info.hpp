// The commit that a program was built from.
#pragma once

#include <string>

namespace ballast {

// An abbreviated hash, followed by "-dirty" if files were modified. It is "unknown" in test
// programs and for sources without a history.
const char* build_commit();

// What --version prints after the program's name, such as "1.2.3 (commit 0123456789ab)".
std::string version_and_commit();

}  // namespace ballast
