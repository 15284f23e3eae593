#include "tests/unit/platform/fake_kubernetes.hpp"

#include <fmt/format.h>
#include <openssl/evp.h>

#include "common/base/base64.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"

namespace ballast::test {

namespace net = boost::asio;
using http::Request;
using http::Response;

namespace {

constexpr const char* kToken = "token-of-a-service-account";

std::string to_base64(const std::string& text) {
    std::string out((text.size() + 2) / 3 * 4 + 1, '\0');
    const int size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                     reinterpret_cast<const unsigned char*>(text.data()),
                                     static_cast<int>(text.size()));
    out.resize(static_cast<std::size_t>(size));
    return out;
}

// RFC 7386.
void merge(Json::Value& into, const Json::Value& patch) {
    for (const auto& key : patch.getMemberNames()) {
        if (patch[key].isNull()) {
            into.removeMember(key);
        } else if (patch[key].isObject()) {
            merge(into[key], patch[key]);
        } else {
            into[key] = patch[key];
        }
    }
}

bool fits(const Json::Value& object, const std::string& selector) {
    for (const auto term : split(selector, ',')) {
        const auto equals = term.find('=');
        if (equals != std::string_view::npos &&
            object["metadata"]["labels"][std::string(term.substr(0, equals))].asString() !=
                term.substr(equals + 1)) {
            return false;
        }
    }
    return true;
}

std::string verb_of(const Request& request) {
    static const std::map<std::string, std::string> kVerbs{
        {"POST", "create"}, {"PUT", "update"}, {"PATCH", "patch"}, {"DELETE", "delete"}};
    const auto verb = kVerbs.find(request.method);
    return verb != kVerbs.end()                  ? verb->second
           : request.parameters.contains("name") ? "get"
                                                 : "list";
}

}  // namespace

Json::Value chart_object(const std::string& component) {
    Json::Value object;
    auto& labels = object["metadata"]["labels"];
    labels["app.kubernetes.io/name"] = "ballast";
    labels[coordinator::kInstanceLabel] = "demo";
    labels[coordinator::kComponentLabel] = component;
    return object;
}

FakeKubernetes::FakeKubernetes() {
    const auto put_file = [&](const char* name, const std::string& text) {
        EXPECT_TRUE(write_file_durably(pki_.folder() / name, text, 0600));
    };
    put_file("token", std::string(kToken) + "\n");
    put_file("namespace", "default");
    const auto context = tls::server_context(
        pki_.issue({.name = "kubernetes", .role = tls::Role::node, .addresses = {"127.0.0.1"}}),
        tls::ClientCertificate::optional);
    EXPECT_TRUE(context);
    std::vector<http::Route> routes;
    const auto handler = [this](Request request) -> net::awaitable<Response> {
        co_return answer(request);
    };
    for (const std::string group :
         {"/api/v1", "/apis/apps/v1", "/apis/policy/v1", "/apis/networking.k8s.io/v1",
          "/apis/gateway.networking.k8s.io/v1"}) {
        for (const std::string end :
             {"{resource}", "{resource}/{name}", "{resource}/{name}/{part}"}) {
            for (const auto* method : {"GET", "POST", "PUT", "PATCH", "DELETE"}) {
                routes.push_back({.method = method,
                                  .pattern = group + "/namespaces/default/" + end,
                                  .handler = handler,
                                  .body_limit = std::size_t{1} << 21U,
                                  .takes = std::string_view(method) == "PATCH"
                                               ? "application/merge-patch+json"
                                               : "application/json"});
            }
        }
    }
    routes.push_back({.method = "GET",
                      .pattern = "/api/v1/{resource}/{name}",  // of no namespace
                      .handler = handler});
    http::Policy policy;
    policy.identify = [](std::string_view, const std::map<std::string, std::string>& headers,
                         const http::Peer& peer) -> std::expected<http::Peer, Response> {
        const auto token = headers.find("authorization");
        if (token == headers.end() || token->second != "Bearer " + std::string(kToken)) {
            return std::unexpected(status(401, "Unauthorized", "Unauthorized"));
        }
        return http::Peer{peer.address, "demo-coordinator", tls::Role::operator_};
    };
    server_ = std::make_unique<http::Server>(
        io_.get_executor(), std::make_shared<http::Router>(std::move(routes), std::move(policy)),
        *context);
    EXPECT_TRUE(server_->listen("127.0.0.1", 0));
    thread_ = std::thread([this] { io_.run(); });
}

FakeKubernetes::~FakeKubernetes() {
    io_.stop();
    thread_.join();
}

coordinator::KubernetesApi::Place FakeKubernetes::place() const {
    return {.server = {.address = "127.0.0.1", .port = server_->port()}, .account = pki_.folder()};
}

Json::Value FakeKubernetes::object(const std::string& id) const {
    const std::lock_guard lock(mutex_);
    const auto found = objects_.find(id);
    return found == objects_.end() ? Json::Value() : found->second;
}

void FakeKubernetes::put(const std::string& id, Json::Value object) {
    const std::lock_guard lock(mutex_);
    object["metadata"]["name"] = id.substr(id.find('/') + 1);
    (void)write(id, std::move(object));
}

void FakeKubernetes::remove(const std::string& id) {
    const std::lock_guard lock(mutex_);
    objects_.erase(id);
}

std::vector<std::string> FakeKubernetes::ids(const std::string& resource) const {
    const std::lock_guard lock(mutex_);
    std::vector<std::string> ids;
    for (const auto& [id, value] : objects_) {
        if (id.starts_with(resource + "/")) {
            ids.push_back(id);
        }
    }
    return ids;
}

std::string FakeKubernetes::secret(const std::string& name, const std::string& key) const {
    return from_base64(object("secrets/" + name)["data"][key].asString()).value_or("no base64");
}

std::vector<std::string> FakeKubernetes::calls() const {
    const std::lock_guard lock(mutex_);
    return calls_;
}

Response FakeKubernetes::status(int code, const std::string& reason, const std::string& message) {
    Json::Value body;
    body["kind"] = "Status";
    body["apiVersion"] = "v1";
    body["status"] = "Failure";
    body["message"] = message;
    body["reason"] = reason;
    body["code"] = code;
    return http::json_response(body, code);
}

Response FakeKubernetes::answer(const Request& request) {
    const auto& resource = request.parameters.at("resource");
    const auto name = request.parameters.find("name");
    const auto part = request.parameters.find("part");
    auto body = request.body.empty() ? Json::Value() : parse_json(request.body).value();
    const auto id =
        resource + "/" +
        (name != request.parameters.end() ? name->second : body["metadata"]["name"].asString());
    const auto call = verb_of(request) + " " + id;
    {
        const std::lock_guard lock(mutex_);
        calls_.push_back(call);
    }
    if (before) {
        if (auto own = before(call)) {
            return *std::move(own);
        }
    }
    const std::lock_guard lock(mutex_);
    const auto present = objects_.find(id);
    const auto shown = fmt::format("{} \"{}\"", resource, id.substr(id.find('/') + 1));
    if (verb_of(request) == "list") {
        const auto selector = request.query.find("labelSelector");
        return list(resource, selector == request.query.end() ? "" : selector->second);
    }
    if (request.method == "POST") {
        return present == objects_.end() ? write(id, std::move(body))
                                         : status(409, "AlreadyExists", shown + " already exists");
    }
    if (present == objects_.end()) {
        return status(404, "NotFound", shown + " not found");
    }
    if (part != request.parameters.end() && part->second == "scale") {
        return scale(id, request);
    }
    if (request.method == "GET") {
        return http::json_response(present->second);
    }
    const auto& wanted = body["preconditions"]["uid"];
    if (request.method == "DELETE" && !wanted.isNull() &&
        wanted != present->second["metadata"]["uid"]) {
        return status(409, "Conflict", "the UID in the precondition does not match");
    }
    if (request.method == "DELETE") {
        objects_.erase(present);
        return http::json_response(Json::Value(Json::objectValue));
    }
    const auto& version = body["metadata"]["resourceVersion"];
    if (!version.isNull() && version != present->second["metadata"]["resourceVersion"]) {
        return status(409, "Conflict",
                      fmt::format("Operation cannot be fulfilled on {}: the object has been "
                                  "modified; please apply your changes to the latest version and "
                                  "try again",
                                  shown));
    }
    if (request.method == "PATCH") {
        auto merged = present->second;
        merge(merged, body);
        body = std::move(merged);
    }
    return write(id, std::move(body));
}

Response FakeKubernetes::list(const std::string& resource, const std::string& selector) const {
    Json::Value out;
    out["items"] = Json::Value(Json::arrayValue);
    for (const auto& [id, object] : objects_) {
        if (id.starts_with(resource + "/") && fits(object, selector)) {
            out["items"].append(object);
        }
    }
    return http::json_response(out);
}

Response FakeKubernetes::write(const std::string& id, Json::Value object) {
    Json::Value texts;
    object.removeMember("stringData", &texts);
    for (const auto& key : texts.getMemberNames()) {
        object["data"][key] = to_base64(texts[key].asString());
    }
    auto& metadata = object["metadata"];
    if (!metadata.isMember("uid")) {
        metadata["uid"] = fmt::format("uid-{}", version_);
    }
    metadata["resourceVersion"] = std::to_string(++version_);
    objects_[id] = object;
    return http::json_response(object);
}

Response FakeKubernetes::scale(const std::string& id, const Request& request) {
    auto& set = objects_[id];
    if (request.method == "PATCH") {
        set["spec"]["replicas"] = parse_json(request.body).value()["spec"]["replicas"];
    }
    Json::Value out;
    out["kind"] = "Scale";
    out["spec"]["replicas"] = set["spec"].get("replicas", 1);
    return http::json_response(out);
}

}  // namespace ballast::test
