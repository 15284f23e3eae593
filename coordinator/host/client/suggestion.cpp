#include "coordinator/host/client/suggestion.hpp"

#include <fmt/format.h>

#include <cstdlib>

#include "coordinator/state/cluster_index.hpp"

namespace ballast {
namespace {

constexpr std::string_view kProgram = "ballast ";

bool is_only_cluster(std::string_view name) {
    const auto folders = user_folders();
    if (!folders) {
        return false;
    }
    const auto entries = ClusterIndex(folders->data).list();
    return entries && entries->size() == 1 && entries->front().name == name;
}

// "ballast" at that place is the program, and a command follows that names no cluster yet.
bool takes_a_name(std::string_view text, std::size_t at) {
    const auto command = text.substr(at, text.find_first_of("`;,\n", at) - at);
    const bool is_word = at == 0 || std::string_view(" `(\n").contains(text[at - 1]);
    return is_word && command.size() > kProgram.size() && command[kProgram.size()] >= 'a' &&
           command[kProgram.size()] <= 'z' && !command.contains("--name");
}

}  // namespace

std::string name_option(std::string_view cluster) {
    const char* preset = std::getenv("BALLAST_CLUSTER");
    const bool is_meant =
        preset != nullptr && *preset != '\0' ? preset == cluster : is_only_cluster(cluster);
    return is_meant ? "" : fmt::format(" --name {}", cluster);
}

std::string suggest_for(std::string_view cluster, std::string_view text) {
    const auto option = name_option(cluster);
    std::string out;
    std::size_t done = 0;
    for (auto at = text.find(kProgram); at != std::string_view::npos;
         at = text.find(kProgram, at + 1)) {
        if (takes_a_name(text, at)) {
            const auto end = at + kProgram.size() - 1;
            out.append(text.substr(done, end - done)).append(option);
            done = end;
        }
    }
    return out.append(text.substr(done));
}

}  // namespace ballast
