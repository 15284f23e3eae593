// The generated messages, as requests and as answers. What was read can be written and read again.
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "common/base/json.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::api {
namespace {

template <class... Messages>
void read_as(const Json::Value& json) {
    const auto check = []<class Message>(const Result<Message>& message) {
        if (!message) {
            return;
        }
        const auto again = read<Message>(write(*message));
        if (!again || write(*again) != write(*message)) {
            std::abort();
        }
    };
    ((check(read<Messages>(json)), check(read_request<Messages>(json))), ...);
}

}  // namespace
}  // namespace ballast::api

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace ballast::api;
    if (const auto json = ballast::parse_json({reinterpret_cast<const char*>(data), size})) {
        read_as<FileRequest, ScaleRequest, TruncationRequest, Diff, Operation>(*json);
    }
    return 0;
}
