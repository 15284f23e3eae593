#include "common/base/memory_maps.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>

#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast {

std::int64_t read_most_memory_maps() {
    const auto text = read_file("/proc/sys/vm/max_map_count", 64);
    return text ? parse_integer(trim(*text)).value_or(0) : 0;
}

std::int64_t count_memory_maps(pid_t process) {
    std::ifstream maps("/proc/" + std::to_string(process) + "/maps");
    return std::count(std::istreambuf_iterator<char>(maps), {}, '\n');
}

}  // namespace ballast
