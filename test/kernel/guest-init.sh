#!/usr/lib/guest/busybox sh
# The guest's init: mounts the standard file systems in the node agent image, loads modules and starts guest-program.ts.
/usr/lib/guest/busybox --install -s /usr/lib/guest
export PATH=/usr/sbin:/usr/bin:/usr/lib/guest HOME=/ TZ=UTC LC_ALL=C DM_DISABLE_UDEV=1 LVM_SUPPRESS_FD_WARNINGS=1
mkdir -p /proc /sys /dev /run /tmp /mnt
mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
mount -t tmpfs run /run
mount -t tmpfs tmp /tmp
depmod -a
modprobe -a virtio_pci virtio_scsi sd_mod dm-thin-pool dm-mirror dm-crypt raid1 dm-raid fuse
# Otherwise the kernel would call drbdadm, which has no config for the test resources.
modprobe drbd usermode_helper=/bin/true
ifconfig lo 127.0.0.1
stty -F /dev/ttyS1 raw -echo
exec node /usr/lib/guest/guest-program.mjs </dev/ttyS1 >/dev/ttyS1 2>/dev/console
