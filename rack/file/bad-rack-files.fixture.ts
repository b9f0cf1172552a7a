/** A valid rack file. */
export const rack = `apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: lab
talos:
  version: v1.13.9
kubernetes:
  version: v1.34.1
network:
  interface: eno1
  subnet: 10.0.0.0/24
  vip: 10.0.0.10
boot:
  uki:
    amd64: metal-amd64-uki.efi
machines:
  - name: cp-1
    role: controlplane
    mac: 52:54:00:00:00:01
    address: 10.0.0.11
    disk:
      serial: S1
  - name: node-1
    role: worker
    mac: 52:54:00:00:00:02
    address: 10.0.0.12
    disk:
      model: PM9A3
flux:
  manifest: install.yaml
  source:
    kind: OCIRepository
    url: oci://registry.lab/fleet
    tag: latest
`;

/** Adds a class named `big`, whose keys start on line 17. */
export const withClass = (text: string, keys: string) =>
  text.replace('machines:', `classes:\n  big: {\n    ${keys} }\nmachines:`);
const selectorClassKeys =
  'role: worker,\n    disk: { serial: X },\n    selector: machine.memoryGB > 1.0,\n    count: 2,\n    addresses: 10.0.0.50-10.0.0.59';
/** Sets the network of node-1, on line 26. */
const withNetwork = (text: string, keys: string) =>
  text.replace(/    disk:\n      model: PM9A3\n/, `    disk: { serial: S2 }\n    network: { ${keys} }\n`);

/** Prepends the platform as one line, so all other lines shift by exactly one. */
const withPlatform = (more: string) => (text: string) =>
  `platform: { profile: minimal${more === '' ? '' : `, ${more}`} }\n${text}`;

/** Invalid rack files: a description, the edit that breaks the file, and the expected problem. */
export const badRackFiles: readonly [
  string,
  (text: string) => string,
  { path: string; line: number; names: readonly (string | number)[] },
][] = [
  [
    'an unknown key',
    (text) => text.replace('  interface: eno1', '  interfaces: eno1\n  interface: eno1'),
    { path: 'network.interfaces', line: 9, names: ['interface, subnet, gateway'] },
  ],
  [
    'an unknown key of a disk selector',
    (text) => text.replace('model: PM9A3', 'modell: PM9A3'),
    { path: 'machines[1].disk.modell', line: 27, names: ['serial, wwid, slot, model'] },
  ],
  [
    'Wake-on-LAN without a MAC address',
    (text) =>
      text.replace(
        'mac: 52:54:00:00:00:02',
        'uuid: 4c4c4544-0051-3010-8052-b4c04f4e3732\n    power: { wakeOnLan: true }',
      ),
    { path: 'machines[1].power.wakeOnLan', line: 25, names: [] },
  ],
  [
    'two machines that share a BMC and have no UUID',
    (text) => text.replaceAll('    address: 10', '    bmc: { address: 10.0.1.9 }\n    address: 10'),
    { path: 'machines[0].uuid', line: 16, names: ['10.0.1.9'] },
  ],
  [
    'a duplicate address',
    (text) => text.replace('10.0.0.12', '10.0.0.11'),
    {
      path: 'machines[1].address',
      line: 25,
      names: ['10.0.0.11', 'machines[0].address'],
    },
  ],
  [
    'a machine address that equals the VIP',
    (text) => text.replace('10.0.0.12', '10.0.0.10'),
    { path: 'machines[1].address', line: 25, names: ['network.vip'] },
  ],
  [
    'a VIP outside its subnet',
    (text) => text.replace('vip: 10.0.0.10', 'vip: 10.0.1.10'),
    { path: 'network.vip', line: 11, names: ['network.subnet', '10.0.0.0/24'] },
  ],
  [
    'an unsupported Talos version',
    (text) => text.replace('v1.13.9', 'v1.9.4'),
    {
      path: 'talos.version',
      line: 5,
      names: ['v1.9.4', 'v1.11.x, v1.12.x, v1.13.x, v1.14.x'],
    },
  ],
  [
    'a Kubernetes version that the Talos version does not support',
    (text) => text.replace('v1.34.1', 'v1.28.0'),
    { path: 'kubernetes.version', line: 7, names: ['v1.31.x', 'v1.36.x'] },
  ],
  [
    'a VIP that is the network address',
    (text) => text.replace('vip: 10.0.0.10', 'vip: 10.0.0.0'),
    {
      path: 'network.vip',
      line: 11,
      names: ['10.0.0.0', 'network.subnet', '10.0.0.0/24'],
    },
  ],
  [
    'a service subnet that overlaps the machine subnet',
    (text) => text.replace('machines:', 'cluster:\n  serviceSubnet: 10.0.0.0/16\nmachines:'),
    { path: 'cluster.serviceSubnet', line: 16, names: ['network.subnet', '10.0.0.0/24'] },
  ],
  [
    'two services on one port',
    (text) => text.replace('boot:', 'boot:\n  ports: { tftp: 67 }'),
    { path: 'boot.ports.tftp', line: 13, names: [67, 'boot.ports.dhcp'] },
  ],
  [
    'an unknown boot method',
    (text) => text.replace('boot:', 'boot:\n  through: floppy'),
    { path: 'boot.through', line: 13, names: ['auto', 'uefi-http', 'uefi-tftp', 'ipxe'] },
  ],
  [
    'an empty boot section on a machine',
    (text) => text.replace('    disk:\n      serial: S1', '    disk: { serial: S1 }\n    boot: {}'),
    { path: 'machines[0].boot', line: 21, names: ['localDisk'] },
  ],
  [
    'firmware-only DHCP without an address pool',
    (text) => text.replace('boot:', 'boot:\n  dhcp: firmware'),
    { path: 'boot.dhcp', line: 13, names: ['boot.pool'] },
  ],
  [
    'iPXE with firmware-only DHCP',
    (text) => text.replace('boot:', 'boot:\n  dhcp: firmware\n  pool: 10.0.0.200-10.0.0.210\n  through: ipxe'),
    { path: 'boot.through', line: 15, names: ['ipxe', 'boot.dhcp: firmware'] },
  ],
  [
    'a maintenance config, which needs iPXE, with firmware-only DHCP',
    (text) =>
      text.replace(
        'boot:',
        'boot:\n  dhcp: firmware\n  pool: 10.0.0.200-10.0.0.210\n  maintenanceConfig: [{ file: a.yaml }]',
      ),
    {
      path: 'boot.maintenanceConfig',
      line: 15,
      names: ['iPXE', 'boot.dhcp: firmware'],
    },
  ],
  [
    'a per-machine boot method with DHCP off',
    (text) =>
      text
        .replace('boot:', 'boot:\n  dhcp: off')
        .replace('    disk:\n      serial: S1', '    disk: { serial: S1 }\n    boot: { through: uefi-http }'),
    { path: 'machines[0].boot.through', line: 22, names: ['boot.dhcp: off', 'auto'] },
  ],
  [
    'a local-disk boot method that needs DHCP replies, with DHCP off',
    (text) => text.replace('boot:', 'boot:\n  dhcp: off\n  localDisk: exit'),
    {
      path: 'boot.localDisk',
      line: 14,
      names: ['boot.dhcp'],
    },
  ],
  [
    'a minimum disk size above the maximum',
    (text) => text.replace('model: PM9A3', 'minSizeGB: 9\n      maxSizeGB: 8'),
    { path: 'machines[1].disk', line: 26, names: ['minSizeGB', 'maxSizeGB'] },
  ],
  [
    'a list instead of a string',
    (text) => text.replace('serial: S1', 'serial: [1]'),
    { path: 'machines[0].disk.serial', line: 21, names: [] },
  ],
  [
    'a missing key',
    (text) => text.replace('  interface: eno1\n', ''),
    { path: 'network.interface', line: 8, names: [] },
  ],
  [
    'an unknown role',
    (text) => text.replace('role: worker', 'role: boss'),
    { path: 'machines[1].role', line: 23, names: ['controlplane, worker'] },
  ],
  [
    'a machine with neither UUID nor MAC address',
    (text) => text.replace('    mac: 52:54:00:00:00:02\n', ''),
    { path: 'machines[1]', line: 22, names: [] },
  ],
  [
    'an even number of control planes',
    (text) => text.replace('role: worker', 'role: controlplane'),
    { path: 'machines', line: 15, names: [2] },
  ],
  ['a duplicate key', (text) => text.replace('kind: Rack', 'kind: Rack\nkind: Rack'), { path: '', line: 3, names: [] }],
  [
    'an undefined class',
    (text) => text.replace('name: node-1', 'name: node-1\n    class: big'),
    { path: 'machines[1].class', line: 23, names: ['big'] },
  ],
  [
    'a machine whose class has a different role',
    (text) => withClass(text, 'role: controlplane').replace('name: node-1', 'name: node-1\n    class: big'),
    { path: 'machines[1].role', line: 27, names: ['worker', 'big', 'controlplane'] },
  ],
  [
    'a machine without a disk selector',
    (text) => withClass(text, 'role: worker').replace(/    disk:\n      model: PM9A3\n/, '    class: big\n'),
    { path: 'machines[1].disk', line: 25, names: ['big'] },
  ],
  [
    'a class address range that contains a machine address',
    (text) => withClass(text, selectorClassKeys.replace('10.0.0.50', '10.0.0.12')),
    { path: 'classes.big.addresses', line: 21, names: ['machines[1].address'] },
  ],
  [
    'a class with fewer addresses than machines',
    (text) => withClass(text, selectorClassKeys.replace('10.0.0.59', '10.0.0.50')),
    { path: 'classes.big.addresses', line: 21, names: [1, 2] },
  ],
  [
    'a selector without a count',
    (text) => withClass(text, selectorClassKeys.replace('count: 2,\n    ', '')),
    { path: 'classes.big', line: 16, names: [] },
  ],
  [
    'a class bond that selects its members by MAC address',
    (text) =>
      withClass(
        text,
        `${selectorClassKeys},\n    network: { bond: { mode: active-backup, members: [{ mac: '52:54:00:00:00:09' }] } }`,
      ),
    { path: 'classes.big.network.bond.members[0].mac', line: 22, names: ['name, driver'] },
  ],
  [
    'LACP settings on a bond without LACP',
    (text) => withNetwork(text, 'bond: { mode: active-backup, members: [{ name: eno1 }], lacpRate: fast }'),
    { path: 'machines[1].network.bond.lacpRate', line: 27, names: ['802.3ad'] },
  ],
  [
    'a duplicate VLAN',
    (text) => withNetwork(text, 'vlan: 20, vlans: [{ id: 20 }]'),
    { path: 'machines[1].network.vlans[0].id', line: 27, names: [20] },
  ],
  [
    'a static address together with DHCP',
    (text) => withNetwork(text, 'vlans: [{ id: 20, dhcp: true, address: 10.1.0.1/24 }]'),
    { path: 'machines[1].network.vlans[0].address', line: 27, names: ['dhcp: true'] },
  ],
  [
    'a route whose gateway is outside the subnet',
    (text) =>
      withNetwork(text, "vlans: [{ id: 20, address: 10.1.0.1/24, routes: [{ to: 10.9.0.0/16, via: '10.2.0.1' }] }]"),
    {
      path: 'machines[1].network.vlans[0].routes[0].via',
      line: 27,
      names: ['10.2.0.1', '10.1.0.1/24'],
    },
  ],
  [
    'an installer together with a schematic',
    (text) => text.replace('version: v1.13.9', 'version: v1.13.9\n  installer: x\n  schematic: {}'),
    { path: 'talos.installer', line: 6, names: [] },
  ],
  [
    'an installer that does not exist for the Talos version',
    (text) => text.replace('version: v1.13.9', 'version: v1.14.5\n  installer: ghcr.io/siderolabs/installer'),
    { path: 'talos.installer', line: 6, names: ['v1.14.5'] },
  ],
  [
    'an Image Factory without a schematic',
    (text) => text.replace('version: v1.13.9', 'version: v1.13.9\n  factory: factory.lab'),
    { path: 'talos.factory', line: 6, names: [] },
  ],
  [
    'kubelet subnets that exclude a machine',
    (text) => text.replace('boot:', 'cluster: { kubeletSubnets: [10.0.0.8/30] }\nboot:'),
    { path: 'cluster.kubeletSubnets', line: 12, names: ['node-1'] },
  ],
  [
    'a patch with both file and inline',
    (text) => text.replace('boot:', 'patches: { all: [{ file: x, inline: y }] }\nboot:'),
    { path: 'patches.all[0]', line: 12, names: [] },
  ],
  [
    'a mirror with a password in its URL',
    (text) => text.replace('boot:', "registries: { mirrors: { x: { endpoints: ['http://a:b@c'] } } }\nboot:"),
    { path: 'registries.mirrors.x.endpoints[0]', line: 12, names: ['https://', 'http://'] },
  ],
  ['no machines', (text) => text.replace(/machines:\n[^]*?flux:/, 'flux:'), { path: 'machines', line: 1, names: [] }],
  [
    'a Flux source with an invalid URL',
    (text) =>
      text.replace(/flux:[^]*/, 'flux: { manifest: i, source: { kind: GitRepository, url: CHANGE-ME, branch: m } }\n'),
    { path: 'flux.source.url', line: 28, names: ['https://', 'ssh://'] },
  ],
  [
    'Service addresses that include the VIP',
    withPlatform('without: [linstor], serviceAddresses: [10.0.0.9-10.0.0.20]'),
    { path: 'platform.serviceAddresses[0]', line: 1, names: ['network.vip'] },
  ],
  [
    'Service addresses outside the subnet',
    withPlatform('without: [linstor], serviceAddresses: [10.9.0.9-10.9.0.20]'),
    { path: 'platform.serviceAddresses[0]', line: 1, names: ['network.subnet'] },
  ],
  [
    'an unknown component',
    withPlatform('without: [linstor], with: [cillium]'),
    { path: 'platform.with[0]', line: 1, names: ['cillium', 'cilium'] },
  ],
  [
    'a platform without a dependency of one of its components',
    withPlatform('without: [cert-manager]'),
    { path: 'platform.without[0]', line: 1, names: ['linstor', 'cert-manager'] },
  ],
  [
    'two CNIs',
    (text) => withPlatform('without: [linstor]')(text).replace('boot:', 'cluster: { cni: flannel }\nboot:'),
    { path: 'platform', line: 1, names: ['cilium', 'cluster.cni', 'flannel'] },
  ],
  [
    'neither a Flux source nor a platform',
    (text) => text.replace(/flux:[^]*/, 'flux: { manifest: i }\n'),
    { path: 'flux.source', line: 28, names: ['profile: minimal'] },
  ],
  [
    'a platform with neither a CNI nor a Flux source',
    (text) => withPlatform('without: [linstor, cilium]')(text).replace(/flux:[^]*/, 'flux: { manifest: i }\n'),
    { path: 'flux.source', line: 29, names: ['CNI', 'cluster.cni: flannel'] },
  ],
  [
    'a port above its maximum',
    (text) => text.replace('boot:\n', 'boot:\n  ports: { tftp: 70000 }\n'),
    { path: 'boot.ports.tftp', line: 13, names: [65_535] },
  ],
  ['invalid YAML', (text) => text.replace('name: lab', 'name: [lab'), { path: '', line: 4, names: [] }],
];
