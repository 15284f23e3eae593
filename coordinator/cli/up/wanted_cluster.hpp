// What `up` is to make of its flags, the file and what is there: which cluster, where, by which
// document.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/up/options.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {

struct WantedPlace {
    std::string name;
    ClusterFolder folder;
};

// Name: --name, the file's, the one in --dir, $BALLAST_CLUSTER, the only cluster there is, "demo".
// Folder: --dir, where the index has the name, the name's default place. Errors: invalid,
// refused (the folder holds another cluster), io.
Result<WantedPlace> choose_place(const UpOptions& options, const std::string& cluster_of_file,
                                 const ClusterIndex& index);

struct WantedDocument {
    document::Document document;
    std::vector<std::string> notes;  // flags that contradict the file, for people
};

// The base (file, else the cluster's own document, else the defaults) with the flags applied,
// checked as a whole. Errors: invalid.
Result<WantedDocument> apply_flags(const UpOptions& options, const std::string& name,
                                   const document::Document& base,
                                   const document::Document* present = nullptr);

// Errors: refused where the folder holds things that are not a cluster's, or cannot stand in the
// files of one (path_rules.hpp).
Result<void> check_new_folder(const ClusterFolder& folder);

}  // namespace ballast::cli
