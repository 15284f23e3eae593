#include "coordinator/cli/stale_revision.hpp"

#include <set>

namespace ballast::cli {

std::vector<std::string> overwritten_changes(const document::Document& base,
                                             const document::Document& current,
                                             const document::Document& wanted) {
    const auto key_of = [](const std::string& change) {
        return change.substr(0, change.find(':'));
    };
    std::set<std::string> touched;
    for (const auto& change : document::differences(current, wanted)) {
        touched.insert(key_of(change));
    }
    auto changes = document::differences(base, current);
    std::erase_if(changes, [&](const auto& change) { return !touched.contains(key_of(change)); });
    return changes;
}

}  // namespace ballast::cli
