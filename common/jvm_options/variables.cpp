#include "common/jvm_options/variables.hpp"

#include <json/value.h>
#include <unistd.h>

#include <array>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/roles.hpp"

namespace ballast {
namespace {

constexpr std::array<std::string_view, 9> kOfKafka{
    "JAVA_TOOL_OPTIONS", "KAFKA_JVM_PERFORMANCE_OPTS",
    "KAFKA_GC_LOG_OPTS", "JMX_PORT",
    "KAFKA_HEAP_OPTS",   "KAFKA_JMX_OPTS",
    "KAFKA_LOG4J_OPTS",  "KAFKA_OPTS",
    "LD_LIBRARY_PATH"};
constexpr std::array<std::string_view, 8> kOfZooKeeper{
    "JAVA_TOOL_OPTIONS", "KAFKA_JVM_PERFORMANCE_OPTS",
    "KAFKA_GC_LOG_OPTS", "JMX_PORT",
    "ZK_SERVER_HEAP",    "SERVER_JVMFLAGS",
    "JVMFLAGS",          "LD_LIBRARY_PATH"};

constexpr auto kOfWorkloads =
    std::to_array<std::string_view>({"AWS_CONFIG_FILE",
                                     "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                                     "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                                     "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
                                     "AWS_DEFAULT_REGION",
                                     "AWS_EC2_METADATA_DISABLED",
                                     "AWS_PROFILE",
                                     "AWS_REGION",
                                     "AWS_ROLE_ARN",
                                     "AWS_ROLE_SESSION_NAME",
                                     "AWS_SHARED_CREDENTIALS_FILE",
                                     "AWS_STS_REGIONAL_ENDPOINTS",
                                     "AWS_WEB_IDENTITY_TOKEN_FILE",
                                     "AZURE_AUTHORITY_HOST",
                                     "AZURE_CLIENT_CERTIFICATE_PATH",
                                     "AZURE_CLIENT_ID",
                                     "AZURE_FEDERATED_TOKEN_FILE",
                                     "AZURE_TENANT_ID",
                                     "GOOGLE_APPLICATION_CREDENTIALS",
                                     "GOOGLE_CLOUD_PROJECT",
                                     "HTTP_PROXY",
                                     "HTTPS_PROXY",
                                     "NO_PROXY",
                                     "http_proxy",
                                     "https_proxy",
                                     "no_proxy"});

}  // namespace

std::span<const std::string_view> workload_variables() {
    return kOfWorkloads;
}

std::span<const std::string_view> jvm_variables(Role role) {
    return ByRole<std::span<const std::string_view>>{
        .kafka = kOfKafka, .zookeeper = kOfZooKeeper, .controller = kOfKafka}[role];
}

Variables own_environment() {
    Variables all;
    for (char** entry = environ; *entry != nullptr; ++entry) {
        const std::string_view text = *entry;
        if (const auto equals = text.find('='); equals != std::string_view::npos) {
            all[std::string(text.substr(0, equals))] = text.substr(equals + 1);
        }
    }
    return all;
}

Variables merge_variables(Role role, const Variables& environment, const Variables& kept) {
    Variables merged;
    for (const auto name : jvm_variables(role)) {
        const std::string key(name);
        const auto set = environment.find(key);
        const auto& from = set == environment.end() ? kept : environment;
        if (const auto at = from.find(key); at != from.end() && !trim(at->second).empty()) {
            merged.insert(*at);
        }
    }
    return merged;
}

Result<Variables> load_variables(const std::filesystem::path& file) {
    TRY(const auto text, read_file(file));
    const auto root = parse_json(text);
    if (!root) {
        return std::unexpected(in_context(root.error(), file.string()));
    }
    if (!root->isObject()) {
        return fail(ErrorKind::invalid, file.string() + ": expected a JSON object");
    }
    Variables variables;
    for (const auto& name : root->getMemberNames()) {
        auto value = JsonView(*root).string(name.c_str());
        if (!value) {
            return std::unexpected(in_context(value.error(), file.string()));
        }
        variables[name] = *std::move(value);
    }
    return variables;
}

std::string to_json(const Variables& variables) {
    Json::Value root(Json::objectValue);
    for (const auto& [name, value] : variables) {
        if (is_valid_utf8(value)) {
            root[name] = value;
        }
    }
    return to_json(root, true) + "\n";
}

}  // namespace ballast
