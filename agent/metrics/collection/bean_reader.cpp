#include "agent/metrics/collection/bean_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/units.hpp"

namespace ballast::agent::metrics {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

constexpr std::size_t kMostProblems = 20;

void add_problem(std::vector<std::string>& problems, std::string problem) {
    if (problems.size() < kMostProblems) {
        problems.push_back(std::move(problem));
    }
}

// Both are in the order of the info; some values may be missing.
void describe(jmx::Bean& bean, const jmx::BeanInfo& info) {
    auto next = info.attributes.begin();
    for (auto& attribute : bean.attributes) {
        next = std::find_if(next, info.attributes.end(),
                            [&](const auto& one) { return one.name == attribute.name; });
        if (next == info.attributes.end()) {
            return;
        }
        attribute.description = next->description;
    }
}

milliseconds left_until(SteadyTime deadline, const Clock& clock) {
    return std::max(milliseconds{1},
                    std::chrono::duration_cast<milliseconds>(deadline - clock.steady()));
}

}  // namespace

BeanReader::BeanReader(net::any_io_executor executor, const Clock& clock, jmx::JmxTarget target)
    : clock_(clock), client_(std::move(executor), std::move(target)) {}

const jmx::BeanInfo* BeanReader::known(const jmx::BeanInstance& bean) {
    auto at = by_class_.find(bean.class_name);
    if (at == by_class_.end()) {
        at = by_bean_.find(bean.name.canonical);
        if (at == by_bean_.end()) {
            return nullptr;
        }
    }
    at->second.used = reads_;
    return &at->second.info;
}

net::awaitable<void> BeanReader::learn(const std::vector<jmx::BeanInstance>& beans,
                                       SteadyTime deadline, std::vector<std::string>& problems) {
    // Of each class one bean first: mostly all others have the same.
    std::set<std::string_view> asked;
    std::vector<jmx::ObjectName> names;
    std::vector<const jmx::BeanInstance*> unknown;
    for (const bool each : {false, true}) {
        names.clear();
        unknown.clear();
        for (const auto& bean : beans) {
            if (known(bean) == nullptr && (each || asked.insert(bean.class_name).second)) {
                names.push_back(bean.name);
                unknown.push_back(&bean);
            }
        }
        if (names.empty()) {
            continue;
        }
        auto infos = co_await client_.infos(names, left_until(deadline, clock_));
        if (!infos) {
            add_problem(problems, infos.error().message);
            co_return;
        }
        for (std::size_t i = 0; i < std::min(infos->size(), unknown.size()); ++i) {
            auto& info = (*infos)[i];
            if (!info) {
                continue;  // gone since it was listed, mostly
            }
            auto& kept = info->immutable ? by_class_[unknown[i]->class_name]
                                         : by_bean_[unknown[i]->name.canonical];
            kept = {.info = *std::move(info), .used = reads_};
        }
    }
}

net::awaitable<Result<void>> BeanReader::read_domain(const std::string& domain,
                                                     const Wanted& wanted, const OnBean& on_bean,
                                                     SteadyTime deadline,
                                                     std::vector<std::string>& problems) {
    CO_TRY(auto beans, co_await client_.query_beans(domain + ":*", left_until(deadline, clock_)));
    std::erase_if(beans, [&](const jmx::BeanInstance& bean) { return !wanted.bean(bean.name); });
    co_await learn(beans, deadline, problems);
    std::vector<jmx::BeanRequest> requests;
    std::vector<std::pair<const jmx::BeanInfo*, std::string>> classes;  // of the requests
    for (auto& bean : beans) {
        const auto* const info = known(bean);
        std::vector<std::string> attributes;
        for (std::size_t i = 0; info != nullptr && i < info->attributes.size(); ++i) {
            const auto& attribute = info->attributes[i];
            if (attribute.readable && wanted.attribute(bean.name, attribute.name)) {
                attributes.push_back(attribute.name);
            }
        }
        if (!attributes.empty()) {
            requests.push_back({.name = std::move(bean.name), .attributes = std::move(attributes)});
            classes.emplace_back(info, std::move(bean.class_name));
        }
    }
    beans = {};
    std::size_t next = 0;
    co_return co_await client_.read_each(
        std::move(requests),
        [&](jmx::BeanRequest request, jmx::BeanReading reading) {
            auto& [info, class_name] = classes[next++];
            jmx::Bean bean{.name = std::move(request.name),
                           .class_name = std::move(class_name),
                           .attributes = std::move(reading.attributes)};
            describe(bean, *info);
            if (reading.error && reading.error->kind != ErrorKind::not_found) {
                add_problem(problems,
                            fmt::format("{}: {}", bean.name.text, reading.error->message));
            }
            on_bean(std::move(bean));
        },
        left_until(deadline, clock_));
}

net::awaitable<Result<std::vector<std::string>>> BeanReader::read_each(Wanted wanted,
                                                                       OnBean on_bean,
                                                                       milliseconds limit) {
    const auto deadline = clock_.steady() + limit;
    ++reads_;
    std::vector<std::string> problems;
    CO_TRY(const auto domains, co_await client_.domains(limit));
    for (const auto& domain : domains) {
        if (!wanted.domain(domain)) {
            continue;
        }
        auto read = co_await read_domain(domain, wanted, on_bean, deadline, problems);
        if (!read && read.error().kind == ErrorKind::timed_out) {  // it names what was left of it
            read.error().message = fmt::format("the JVM did not return all of its MBeans within {}",
                                               format_duration(limit));
        }
        CO_TRY_VOID(std::move(read));
    }
    const auto unused = [this](const auto& entry) { return entry.second.used != reads_; };
    std::erase_if(by_class_, unused);
    std::erase_if(by_bean_, unused);
    for (const auto& quarantined : client_.quarantine()) {
        add_problem(problems, fmt::format("{} of {} is skipped: {}", quarantined.attribute,
                                          quarantined.bean.text, quarantined.reason));
    }
    co_return problems;
}

net::awaitable<Result<BeanReader::Reading>> BeanReader::read(Wanted wanted, milliseconds limit) {
    Reading reading;
    CO_TRY(reading.problems,
           co_await read_each(
               std::move(wanted), [&](jmx::Bean bean) { reading.beans.push_back(std::move(bean)); },
               limit));
    co_return reading;
}

net::awaitable<void> BeanReader::close(milliseconds limit) {
    return client_.close(limit);
}

}  // namespace ballast::agent::metrics
