#include "agent/jmx/bean_browser.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"

namespace ballast::agent::jmx {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

constexpr std::size_t kBudget = std::size_t{8} << 20U;  // of the values of a page

class Deadline {
  public:
    Deadline(const Clock& clock, milliseconds limit)
        : clock_(clock), end_(clock.steady() + limit) {}

    milliseconds left() const {
        return std::max(milliseconds{1},
                        std::chrono::duration_cast<milliseconds>(end_ - clock_.steady()));
    }

  private:
    const Clock& clock_;
    SteadyTime end_;
};

Result<std::vector<AttributeInfo>> wanted_of(const BeanInstance& bean, const BeanInfo& info,
                                             const std::vector<std::string>& names) {
    if (names.empty()) {
        return info.attributes;
    }
    std::vector<AttributeInfo> wanted;
    for (const auto& name : names) {
        const auto found = std::ranges::find(info.attributes, name, &AttributeInfo::name);
        if (found == info.attributes.end()) {
            std::vector<std::string> known;
            std::ranges::transform(info.attributes, std::back_inserter(known),
                                   &AttributeInfo::name);
            return fail(ErrorKind::not_found,
                        fmt::format("{} has no attribute '{}'; its attributes are: {}",
                                    bean.name.text, name, join(known, ", ")));
        }
        wanted.push_back(*found);
    }
    return wanted;
}

// The one that matches, with all that is known of it.
net::awaitable<Result<ShownBean>> describe(JmxClient& client, const BeanInstance& bean,
                                           const std::vector<std::string>& names,
                                           const Deadline& deadline) {
    CO_TRY(auto infos, co_await client.infos({bean.name}, deadline.left()));
    CO_TRY(const auto info, std::move(infos.front()));
    CO_TRY(const auto wanted, wanted_of(bean, info, names));
    BeanRequest request{.name = bean.name, .attributes = {}};
    for (const auto& attribute : wanted) {
        if (attribute.readable) {
            request.attributes.push_back(attribute.name);
        }
    }
    CO_TRY(auto readings, co_await client.read({request}, deadline.left(), kBudget));
    auto& values = readings.front().attributes;
    ShownBean shown{
        .name = bean.name, .class_name = info.class_name, .description = info.description};
    for (const auto& attribute : wanted) {
        Result<Value> value = fail(ErrorKind::refused, "the attribute is write-only");
        const auto found = std::ranges::find(values, attribute.name, &Attribute::name);
        if (found != values.end()) {
            value = std::move(found->value);
        } else if (attribute.readable) {
            // Alone, the JVM says why.
            value = co_await client.attribute(bean.name, attribute.name, deadline.left());
        }
        shown.attributes.push_back({.name = attribute.name,
                                    .type = attribute.type,
                                    .description = attribute.description,
                                    .value = std::move(value)});
    }
    co_return shown;
}

net::awaitable<Result<void>> read_values(JmxClient& client, std::vector<ShownBean>& beans,
                                         const std::vector<std::string>& names,
                                         const Deadline& deadline) {
    std::vector<BeanRequest> requests;
    for (const auto& bean : beans) {
        requests.push_back({.name = bean.name, .attributes = names});
    }
    CO_TRY(auto readings, co_await client.read(std::move(requests), deadline.left(), kBudget));
    for (std::size_t i = 0; i < beans.size(); ++i) {
        // Half an answer would look like a whole one.
        if (const auto& error = readings[i].error; error && error->kind != ErrorKind::not_found) {
            co_return std::unexpected(in_context(*error, beans[i].name.text));
        }
        for (auto& [name, description, value] : readings[i].attributes) {
            beans[i].attributes.push_back(
                {.name = std::move(name), .type = {}, .value = std::move(value)});
        }
    }
    std::erase_if(beans, [](const ShownBean& bean) { return bean.attributes.empty(); });
    co_return Result<void>{};
}

}  // namespace

net::awaitable<Result<BeanPage>> browse(JmxClient& client, const Clock& clock,
                                        BeanQuestion question, milliseconds limit) {
    const Deadline deadline(clock, limit);
    CO_TRY(auto beans, co_await client.query_beans(question.pattern, deadline.left()));
    BeanPage page{.matching = beans.size(), .beans = {}, .next = {}};
    std::erase_if(beans,
                  [&](const BeanInstance& bean) { return bean.name.text <= question.after; });
    std::ranges::sort(beans, {}, [](const BeanInstance& bean) { return bean.name.text; });
    if (beans.size() > question.most) {
        beans.erase(beans.begin() + static_cast<std::ptrdiff_t>(question.most), beans.end());
        page.next = beans.back().name.text;
    }
    if (page.matching == 1 && !beans.empty()) {
        CO_TRY(auto bean, co_await describe(client, beans.front(), question.attributes, deadline));
        page.beans.push_back(std::move(bean));
        co_return page;
    }
    for (auto& bean : beans) {
        page.beans.push_back(
            {.name = std::move(bean.name), .class_name = std::move(bean.class_name)});
    }
    if (!question.attributes.empty()) {
        CO_TRY_VOID(co_await read_values(client, page.beans, question.attributes, deadline));
    }
    co_return page;
}

}  // namespace ballast::agent::jmx
