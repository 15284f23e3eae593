#include "common/kafka/uuid.hpp"

#include <algorithm>

#include "common/base/base64.hpp"
#include "common/base/bytes.hpp"

namespace ballast::kafka {

Uuid Uuid::random() {
    Uuid id;
    do {
        const auto bytes = random_bytes(id.bytes.size());
        std::ranges::copy(bytes, id.bytes.begin());
    } while (id.text().starts_with('-'));
    return id;
}

std::string Uuid::text() const {
    auto text = to_base64({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
    std::ranges::replace(text, '+', '-');
    std::ranges::replace(text, '/', '_');
    return text.substr(0, text.find('='));
}

}  // namespace ballast::kafka
