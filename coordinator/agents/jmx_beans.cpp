#include "coordinator/agents/jmx_beans.hpp"

#include <json/value.h>

#include <map>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/target.hpp"

namespace ballast::coordinator {

Result<std::string> visit_bean_page(std::string_view text,
                                    const std::function<void(const VisitedBean&)>& visit) {
    TRY(const auto root, parse_json(text, {.bytes = std::size_t{16} << 20U}));
    TRY(const auto beans, JsonView(root).objects("beans"));
    for (Json::ArrayIndex i = 0; i < beans.size(); ++i) {
        TRY(const auto name, beans[i].string("name"));
        TRY_VOID(beans[i].objects("attributes"));
        visit({.name = name, .attributes = root["beans"][i]["attributes"]});
    }
    return JsonView(root).string_or("next", "");
}

std::string_view VisitedBean::property(std::string_view key) const {
    for (const auto one : split(name.substr(name.find(':') + 1), ',')) {
        if (one.starts_with(key) && one.substr(key.size()).starts_with('=')) {
            return one.substr(key.size() + 1);
        }
    }
    return {};
}

double VisitedBean::number(std::string_view attribute) const {
    for (const auto& one : attributes) {
        if (one["name"].isString() && one["name"].asString() == attribute &&
            one["value"].isNumeric()) {
            return one["value"].asDouble();
        }
    }
    return 0;
}

boost::asio::awaitable<Result<void>> visit_beans(agent_api::Agent& agent, std::string pattern,
                                                 std::vector<std::string> attributes,
                                                 std::chrono::milliseconds limit,
                                                 std::function<void(const VisitedBean&)> visit) {
    constexpr int kMostPages = 50;
    std::map<std::string, std::string> query{{"pattern", pattern}, {"limit", "2000"}};
    const auto wanted = "&attribute=" + join(attributes, "&attribute=");
    for (int page = 0; page < kMostPages; ++page) {
        CO_TRY(const auto text,
               co_await agent.ask({.target = http::make_target("/v1/jmx", query) + wanted}, limit));
        CO_TRY(query["after"], visit_bean_page(text, visit));
        if (query["after"].empty()) {
            co_return Result<void>{};
        }
    }
    co_return fail(ErrorKind::invalid, "too many MBeans match " + pattern);
}

}  // namespace ballast::coordinator
