#include "coordinator/usage/client_load.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <cmath>
#include <tuple>

#include "coordinator/agents/jmx_beans.hpp"
#include "coordinator/inventory/temporary_quota.hpp"

namespace ballast::coordinator {
namespace {

bool is_metered(const kafka::ClientQuota& quota) {
    return std::ranges::any_of(kClientMeters, [&](const ClientMeter& meter) {
        return quota.values.contains(meter.quota);
    });
}

// Keeps only the requested part of a name, unless the broker reports only the other one.
ClientName grouped_name(ClientName name, ClientsBy by) {
    if (!name.user.empty() && !name.client_id.empty()) {
        (by == ClientsBy::user ? name.client_id : name.user).clear();
    }
    return name;
}

bool has_quota_for(const ClientMeter& meter, const QuotaFacts& facts,
                   const kafka::AlterClientQuotas& temporary) {
    return std::ranges::any_of(temporary.changes,
                               [&](const auto& change) { return change.name == meter.quota; }) ||
           std::ranges::any_of(facts.real,
                               [&](const auto& one) { return one.values.contains(meter.quota); });
}

void explain_gaps(ClientLoad& load, ClientsBy by, const QuotaFacts& facts) {
    const bool by_user = by == ClientsBy::user;
    if (std::ranges::any_of(load.rows, [&](const ClientRow& row) {
            return !(by_user ? row.name.client_id : row.name.user).empty();
        })) {
        load.warnings.push_back(fmt::format(
            "the rows without a {0} are not distinguished by {0}, because {1} the brokers count "
            "that traffic by {2}",
            by_user ? "user" : "client ID",
            has_metered_quota(facts.real) ? "the quotas in `ballast quota list` make"
                                          : "a removed quota or a quota plugin makes",
            by_user ? "client ID" : "user"));
    }
    for (std::size_t meter = 0; meter < kClientMeters.size(); ++meter) {
        if (!load.is_measured.at(meter)) {
            load.warnings.push_back(fmt::format(
                "the brokers do not measure {} for each client, because no quota sets it; before "
                "Kafka 4.2, Ballast adds none beside quotas of another type",
                kClientMeters.at(meter).quota));
        }
    }
}

}  // namespace

const char* quota_type_of(ClientsBy by) {
    return by == ClientsBy::user ? "user" : "client-id";
}

std::vector<std::map<std::string, std::string>> client_queries(const ClientMeter& meter) {
    const auto bean = fmt::format("kafka.server:type={}", meter.bean_type);
    // The bean without a name has a rate only if some client has an empty ID. A broker logs a
    // warning when it is asked for a missing attribute, so the last query names none.
    return {{{"pattern", bean + ",user=*,*"}, {"attribute", meter.attribute}, {"limit", "2000"}},
            {{"pattern", bean + ",client-id=*"}, {"attribute", meter.attribute}, {"limit", "2000"}},
            {{"pattern", bean}}};
}

Result<std::string> add_client_page(std::string_view text, std::size_t meter,
                                    ClientReading& reading) {
    return visit_bean_page(text, [&](const VisitedBean& bean) {
        for (const auto& attribute : bean.attributes) {
            const double rate = attribute["value"].isNumeric() ? attribute["value"].asDouble() : 0;
            if (attribute["name"] == kClientMeters.at(meter).attribute && std::isfinite(rate) &&
                rate > 0) {
                reading[agent_api::client_of_bean(bean.name)].at(meter) += rate;
            }
        }
    });
}

bool has_metered_quota(const std::vector<kafka::ClientQuota>& quotas) {
    return std::ranges::any_of(quotas, is_metered);
}

kafka::AlterClientQuotas plan_temporary_quota(ClientsBy by, const QuotaFacts& facts) {
    kafka::AlterClientQuotas quota{.entity = {{quota_type_of(by), kTemporaryQuotaName}}};
    if (facts.remembers_types) {
        // A second type would change the brokers' metrics of the real quotas until they restart.
        if (std::ranges::any_of(facts.real, [&](const kafka::ClientQuota& real) {
                return is_metered(real) &&
                       (real.entity.size() != 1 || !real.entity.contains(quota_type_of(by)));
            })) {
            return quota;
        }
        // With several types, a broker counts a client by its user only if a quota applies to it.
        if (by == ClientsBy::user && facts.measures_client_ids && !has_metered_quota(facts.real)) {
            quota.entity = {{"user", std::nullopt}};
        }
    }
    for (const auto& meter : kClientMeters) {
        // Quotas for pairs of a user and a client ID already make the brokers report both.
        if (std::ranges::none_of(facts.real, [&](const kafka::ClientQuota& real) {
                return real.values.contains(meter.quota) &&
                       (real.entity.size() > 1 || real.entity == quota.entity);
            })) {
            quota.changes.push_back({.name = meter.quota, .value = kTemporaryQuotaValue});
        }
    }
    return quota;
}

kafka::AlterClientQuotas removal_of(const kafka::ClientQuota& temporary) {
    kafka::AlterClientQuotas removal{.entity = temporary.entity};
    for (const auto& [name, value] : temporary.values) {
        removal.changes.push_back({.name = name, .value = std::nullopt});
    }
    return removal;
}

std::vector<std::chrono::seconds> client_reading_times(std::chrono::seconds duration) {
    // A rate covers the last 10 to 11 seconds. A new one is too low until then, and one that is no
    // longer recorded takes as long to reach zero.
    constexpr std::chrono::seconds kWindow{10};
    constexpr std::chrono::seconds kFirst{13};
    const auto span = std::max(duration - kFirst, std::chrono::seconds{0});
    const auto steps = (span + kWindow / 2) / kWindow;
    std::vector<std::chrono::seconds> times;
    for (auto step = steps; step > 0; --step) {
        times.push_back(duration - span * step / steps);
    }
    times.push_back(duration);
    return times;
}

void ClientTally::add(const std::string& broker, const Result<ClientReading>& reading) {
    auto& entry = brokers_[broker];
    if (!reading) {
        entry.failure = reading.error().message;
        return;
    }
    ++entry.readings;
    for (const auto& [reported, rates] : *reading) {
        if (reported.client_id == "ballast-canary") {
            continue;
        }
        const auto name = grouped_name(reported, by_);
        if (!entry.sums.contains(name)) {
            if (entries_ == kMostEntries) {
                is_cut_ = true;
                continue;
            }
            ++entries_;
        }
        auto& sums = entry.sums[name];
        std::ranges::transform(sums, rates, sums.begin(), std::plus());
    }
}

void ClientTally::add_throttled(const std::vector<agent_api::ThrottledClient>& clients) {
    for (const auto& client : clients) {
        auto& worst = throttled_[grouped_name({client.user, client.client_id}, by_)];
        worst = client.delay > worst.delay ? client : worst;
    }
}

Result<ClientLoad> ClientTally::load(const QuotaFacts& facts,
                                     const kafka::AlterClientQuotas& temporary) const {
    ClientLoad load;
    ClientReading averages;
    for (const auto& [name, broker] : brokers_) {
        if (broker.readings == 0) {
            load.warnings.push_back(
                fmt::format("the clients of {} are missing: {}", name, broker.failure));
        }
        for (const auto& [client, sums] : broker.sums) {
            auto& rates = averages[client];
            std::ranges::transform(rates, sums, rates.begin(), [&](double rate, double sum) {
                return rate + sum / broker.readings;
            });
        }
    }
    if (load.warnings.size() == brokers_.size()) {
        return fail(ErrorKind::unreachable,
                    "no broker could be read" +
                        (load.warnings.empty() ? "" : "; " + load.warnings.front()));
    }
    for (const auto& [name, client] : throttled_) {
        averages.try_emplace(name);  // A long delay can leave it without any request.
    }
    for (const auto& [name, rates] : averages) {
        auto& row = load.rows.emplace_back(name, rates);
        if (const auto throttled = throttled_.find(name); throttled != throttled_.end()) {
            row.throttle = throttled->second.delay;
            row.throttled_by = throttled->second.quota;
        }
    }
    for (std::size_t meter = 0; meter < kClientMeters.size(); ++meter) {
        load.is_measured.at(meter) = has_quota_for(kClientMeters.at(meter), facts, temporary) ||
                                     std::ranges::any_of(load.rows, [&](const auto& row) {
                                         return row.rates.at(meter) > 0;
                                     });
    }
    std::ranges::sort(load.rows, std::greater(), [](const ClientRow& row) {
        return std::tuple(row.rates[0] + row.rates[1], row.rates[2]);
    });
    load.total = load.rows.size();
    load.rows.resize(std::min(load.total, kMostRows));
    if (is_cut_) {
        load.warnings.emplace_back("there are too many clients, so some were not counted");
    }
    explain_gaps(load, by_, facts);
    return load;
}

}  // namespace ballast::coordinator
