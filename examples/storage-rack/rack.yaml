# Three control planes, and six storage servers that a class selects by their hardware. Shows bonded 25G ports with
# VLANs, jumbo frames, a registry mirror, an Image Factory schematic and machine config patches. docs/rack-file.md
# explains every key; `rackwright schema` prints the schema for your editor.
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: store-3

talos:
  version: v1.13.9
  # The installer image is built from this schematic. Its ID is computed locally, and the Image Factory (or your mirror)
  # must already know it.
  factory: factory.lab.example.com
  schematic:
    customization:
      extraKernelArgs: [console=ttyS1]
      systemExtensions:
        officialExtensions: [siderolabs/drbd, siderolabs/zfs]

kubernetes:
  version: v1.35.8

network:
  interface: eth1
  subnet: 10.30.0.0/22
  gateway: 10.30.0.1
  nameservers: [10.30.0.2, 10.30.0.3]
  timeServers: [10.30.0.2]
  vip: 10.30.0.10
  # This network is shared with other hosts, such as name servers, so `trustedBecause` is not set. Verify the
  # certificate of each control plane against its console, at the prompt or with --fingerprint, before it receives the
  # cluster secrets. docs/security.md explains why.

boot:
  uki: { amd64: metal-amd64-uki.efi }

cluster:
  cni: none
  # Do not schedule workloads on the control planes.
  scheduleOnControlPlanes: false
  # Keep kubelet and etcd on this subnet, even if a machine has other addresses.
  kubeletSubnets: [10.30.0.0/22]
  etcdSubnets: [10.30.0.0/22]

registries:
  mirrors:
    docker.io: { endpoints: ["https://registry.lab.example.com"], fallback: false }
    ghcr.io: { endpoints: ["https://registry.lab.example.com"] }

# Patches apply in this order: all, role, class, machine. Lists are appended, as in Talos.
patches:
  all:
    - file: patches/sysctls.yaml
  controlplane:
    - inline:
        cluster:
          apiServer:
            extraArgs: { audit-log-maxage: "30" }

classes:
  control:
    role: controlplane
    disk: { transport: nvme, maxSizeGB: 500 }
    network:
      mtu: 9000
      bond:
        mode: 802.3ad
        # All ports with this driver; there must be two.
        members: [{ driver: mlx5_core }]
        count: 2
        lacpRate: fast
        hashPolicy: layer3+4

  storage:
    role: worker
    # Selects machines that are not listed below, once exactly six match. A machine that matches two classes is held.
    selector: >-
      machine.memoryGB >= 250.0 && machine.disks.filter(d, d.transport == "nvme" && d.sizeGB > 3000.0).size() >= 4
    count: 6
    # Addresses are assigned in MAC address order. The machines are named storage-1, storage-2 and so on.
    addresses: 10.30.0.101-10.30.0.119
    # Install Talos on the small mirrored boot disk.
    disk: { maxSizeGB: 500 }
    # Data disks. An install lists them but never writes to them.
    storage: [{ transport: nvme, minSizeGB: 3000 }]
    network:
      mtu: 9000
      bond:
        name: bond0
        mode: active-backup
        members: [{ name: "enp65s0f*" }]
        count: 2
      vlans:
        # Replication VLAN, with addresses from its own DHCP server.
        - { id: 40, dhcp: true, mtu: 9000 }
    patches:
      - file: patches/drbd.yaml

machines:
  - name: cp-1
    class: control
    mac: 3c:ec:ef:6a:30:01
    address: 10.30.0.11
    failureDomain: { rack: a1, pdu: p1 }
  - name: cp-2
    class: control
    mac: 3c:ec:ef:6a:30:02
    address: 10.30.0.12
    failureDomain: { rack: a2, pdu: p2 }
  - name: cp-3
    class: control
    mac: 3c:ec:ef:6a:30:03
    address: 10.30.0.13
    failureDomain: { rack: a3, pdu: p1 }
    # A machine's own values take precedence over its class.
    disk: { serial: S64FNX0R900303 }
    patches:
      - inline: |
          machine:
            nodeAnnotations:
              example.com/note: replaced board

flux:
  manifest: flux-install.yaml
  source:
    kind: OCIRepository
    url: oci://registry.lab.example.com/platform/store-3
    tag: stable
