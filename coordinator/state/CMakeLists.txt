ballast_library(coordinator_state
  SOURCES archive_writer.cpp birth.cpp ca_export.cpp cluster_folder.cpp cluster_id.cpp cluster_index.cpp
    file_lock.cpp helm_release.cpp replication_choice.cpp revisions.cpp backup_file.cpp
    declarations_file.cpp owned_files.cpp removed_nodes.cpp state_files.cpp backup_schedule.cpp
    cluster_site.cpp directory_migration.cpp foreign_directory.cpp newest_version.cpp
    handouts.cpp revocation_file.cpp
  DEPS ballast_coordinator_model ballast_document ballast_kafka jsoncpp_lib PkgConfig::libarchive)
