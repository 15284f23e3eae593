#include "agent/config/render_node.hpp"

#include <algorithm>

#include "agent/config/listener_security.hpp"
#include "agent/config/log4j_properties.hpp"
#include "agent/config/zookeeper_config.hpp"
#include "common/base/properties.hpp"

namespace ballast::agent {
namespace {

void render_kafka(const document::Document& document, const NodeIdentity& identity,
                  const NodePaths& paths, const PresentFiles& present,
                  std::vector<RenderedFile>& out) {
    auto properties =
        render_server_properties(document, identity, paths, present.replication, present.rack);
    const auto dirs = log_dirs(document, paths);
    if (identity.quorum.is_used() && std::ranges::find(dirs, present.metadata_dir) != dirs.end()) {
        properties += property_line("metadata.log.dir", present.metadata_dir.string());
    }
    out.push_back({paths.config / file_name::kServerProperties, std::move(properties)});
    if (auto krb5 = render_krb5_conf(document.security); !krb5.empty()) {
        out.push_back({paths.config / kKrb5Conf, std::move(krb5)});
    }
}

void render_zookeeper(const document::Document& document, const NodeIdentity& identity,
                      const NodePaths& paths, const PresentFiles& present,
                      std::vector<RenderedFile>& out) {
    auto dynamic_file = present.dynamic_file;
    if (dynamic_file.empty()) {
        dynamic_file = paths.config / "zoo.cfg.dynamic";
        auto wanted = render_dynamic_config(document, identity);
        out.push_back(
            {dynamic_file, present.members.empty()
                               ? std::move(wanted)
                               : render_joining_config(present.members, wanted, identity.id)});
    }
    out.push_back({paths.config / file_name::kZooCfg,
                   render_zoo_cfg(document, identity, paths, dynamic_file, present.super_digest)});
}

}  // namespace

std::vector<RenderedFile> render_node(const document::Document& document,
                                      const NodeIdentity& identity, const NodePaths& paths,
                                      const PresentFiles& present) {
    std::vector<RenderedFile> out;
    out.push_back({paths.config / file_name::kLog4j, render_log4j(document, identity.role)});
    switch (identity.role) {
        case Role::kafka:
        case Role::controller:
            render_kafka(document, identity, paths, present, out);
            break;
        case Role::zookeeper:
            render_zookeeper(document, identity, paths, present, out);
            break;
    }
    return out;
}

}  // namespace ballast::agent
