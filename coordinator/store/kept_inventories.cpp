#include "coordinator/store/kept_inventories.hpp"

#include <fmt/format.h>

#include <algorithm>

#include <functional>
#include <limits>
#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kSuffix = ".json";
constexpr std::size_t kLargest = std::size_t{64} << 20U;

std::int64_t number_of(const std::string& operation) {
    if (operation == kBeforeMigration) {
        return std::numeric_limits<std::int64_t>::max();
    }
    return parse_integer(std::string_view(operation).substr(operation.rfind('-') + 1)).value_or(0);
}

}  // namespace

bool is_export_name(std::string_view name) {
    return number_of(std::string(name)) > 0;
}

std::vector<std::string> beyond_newest(std::vector<std::string> operations, std::size_t most) {
    std::erase_if(operations, std::not_fn(is_export_name));
    std::ranges::sort(operations, std::greater(), number_of);
    operations.erase(operations.begin(), operations.begin() + static_cast<std::ptrdiff_t>(std::min(
                                                                  most, operations.size())));
    return operations;
}

Error not_kept(std::string_view operation, std::size_t most) {
    return {ErrorKind::not_found,
            fmt::format("there is no inventory from before {}; inventories are kept only for the "
                        "last {} operations",
                        operation, most),
            {}};
}

std::filesystem::path KeptInventories::file_of(std::string_view operation) const {
    return folder_ / fmt::format("{}{}", operation, kSuffix);
}

Result<void> KeptInventories::keep(std::string_view operation, const std::string& text) {
    TRY_VOID(make_folders(folder_, kPrivateFolder));
    TRY_VOID(write_file_durably(file_of(operation), text, kPrivateFile, *calls_));
    std::vector<std::string> kept;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder_, error)) {
        if (entry.path().extension() == kSuffix) {
            kept.push_back(entry.path().stem().string());
        }
    }
    for (const auto& old : beyond_newest(std::move(kept), kMost)) {
        (void)calls_->unlink(file_of(old));
    }
    return {};
}

Result<std::string> KeptInventories::read(std::string_view operation) const {
    auto text = read_file(file_of(operation), kLargest);
    if (!text && text.error().kind == ErrorKind::not_found) {
        return std::unexpected(not_kept(operation, kMost));
    }
    return text;
}

}  // namespace ballast::coordinator
