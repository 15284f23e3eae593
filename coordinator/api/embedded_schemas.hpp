// The files in schemas/, separated by NUL; common/cmake/Embed.cmake makes them part of the program.
#pragma once

#include <string_view>

namespace ballast::coordinator::embedded {

extern const std::string_view kSchemas;

}  // namespace ballast::coordinator::embedded
