// An API server with one namespace, on a port and a thread of its own. It answers as the real one
// does: versions of objects, conflicts, merge patches, a Secret's stringData.
#pragma once

#include <json/value.h>

#include <boost/asio/io_context.hpp>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "common/http/server.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::test {

class FakeKubernetes {
  public:
    FakeKubernetes();
    ~FakeKubernetes();
    FakeKubernetes(const FakeKubernetes&) = delete;
    FakeKubernetes& operator=(const FakeKubernetes&) = delete;

    coordinator::KubernetesApi::Place place() const;
    coordinator::KubernetesApi api() const { return *coordinator::KubernetesApi::open(place()); }

    // `id` as "secrets/demo-ca". Null: there is none.
    Json::Value object(const std::string& id) const;
    // As somebody else would.
    void put(const std::string& id, Json::Value object);
    void remove(const std::string& id);
    std::vector<std::string> ids(const std::string& resource) const;
    // Of a Secret, decoded.
    std::string secret(const std::string& name, const std::string& key) const;

    // Before a request is answered, as "create secrets/demo-ca"; an answer of its own wins. Runs on
    // the server's thread and may change objects.
    std::function<std::optional<http::Response>(const std::string& call)> before;
    std::vector<std::string> calls() const;

    static http::Response status(int code, const std::string& reason, const std::string& message);

  private:
    Pki pki_;
    boost::asio::io_context io_{1};
    std::unique_ptr<http::Server> server_;
    mutable std::mutex mutex_;
    std::map<std::string, Json::Value> objects_;
    std::vector<std::string> calls_;
    int version_ = 100;
    std::thread thread_;

    http::Response answer(const http::Request& request);
    http::Response list(const std::string& resource, const std::string& selector) const;
    http::Response write(const std::string& id, Json::Value object);
    http::Response scale(const std::string& id, const http::Request& request);
};

// An object with the labels that the chart gives to a part of the cluster "demo".
Json::Value chart_object(const std::string& component);

}  // namespace ballast::test
