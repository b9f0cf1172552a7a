# Three servers, each both a control plane and a worker. Copy this file and adapt network, machines and flux.source.
# `rackwright up rack.yaml --dry-run` reports errors with their line and path.
apiVersion: rackwright.dev/v1alpha1
kind: Rack

# Cluster name. You also type it to confirm data loss, and the kubeconfig and talosconfig are named after it.
name: rack-7

talos:
  # Talos version to install, 1.11 to 1.15. The UKI below must have the same version.
  version: v1.13.9
  # Custom installer image, without a tag. The machines pull it themselves, so configure a mirror under registries if
  # they have no internet access. Defaults to the image without extensions for this version.
  # installer: registry.example.com/siderolabs/installer

kubernetes:
  # Talos 1.13 supports v1.31 to v1.36. The range is one minor lower for each earlier Talos minor, and one higher for
  # 1.14.
  version: v1.35.8

network:
  # This host's interface on the provisioning network. Boot requests on other interfaces are never answered.
  interface: eth1
  # All addresses below, and one address of this host, must be in this subnet.
  subnet: 10.20.0.0/24
  # Omit for an isolated network.
  gateway: 10.20.0.1
  nameservers: [10.20.0.1]
  timeServers: [10.20.0.1]
  # Control plane VIP for the Kubernetes API. It fails over between control planes and must be otherwise unused.
  vip: 10.20.0.10
  # A control plane receives all cluster secrets, and until then any host can impersonate one. With this key, --yes
  # trusts the machines unverified, which is safe here because nothing else is connected to the switch. Without it, you
  # verify the certificate of each machine against its console. docs/security.md explains the risk.
  trustedBecause: only these three servers and this computer are on the switch

boot:
  uki:
    # The image that machines boot before installation, relative to this file. arm64 has its own key.
    amd64: metal-amd64-uki.efi
  # Firmware expects these ports. Change them only behind a port forwarder.
  ports: { dhcp: 67, proxyDhcp: 4011, tftp: 69, http: 8080 }

cluster:
  # none: Flux installs the CNI. flannel: Talos installs it.
  cni: none
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.96.0.0/16
  dnsDomain: cluster.local
  # Required here, because all three machines are control planes.
  scheduleOnControlPlanes: true

# A machine is identified by its mac, its uuid (SMBIOS) or both; if both are set, both must match. Machines that are not
# listed are held and never changed. The number of control planes must be odd.
machines:
  - name: cp-1
    role: controlplane
    # The MAC address of any of its physical ports.
    mac: 3c:ec:ef:6a:10:01
    # The address after installation. During boot, the machine uses an address from your DHCP server.
    address: 10.20.0.11
    # The install disk. All data on it is lost. The selector must match exactly one disk.
    disk: { serial: S64FNX0R900001 }

  - name: cp-2
    role: controlplane
    mac: 3c:ec:ef:6a:10:02
    # Protects against a network card that was moved to another server.
    uuid: 4c4c4544-0042-3510-8052-b4c04f593132
    address: 10.20.0.12
    # Selected by WWID. SATA and SAS disks need this, because Talos reports no serial number for them.
    disk: { wwid: eui.36344630529000020025384500000001 }

  - name: cp-3
    role: controlplane
    uuid: 4c4c4544-0042-3510-8052-b4c04f593133
    address: 10.20.0.13
    # Selected by properties; the plan shows the matching serial number before anything is written. transport is nvme,
    # sata, sas, virtio or the driver of a RAID controller. Sizes are in 10^9 bytes, as on the label. model must match
    # exactly.
    disk: { transport: nvme, minSizeGB: 400, maxSizeGB: 500 }

flux:
  # install.yaml from a Flux release, relative to this file.
  manifest: flux-install.yaml
  source:
    # Or kind: OCIRepository with url: oci://…, tag, and insecure: true for a registry without TLS.
    kind: GitRepository
    url: https://git.example.com/ops/clusters.git
    branch: main
    # Directory in the repository.
    path: ./rack-7
    # Name of a Secret with the credentials, which you create in the flux-system namespace. Omit for a public
    # repository.
    # secret: flux-git
