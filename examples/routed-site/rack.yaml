# Three racks, each with its own subnet behind a router, and one control plane per rack.
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: site
talos: { version: v1.13.9 }
kubernetes: { version: v1.35.8 }

network:
  interface: eth1
  # This computer is in rack A. The other routers relay DHCP to it, and to the site's DHCP server.
  subnet: 10.30.1.0/24
  gateway: 10.30.1.1
  subnets:
    - { subnet: 10.30.2.0/24, gateway: 10.30.2.1 }
    - { subnet: 10.30.3.0/24, gateway: 10.30.3.1 }
  # A VIP cannot cross a router, so a load balancer forwards this port to the control planes.
  endpoint: https://api.site.example.com:6443
  domain: site.example.com
  nameservers: [10.30.1.1]

boot:
  uki: { amd64: metal-amd64-uki.efi }

# A CNI from Flux that needs kube-proxy, such as Calico.
cluster: { kubeProxy: true }

classes:
  control: { role: controlplane, disk: &boot { transport: nvme, maxSizeGB: 500 } }
  compute: { role: worker, disk: *boot }

machines:
  - { name: cp-a, class: control, mac: 3c:ec:ef:30:00:01, address: 10.30.1.11, failureDomain: { rack: a } }
  - { name: cp-b, class: control, mac: 3c:ec:ef:30:00:02, address: 10.30.2.11, failureDomain: { rack: b } }
  - { name: cp-c, class: control, mac: 3c:ec:ef:30:00:03, address: 10.30.3.11, failureDomain: { rack: c } }
  - { name: w-b1, class: compute, mac: 3c:ec:ef:30:00:04, address: 10.30.2.21, failureDomain: { rack: b } }

flux:
  manifest: flux-install.yaml
  source: { kind: GitRepository, url: "https://git.example.com/fleet.git", branch: main, path: ./clusters/site }
