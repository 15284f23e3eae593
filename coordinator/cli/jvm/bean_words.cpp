#include "coordinator/cli/jvm/bean_words.hpp"

#include <span>

#include "coordinator/cli/frame/values.hpp"

namespace ballast::cli {

BeanOrder read_bean_words(const std::vector<std::string>& words) {
    BeanOrder order;
    std::span<const std::string> left(words);
    if (!left.empty() && is_node_word(left.front())) {
        order.node = left.front();
        left = left.subspan(1);
    }
    if (!left.empty()) {
        order.pattern = left.front();
        left = left.subspan(1);
    }
    order.attributes.assign(left.begin(), left.end());
    return order;
}

}  // namespace ballast::cli
