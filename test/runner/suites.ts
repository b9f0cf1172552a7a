import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pythonWith } from './peers/python-with.ts';

/** Something that a suite cannot do without, and where to get it. */
export interface Need {
  readonly what: string;
  readonly from: string;
  isThere(): boolean;
}

export interface Suite {
  readonly name: string;
  readonly proves: string;
  readonly needs: readonly Need[];
  /** How long it takes on two cores, as was measured: what is told before it starts. */
  readonly takesSeconds: number;
  /** What runs longer is ended and has failed: a suite that hangs must not cost the result of all others. */
  readonly limitMinutes: number;
  /**
   * A project of vitest.config.ts, or some of its files, or commands of node_modules/.bin that run side by side and each count as one check. `workers`: so
   * many files at a time, where none stands in another's way.
   */
  readonly runs:
    | { readonly project: string; readonly files?: readonly string[]; readonly workers?: number }
    | { readonly commands: readonly (readonly string[])[] };
  /** `everyday`: by `npm test` alone; `all`: with `--all`; `always`: by both; `named`: by neither, being a part of another. */
  readonly when: 'always' | 'everyday' | 'all' | 'named';
  /** A script that does a part of its work beside the suites before it, whenever the processor has nothing else to do. */
  readonly ahead?: string;
}

/** In which all suites have to be through: whoever waits for them gives up after 90, and would be told nothing. */
export const limitOfAllMinutes = 87;

const formAndTypes = [
  ['biome', 'ci', '--colors=off', '.'],
  ['tsc', '--build'],
];
const arrowRules = '.dependency-cruiser.mjs';
const onChanged = (rules: string, ...command: string[]) => ['node', 'test/check-changed.ts', rules, ...command];

/** Every suite, in the order in which they run: the quick ones first, and last those that leave the processor no time for work `ahead`. */
export const suites: readonly Suite[] = [
  {
    name: 'ground',
    proves: 'form, types, and which way imports go',
    when: 'always',
    takesSeconds: 30,
    limitMinutes: 10,
    needs: [],
    runs: { commands: [['oxlint'], ...formAndTypes, ['knip'], ['depcruise', '--config', arrowRules, '.']] },
  },
  {
    name: 'check',
    proves: 'form and types, and the lint and the imports of the files that have changed',
    when: 'named',
    takesSeconds: 12,
    limitMinutes: 10,
    needs: [],
    runs: {
      commands: [
        onChanged('.oxlintrc.json', 'oxlint', '--no-error-on-unmatched-pattern'),
        ...formAndTypes,
        ['knip', '--cache'],
        onChanged(arrowRules, 'depcruise', '--config', arrowRules),
      ],
    },
  },
  {
    name: 'unit',
    proves: 'each idea, beside its source',
    when: 'always',
    takesSeconds: 75,
    limitMinutes: 15,
    needs: [],
    runs: { project: 'unit', workers: 2 },
  },
  {
    name: 'install',
    proves: 'a whole install of the example rack, simulated, and that nothing is left to do after it',
    when: 'everyday',
    takesSeconds: 60,
    limitMinutes: 10,
    needs: [],
    runs: { project: 'sim', files: ['test/sim/install/example-rack.test.ts'] },
  },
  {
    name: 'interop',
    proves:
      'foreign TFTP, HTTP and DHCP clients, relays, servers and management controllers against ours, and snapshots of a real etcd',
    when: 'all',
    takesSeconds: 230,
    limitMinutes: 20,
    needs: [
      binary('curl', 'curl'),
      binary('tftp', 'tftp-hpa'),
      binary('atftp', 'atftp'),
      binary('chronyd', 'chrony'),
      binary('etcd', 'etcd-server'),
      binary('etcdctl', 'etcd-client'),
      ...controllers(),
      binary('qemu-system-x86_64', 'qemu-system-x86'),
      file('/usr/share/ovmf/OVMF.fd', 'ovmf'),
      file('/usr/lib/systemd/boot/efi/systemd-bootx64.efi', 'systemd-boot-efi'),
      { what: 'moto[server]', from: 'PyPI', isThere: () => pythonWith('moto.server') !== undefined },
      { what: 'python-linstor', from: 'PyPI', isThere: () => pythonWith('linstor') !== undefined },
      binary('zsh', 'zsh'),
      binary('fish', 'fish'),
      ...signers(),
      ...dhcpPeers(),
    ],
    runs: { project: 'interop' },
  },
  {
    name: 'terminal',
    proves:
      'what a person types, and what the terminal shows: as root, and as an ordinary user with sockets of systemd',
    when: 'all',
    takesSeconds: 200,
    limitMinutes: 15,
    needs: [
      { what: 'root', from: 'sudo', isThere: () => process.getuid?.() === 0 },
      binary('tmux', 'tmux'),
      binary('ip', 'iproute2'),
      binary('setpriv', 'util-linux'),
      binary('systemd-socket-activate', 'systemd'),
    ],
    runs: { project: 'terminal' },
  },
  {
    name: 'kernel',
    proves:
      'the node agent beside real LVM, md, LUKS, SMART and DRBD, on the kernel of a guest whose root is its image',
    when: 'all',
    takesSeconds: 300,
    limitMinutes: 15,
    needs: [
      binary('qemu-system-x86_64', 'qemu-system-x86'),
      binary('busybox', 'busybox-static'),
      binary('setpriv', 'util-linux'),
      binary('cpio', 'cpio'),
      binary('apt-get', 'a Debian, for its kernel and the tools of the agent'),
      binary('dpkg-deb', 'dpkg'),
    ],
    runs: { project: 'kernel' },
  },
  {
    name: 'attack',
    proves:
      'whoever plugs a computer into the provisioning network, shares the operator’s or works beside him gets no keys and harms nothing',
    when: 'all',
    takesSeconds: 240,
    limitMinutes: 25,
    needs: [
      { what: 'root', from: 'sudo', isThere: () => process.getuid?.() === 0 },
      binary('ip', 'iproute2'),
      binary('setpriv', 'util-linux'),
    ],
    runs: { project: 'attack' },
  },
  {
    name: 'firmware',
    proves:
      'real UEFI, BIOS and iPXE firmware boots from our server to a Linux prompt, beside three kinds of DHCP server, and behind foreign management controllers',
    when: 'all',
    takesSeconds: 240,
    limitMinutes: 20,
    needs: [
      { what: 'root', from: 'sudo', isThere: () => process.getuid?.() === 0 },
      binary('qemu-system-x86_64', 'qemu-system-x86'),
      file('/usr/share/OVMF/OVMF_CODE_4M.fd', 'ovmf'),
      file('/usr/share/OVMF/OVMF_VARS_4M.fd', 'ovmf'),
      ...controllers(),
      file('/dev/net/tun', 'the kernel module tun'),
      binary('qemu-system-aarch64', 'qemu-system-arm'),
      file('/usr/share/OVMF/OVMF_CODE_4M.secboot.fd', 'ovmf'),
      file('/usr/share/OVMF/OVMF_VARS_4M.snakeoil.fd', 'ovmf'),
      file('/usr/share/ovmf/PkKek-1-snakeoil.key', 'ovmf'),
      ...signers(),
      file('/usr/share/AAVMF/AAVMF_CODE.fd', 'qemu-efi-aarch64'),
      file('/usr/lib/u-boot/qemu_arm64/u-boot.bin', 'u-boot-qemu'),
      file('/usr/lib/ipxe/undionly.kpxe', 'ipxe'),
      file('/usr/lib/ipxe/snponly.efi', 'ipxe'),
      file('/usr/lib/ipxe/qemu/pxe-virtio.rom', 'ipxe-qemu'),
      binary('dnsmasq', 'dnsmasq-base'),
      binary('ip', 'iproute2'),
      binary('setpriv', 'util-linux'),
      binary('cpio', 'cpio'),
      binary('apt-get', 'a Debian, for its kernels, systemd stubs and busybox'),
      binary('dpkg-deb', 'dpkg'),
    ],
    runs: { project: 'firmware' },
  },
  {
    name: 'peers',
    proves:
      "our configs, secrets and client in Talos' own Go code, its client and talosctl against our simulated nodes, an upgrade on a real control plane, and Flux' own controllers",
    when: 'all',
    takesSeconds: 720,
    limitMinutes: 45,
    needs: [
      binary('go', 'Go 1.26 (go.dev/dl), with a module proxy or a warm module cache'),
      {
        what: "Python's jsonschema",
        from: 'python3-jsonschema',
        isThere: () => pythonWith('jsonschema') !== undefined,
      },
      binary('micromamba', 'mamba.readthedocs.io: it fetches Kubernetes from conda-forge'),
      binary('git', 'git'),
      binary('docker-registry', 'docker-registry'),
      binary('setpriv', 'util-linux'),
    ],
    runs: { project: 'peers', workers: 2 },
    ahead: 'test/peers/build-peers.ts',
  },
  {
    name: 'sim',
    proves: 'the whole command against a simulated rack, killed after records of its journal',
    when: 'all',
    takesSeconds: 1200,
    limitMinutes: 45,
    needs: [],
    runs: { project: 'sim', workers: 2 },
  },
];

/** Hosts of the DHCP tests are network namespaces. */
function dhcpPeers(): Need[] {
  return [
    { what: 'root', from: 'sudo', isThere: () => process.getuid?.() === 0 },
    binary('ip', 'iproute2'),
    binary('setpriv', 'util-linux'),
    binary('busybox', 'busybox-static'),
    binary('dhclient', 'isc-dhcp-client'),
    binary('dhcrelay', 'isc-dhcp-relay'),
    binary('dnsmasq', 'dnsmasq-base'),
    binary('nft', 'nftables'),
    binary('kea-dhcp4', 'kea-dhcp4-server'),
    binary('tshark', 'tshark'),
    binary('apt-get', 'a Debian, for its isc-dhcp-server'),
    binary('dpkg-deb', 'dpkg'),
  ];
}

/** Management controllers that others have written. */
function controllers(): Need[] {
  return [
    binary('ipmitool', 'ipmitool'),
    binary('ipmi_sim', 'openipmi'),
    { what: 'sushy-tools', from: 'PyPI', isThere: () => pythonWith('sushy_tools') !== undefined },
  ];
}

/** Who signs UKIs for the tests of their signatures. */
function signers(): Need[] {
  return [binary('sbsign', 'sbsigntool'), binary('openssl', 'openssl')];
}

function binary(name: string, from: string): Need {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/sbin'];
  return { what: name, from, isThere: () => folders.some((folder) => may(join(folder, name), constants.X_OK)) };
}

function file(path: string, from: string): Need {
  return { what: path, from, isThere: () => may(path, constants.R_OK) };
}

function may(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
