#!/usr/lib/guest/busybox sh
# The zpool of zfs-fuse where Talos has that of OpenZFS. It has no `wait`, and prints no GUIDs: paths stand for them.
case "$1 $2" in
  'status -L') exec /usr/sbin/zpool status "$3" ;;
  'status -g') /usr/sbin/zpool status "$3" | sed 's| sd| /dev/sd|' ;;
  'wait -t') while /usr/sbin/zpool status "$4" | grep -q '^[[:space:]]*replacing'; do sleep 0.5; done ;;
  *) exec /usr/sbin/zpool "$@" ;;
esac
