#include "coordinator/platform/external_nodes.hpp"

namespace ballast::coordinator {
namespace {

class ExternalNodes final : public NodePlatform {
  public:
    explicit ExternalNodes(NodeControl control) : control_(control) {}

    Result<Instances> observe() override { return Instances{.control = control_}; }

    // An operation can wait for host bundles, but the chart would undo its change.
    Result<void> check_members(const MemberChange& /*change*/) override {
        return control_ == NodeControl::bundles ? Result<void>() : refusal();
    }
    Result<void> set_members(const MemberChange& /*change*/) override { return refusal(); }
    Result<void> ensure_node(const std::string& /*name*/) override { return refusal(); }
    Result<void> stop_node(const std::string& /*name*/) override { return refusal(); }
    Result<void> remove_node(const std::string& /*name*/, bool /*purge*/) override {
        return refusal();
    }
    Result<void> confirm_started(const std::vector<std::string>& /*names*/) override { return {}; }

    Result<void> accept_loss(const std::string& /*name*/) override { return refusal(); }

  private:
    NodeControl control_;

    Result<void> refusal() const {
        return control_ == NodeControl::bundles
                   ? fail(ErrorKind::refused,
                          "not every host has joined (see `ballast hosts`), so nodes can only be "
                          "added and removed with host bundles",
                          "RUNS_ON_MACHINES")
                   : fail(ErrorKind::refused,
                          "in Kubernetes, the Helm chart adds and removes the pods; change the "
                          "number of replicas in your values and run `helm upgrade` with -f",
                          "KEPT_BY_CHART");
    }
};

}  // namespace

std::unique_ptr<NodePlatform> make_external_nodes(NodeControl control) {
    return std::make_unique<ExternalNodes>(control);
}

}  // namespace ballast::coordinator
