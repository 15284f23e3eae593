# One package out of a folder that has its files as they lie on a machine; images/packages/build
# gives NAME, VERSION, SUMMARY, DEPENDS, FOLDER and more of CPack's variables.
cmake_minimum_required(VERSION 3.25)
project(package NONE)
install(DIRECTORY "${FOLDER}/" DESTINATION . USE_SOURCE_PERMISSIONS)

set(CPACK_PACKAGE_NAME "${NAME}")
set(CPACK_PACKAGE_VERSION "${VERSION}")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${SUMMARY}")
set(CPACK_PACKAGE_VENDOR Ballast)
set(CPACK_PACKAGE_CONTACT "Ballast <maintainers@ballast.invalid>")
set(CPACK_PACKAGING_INSTALL_PREFIX /)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "${DEPENDS}")
if(NOT CPACK_DEBIAN_COMPRESSION_TYPE)
  set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
endif()

set(CPACK_RPM_FILE_NAME RPM-DEFAULT)
set(CPACK_RPM_PACKAGE_LICENSE Apache-2.0)
set(CPACK_RPM_PACKAGE_DESCRIPTION "${SUMMARY}")
set(CPACK_RPM_PACKAGE_AUTOREQPROV no)
if(DEPENDS)
  set(CPACK_RPM_PACKAGE_REQUIRES "${DEPENDS}")
endif()
set(CPACK_PACKAGE_RELOCATABLE OFF)
# rpmbuild must not change the files, or add any.
set(CPACK_RPM_SPEC_MORE_DEFINE "%define __os_install_post %{nil}\n%define _build_id_links none")
# These directories belong to other packages.
set(CPACK_RPM_EXCLUDE_FROM_AUTO_FILELIST_ADDITION /etc/sysctl.d /usr/lib/tmpfiles.d
  /usr/share/man /usr/share/man/man1)
if(EXISTS ${FOLDER}/etc/sysctl.d)
  set(CPACK_RPM_USER_FILELIST "%config(noreplace) /etc/sysctl.d/60-ballast.conf")
endif()
include(CPack)
