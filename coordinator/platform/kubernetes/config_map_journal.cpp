#include "coordinator/platform/kubernetes/config_map_journal.hpp"

#include <fmt/format.h>

#include <cstdio>
#include <map>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/sealed_text.hpp"
#include "common/base/text.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/platform/kubernetes/sealed_state.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kEpoch = "epoch";
constexpr const char* kWriter = "writer";
constexpr std::string_view kOperation = "operation-";
constexpr std::size_t kMostOperations = 11;                  // beside those that must stay
constexpr std::size_t kMostBytes = std::size_t{900} << 10U;  // of 1 MiB

std::string key_of(std::uint64_t number) {
    return fmt::format("{}{}", kOperation, number);
}

class ConfigMapJournal final : public OperationJournal {
  public:
    ConfigMapJournal(KubernetesApi api, const std::string& cluster, std::atomic<bool>& is_replaced)
        : api_(std::move(api)),
          cluster_(cluster),
          name_(journal_of(cluster)),
          is_replaced_(is_replaced) {}

    Result<KeptOperations> load() override {
        auto object = read();
        if (!object && object.error().kind == ErrorKind::not_found) {
            object = create();
        }
        if (!object) {
            return std::unexpected(std::move(object).error());
        }
        take_version(*object);
        KeptOperations kept;
        const auto& data = (*object)["data"];
        kept.epoch =
            static_cast<std::uint64_t>(parse_integer(data.get(kEpoch, "0").asString()).value_or(0));
        sizes_.clear();
        std::map<std::uint64_t, Operation> operations;
        for (const auto& key : data.getMemberNames()) {
            const auto number = key.starts_with(kOperation)
                                    ? parse_integer(std::string_view(key).substr(kOperation.size()))
                                    : std::nullopt;
            if (!number || *number < 0) {
                continue;
            }
            auto text = data[key].asString();
            sizes_[static_cast<std::uint64_t>(*number)].bytes = text.size();
            if (is_sealed_text(text)) {
                TRY(const auto secret, sealing_key());
                text = unseal_text(text, secret).value_or("");
            }
            auto operation = read_operation(text);
            if (operation) {
                sizes_[operation->number].must_stay = must_be_kept(*operation);
                operations.emplace(operation->number, *std::move(operation));
            } else {  // what is under way is seen at the agents
                fmt::print(stderr, "ConfigMap {}: skipping {}: {}\n", name_, key,
                           operation.error().message);
            }
        }
        for (auto& [number, operation] : operations) {
            kept.operations.push_back(std::move(operation));
        }
        return kept;
    }

    Result<void> save(const Operation& operation) override {
        const auto value = to_json_value(operation);
        auto text = to_json(value);
        if (has_literal_secret(value)) {
            TRY(const auto secret, sealing_key());
            text = seal_text(text, secret);
        }
        auto sizes = sizes_;
        sizes[operation.number] = {.bytes = text.size(), .must_stay = must_be_kept(operation)};
        Json::Value data;
        data[key_of(operation.number)] = text;
        for (const auto number : surplus(sizes, operation.number)) {
            data[key_of(number)] = Json::Value();  // null takes it out
            sizes.erase(number);
        }
        TRY_VOID(write(std::move(data)));
        sizes_ = std::move(sizes);
        return {};
    }

    Result<void> save_epoch(std::uint64_t epoch) override {
        Json::Value data;
        data[kEpoch] = std::to_string(epoch);
        return write(std::move(data));
    }

  private:
    struct Size {
        std::size_t bytes = 0;
        bool must_stay = false;
    };
    using Sizes = std::map<std::uint64_t, Size>;

    KubernetesApi api_;
    std::string cluster_;
    std::string name_;
    std::atomic<bool>& is_replaced_;
    std::string writer_ = random_hex(8);
    std::string sealing_key_;
    std::string version_;  // of the object, as this one knows it
    Sizes sizes_;          // of the operations in it, by number

    static std::vector<std::uint64_t> surplus(const Sizes& sizes, std::uint64_t newest) {
        std::size_t bytes = 0;
        std::size_t ended = 0;
        for (const auto& [number, size] : sizes) {
            bytes += size.bytes;
            ended += size.must_stay ? 0 : 1;
        }
        std::vector<std::uint64_t> numbers;
        for (const auto& [number, size] : sizes) {
            const bool fits = ended - numbers.size() <= kMostOperations && bytes <= kMostBytes;
            if (fits) {
                break;
            }
            if (number != newest && !size.must_stay) {
                numbers.push_back(number);
                bytes -= size.bytes;
            }
        }
        return numbers;
    }

    Result<std::string> sealing_key() {
        if (sealing_key_.empty()) {
            TRY(sealing_key_, run_here(fetch_sealing_key(api_, cluster_)));
        }
        return sealing_key_.empty()
                   ? fail(ErrorKind::not_found, "the Secret " + cluster_ + "-nodes is missing")
                   : Result<std::string>(sealing_key_);
    }

    void take_version(const Json::Value& object) {
        version_ = object["metadata"]["resourceVersion"].asString();
    }

    Result<Json::Value> read() const {
        return run_here(api_.ask({.resource = kConfigMaps, .name = name_}));
    }

    Result<Json::Value> create() const {
        auto made = run_here(api_.ask({.verb = KubernetesVerb::create,
                                       .resource = kConfigMaps,
                                       .body = new_config_map(cluster_, name_)}));
        return !made && made.error().code == kConflict ? read() : std::move(made);
    }

    Result<void> write(Json::Value data) {
        if (is_replaced_) {
            return replaced();
        }
        data[kWriter] = writer_;
        auto written = patch(data);
        if (!written && written.error().code == kConflict) {
            TRY(const auto object, read());
            // A write of its own whose answer was lost is no other coordinator's.
            if (object["data"][kWriter].asString() != writer_) {
                is_replaced_ = true;
                return replaced();
            }
            take_version(object);
            written = patch(data);
        }
        if (!written) {
            return std::unexpected(std::move(written).error());
        }
        take_version(*written);
        return {};
    }

    Result<Json::Value> patch(const Json::Value& data) const {
        Json::Value change;
        change["metadata"]["resourceVersion"] = version_;
        change["data"] = data;
        return run_here(api_.ask({.verb = KubernetesVerb::patch,
                                  .resource = kConfigMaps,
                                  .name = name_,
                                  .body = std::move(change)}));
    }

    std::unexpected<Error> replaced() const {
        return fail(
            ErrorKind::refused,
            fmt::format("ConfigMap {}: another coordinator of this cluster is writing to it",
                        name_),
            "JOURNAL_IN_USE");
    }
};

}  // namespace

std::unique_ptr<OperationJournal> make_config_map_journal(KubernetesApi api,
                                                          const std::string& cluster,
                                                          std::atomic<bool>& is_replaced) {
    return std::make_unique<ConfigMapJournal>(std::move(api), cluster, is_replaced);
}

}  // namespace ballast::coordinator
