#include "coordinator/platform/kubernetes/chart_reader.hpp"

#include <fmt/format.h>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/document/secrets.hpp"
#include "common/net/blocking.hpp"
#include "common/yaml/yaml.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast::coordinator {
namespace {

std::string kafka_version_named_in(const std::string& document) {
    const auto root = yaml::parse(document);
    const auto* const kafka = root ? root->find("kafka") : nullptr;
    const auto* const version = kafka == nullptr ? nullptr : kafka->find("version");
    return version == nullptr ? "" : version->text;
}

}  // namespace

Notice literal_secret_notice(const std::vector<std::string>& keys, const std::string& cluster) {
    return {.code = "LITERAL_SECRET",
            .message = fmt::format("anyone who may read the ConfigMap {} can read the secret in {}",
                                   cluster, join(keys, ", ")),
            .next_step =
                "put the value into a Secret, list that in kafka.secrets, and refer to it as "
                "${dir:/secrets/SECRET:KEY}"};
}

Result<void> write_chart_declarations(const ClusterFolder& folder,
                                      const Result<ClusterFiles>& files) {
    TRY_VOID(update_file_durably(
        folder.root / kChartDeclarations,
        files ? document::to_yaml(files->document.declared) : "# The values are invalid.\n",
        kPrivateFile));
    return {};
}

boost::asio::awaitable<Result<bool>> ChartReader::read(const ClusterFiles& present,
                                                       boost::asio::thread_pool& disk) {
    CO_TRY(const auto chart, co_await api_.find(kConfigMaps, cluster_));
    if (origin_.journal.empty()) {
        CO_TRY(const auto journal, co_await api_.find(kConfigMaps, journal_of(cluster_)));
        origin_.journal = journal["metadata"]["uid"].asString();
    }
    origin_.version = chart["metadata"]["resourceVersion"].asString();
    const auto codes = chart["data"]["confirm-change"].asString();
    origin_.codes.clear();
    for (const auto code : split(codes, ',')) {
        origin_.codes.emplace_back(trim(code));
    }
    if (auto wanted = origin_.version + " " + document::revision(present.document);
        wanted != parsed_) {
        // Thousands of declared topics take a second.
        CO_TRY_VOID(co_await run_blocking(disk, [&] {
            const auto text = chart["data"][file_name::kDocument].asString();
            kafka_version_ = kafka_version_named_in(text);
            files_ = parse_cluster_files(text, chart["data"][file_name::kNodes].asString(),
                                         "ConfigMap " + cluster_, cluster_, &present);
            deliveries_ = parse_deliveries(chart["data"]["deliveries"].asString());
            digest_ = sha256_hex(text);
            if (files_) {
                literal_secrets_ = document::literal_secrets(files_->document);
            }
            return write_chart_declarations(folder_, files_);
        }));
        parsed_ = std::move(wanted);
    }
    co_return !chart.isNull();
}

}  // namespace ballast::coordinator
