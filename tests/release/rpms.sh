# Runs as root in portable_test's system, with the packages in /tmp.
# shellcheck shell=bash
set -euxo pipefail

# A file stands in for the kernel's setting, which is the host's.
mkdir -p /run/systemd/system
echo 65530 >/run/limit
mount --bind /run/limit /proc/sys/vm/max_map_count

# rpm knows nothing of what dpkg has installed.
[[ $(rpm --install /tmp/*.rpm 2>&1) == *java-17-headless* ]]
rpm --install --nodeps /tmp/*.rpm
rpm --verify --nodeps --all
[ "$(cat /run/limit)" = 1048576 ]
[ "$(ballast --version)" = "$(/opt/ballast/bin/ballast --version)" ]
diff -r {/opt,/usr/lib}/ballast/bin
diff -r {/opt,/usr/lib}/ballast/kafka/"$(ls /opt/ballast/kafka)"
dpkg-deb --extract /tmp/*.deb /tmp/deb
cmp {/tmp/deb/usr/lib,/etc}/sysctl.d/60-ballast.conf
[ "$(rpm --query --configfiles ballast)" = /etc/sysctl.d/60-ballast.conf ]
cmp {/tmp/deb,}/usr/lib/tmpfiles.d/ballast.conf

rpm --query --all | xargs rpm --erase
[ -z "$(find /etc /usr /var -iname '*ballast*')" ]
