# A control plane that runs, with Talos on one disk and nothing on the other one. Disks have the names that they have in the simulation.
- { call: bootstrap, fault: talos/already-exists, says: etcd data directory is not empty }
- call: lifecycleInstall
  with: { image: "registry.k8s.io/etcd:v3.6.12", from: system, disk: /dev/nvme1n1 }
  fault: talos/already-exists
  says: machine is already installed
- call: lifecycleUpgrade
  with: { image: "ghcr.io/siderolabs/none:v1", from: system }
  fault: talos/not-found
  says: 'upgrade failed: installer image "ghcr.io/siderolabs/none:v1" not found in containerd store: image "ghcr.io/siderolabs/none:v1": not found'
- { call: wipeDevices, of: nvme1n1 }
- {
    call: wipeDevices,
    of: nvme0n1,
    fault: talos/not-ready,
    says: 'blockdevice "nvme0n1" is in use by volume "EPHEMERAL"',
  }
# These two by talosctl, in maintenance mode.
- { call: wipeDevices, of: loop0, fault: talos/not-ready, says: 'blockdevice "loop0" is read-only' }
- { call: wipeDevices, of: sdz, fault: talos/refused, says: 'blockdevice "sdz" not found' }
- { call: removeVolumeGroup, of: vg0, fault: talos/not-supported }
- call: listFiles
  of: /var/lib/etcd
  answer:
    - { path: /var/lib/etcd, relativePath: ., sizeBytes: 20n, permissions: 448, isDirectory: true }
    - { path: /var/lib/etcd/member, relativePath: member, sizeBytes: 29n, permissions: 448, isDirectory: true }
- { call: time, answer: { server: 10.99.0.1, ahead: -20.124861, local: 1797493270475.0586 } }
