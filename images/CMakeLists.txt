# What goes into each image, and all of it for who installs on a machine:
# cmake --install build/optimized --component node --strip --prefix FOLDER
install(TARGETS ballast-init ballast-agent RUNTIME COMPONENT node)
install(TARGETS ballast-init ballast-agent ballast-coordinator ballast RUNTIME
  COMPONENT coordinator)

# Packages bring the libraries that each Debian has in another version (images/packages). An agent
# that an upgrade has copied elsewhere finds them, too; theirs find each other by DT_RPATH only.
foreach(program ballast-agent ballast-coordinator ballast)
  set_target_properties(${program} PROPERTIES
    BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH "$ORIGIN/../lib;/usr/lib/ballast/lib")
  target_link_options(${program} PRIVATE LINKER:--disable-new-dtags)
endforeach()
