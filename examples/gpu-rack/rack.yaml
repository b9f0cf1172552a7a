# GPU workers with their own Talos image, beside storage workers with encrypted system partitions.
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: mixed
talos: { version: v1.13.9 }
kubernetes: { version: v1.35.8 }

network:
  interface: eth1
  subnet: 10.30.1.0/24
  gateway: 10.30.1.1
  vip: 10.30.1.10
  nameservers: [10.30.1.1]

boot:
  uki: { amd64: metal-amd64-uki.efi }

classes:
  gpu:
    role: worker
    disk: &boot { transport: nvme, maxSizeGB: 500 }
    # Replaces the rack's image. The extensions that the storage pools need are added to both.
    talos:
      schematic:
        customization:
          systemExtensions:
            officialExtensions:
              - siderolabs/nvidia-open-gpu-kernel-modules-lts
              - siderolabs/nvidia-container-toolkit-lts
    patches:
      - file: patches/nvidia.yaml
  storage:
    role: worker
    disk: *boot
    storage: [{ transport: nvme, minSizeGB: 3000 }]
    encryption: { kms: "https://kms.example.com:4050" }

machines:
  - { name: cp-1, role: controlplane, mac: 3c:ec:ef:30:00:01, address: 10.30.1.11, disk: *boot }
  - { name: gpu-1, class: gpu, mac: 3c:ec:ef:30:00:02, address: 10.30.1.21 }
  - { name: store-1, class: storage, mac: 3c:ec:ef:30:00:03, address: 10.30.1.31 }
  - { name: store-2, class: storage, mac: 3c:ec:ef:30:00:04, address: 10.30.1.32 }

flux:
  manifest: flux-install.yaml
  source: { kind: GitRepository, url: "https://git.example.com/fleet.git", branch: main, path: ./clusters/mixed }
