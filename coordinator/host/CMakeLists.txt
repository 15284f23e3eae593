# The installer and the host service include each other, so they are one library.
ballast_grouped_library(host IO
  GROUPS client+install+service+restore
  DEPS ballast_admin ballast_coordinator_stage_actions ballast_coordinator_version_check ballast_platform_attached)
