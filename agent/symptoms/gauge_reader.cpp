#include "agent/symptoms/gauge_reader.hpp"

#include <algorithm>
#include <cmath>

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kGaugeLimit{2};
// The JVM compares a pattern with the beans of every partition. A broker that is still starting has
// not registered all of its beans, so a pattern without a match is tried again sooner.
constexpr std::chrono::seconds kNamesLast{60};
constexpr std::chrono::seconds kNoNamesLast{10};

std::string object_of(const jmx::ObjectName& name) {
    const auto* const named = name.find(name.domain == "java.lang" ? "name" : "logDirectory");
    auto object = named == nullptr ? std::string() : *named;
    std::erase_if(object, [](char c) { return c == '"' || c == '\\'; });
    return object;
}

}  // namespace

std::optional<double> number_in(const jmx::BeanReading& reading) {
    if (reading.attributes.empty()) {
        return std::nullopt;
    }
    const auto& data = reading.attributes.front().value.data;
    if (const auto* const integer = std::get_if<std::int64_t>(&data)) {
        return static_cast<double>(*integer);
    }
    const auto* const real = std::get_if<double>(&data);
    return real != nullptr && std::isfinite(*real) ? std::optional(*real) : std::nullopt;
}

boost::asio::awaitable<void> GaugeReader::look_up(std::string_view pattern) {
    auto& known = names_[pattern];
    if (clock_.steady() < known.until) {
        co_return;
    }
    if (auto names = co_await client_.query_names(std::string(pattern), kGaugeLimit)) {
        known = {.until = clock_.steady() + (names->empty() ? kNoNamesLast : kNamesLast),
                 .names = *std::move(names)};
    }
}

boost::asio::awaitable<std::vector<std::optional<std::map<std::string, double>>>>
GaugeReader::read_values(std::vector<Gauge> gauges) {
    std::vector<jmx::BeanRequest> requests;
    std::vector<std::size_t> gauge_of;
    for (std::size_t i = 0; i < gauges.size(); ++i) {
        co_await look_up(gauges[i].bean);
        for (const auto& name : names_[gauges[i].bean].names) {
            requests.push_back({.name = name, .attributes = {std::string(gauges[i].attribute)}});
            gauge_of.push_back(i);
        }
    }
    const auto answers = co_await client_.read(requests, kGaugeLimit);
    std::vector values(gauges.size(), std::optional(std::map<std::string, double>()));
    for (std::size_t i = 0; i < requests.size(); ++i) {
        auto& of_gauge = values[gauge_of[i]];
        if (!answers ||
            ((*answers)[i].error && (*answers)[i].error->kind != ErrorKind::not_found)) {
            of_gauge.reset();  // A missing value must not look like 0.
        } else if (const auto value = number_in((*answers)[i]); value && of_gauge) {
            (*of_gauge)[object_of(requests[i].name)] = *value;
        }
    }
    co_return values;
}

boost::asio::awaitable<std::vector<GaugeReading>> GaugeReader::read() {
    const auto rows = gauge_rows();
    std::vector<Gauge> gauges;
    std::ranges::transform(rows, std::back_inserter(gauges), &GaugeRow::gauge);
    std::vector<GaugeReading> readings(rows.size(), {.at = clock_.steady()});
    const auto values = co_await read_values(std::move(gauges));
    for (std::size_t i = 0; i < rows.size(); ++i) {
        auto& reading = readings[i];
        reading.values = values[i].value_or(reading.values);
        if (!rows[i].detail.bean.empty() && reading.sum() != 0) {
            const auto details = (co_await read_values({rows[i].detail})).front();
            reading.lacks_details = !details;
            reading.details = details.value_or(reading.details);
            std::erase_if(reading.details, [](const auto& detail) { return detail.second == 0; });
        }
    }
    co_return readings;
}

}  // namespace ballast::agent
