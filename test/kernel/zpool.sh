#!/usr/lib/guest/busybox sh
# Adapts the zpool of zfs-fuse to the OpenZFS one in Talos. It has no `wait` and prints no GUIDs, so paths replace them.
case "$1 $2" in
  'status -L') exec /usr/sbin/zpool status "$3" ;;
  'status -g') /usr/sbin/zpool status "$3" | sed 's| sd| /dev/sd|' ;;
  'wait -t') while /usr/sbin/zpool status "$4" | grep -q '^[[:space:]]*replacing'; do sleep 0.5; done ;;
  *) exec /usr/sbin/zpool "$@" ;;
esac
