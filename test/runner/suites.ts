import { binary, bmcSimulators, dhcpPeers, file, type Need, pythonModule, root, signers } from './needs.ts';

/**
 * Suites of one lane run one after another, and the lanes run side by side.
 * - `host` suites run real programs in real time. Those that mostly wait come first.
 * - `batch` suites keep one core busy meanwhile. They share no fixed address or port with the `host` suites.
 * - `simulated` suites run in simulated time, which waits for a busy CPU, so they take whatever the others leave.
 */
export const lanes = ['host', 'batch', 'simulated'] as const;

/** A project of vitest.config.ts with its files in `test/NAME`. */
export interface Suite {
  readonly name: string;
  readonly proves: string;
  readonly lane: (typeof lanes)[number];
  /** How many of its files run at a time. */
  readonly workers: number;
  /** An estimate of the cores that one of its files keeps busy on average. */
  readonly cores: number;
  readonly needs: readonly Need[];
}

/** Runs before the lanes start. Its files live beside their source. */
export const unitSuite: Suite = {
  name: 'unit',
  proves: 'each module, beside its source',
  lane: 'host',
  workers: 2,
  cores: 1,
  needs: [],
};

/** Runs only when it is named, because its Talos images have to be given: see docs/acceptance.md. */
export const acceptanceSuite: Suite = {
  name: 'talos',
  proves: 'install, upgrade and recovery of a real Talos in QEMU',
  lane: 'host',
  workers: 1,
  cores: 2,
  needs: [
    root,
    binary('qemu-system-x86_64', 'qemu-system-x86'),
    file('/usr/share/OVMF/OVMF_CODE_4M.fd', 'ovmf'),
    file('/usr/share/OVMF/OVMF_VARS_4M.fd', 'ovmf'),
    file('/dev/net/tun', 'the kernel module tun'),
    binary('ip', 'iproute2'),
    binary('setpriv', 'util-linux'),
    binary('talosctl', 'github.com/siderolabs/talos/releases'),
    binary('kubectl', 'kubernetes.io/docs/tasks/tools'),
  ],
};

export const suites: readonly Suite[] = [
  {
    name: 'interop',
    proves: 'third-party TFTP, HTTP and DHCP clients, relays and servers, BMC simulators and a real etcd',
    lane: 'host',
    workers: 1,
    cores: 0.4,
    needs: [
      binary('curl', 'curl'),
      binary('tftp', 'tftp-hpa'),
      binary('atftp', 'atftp'),
      binary('chronyd', 'chrony'),
      binary('tinyproxy', 'tinyproxy-bin'),
      binary('etcd', 'etcd-server'),
      binary('etcdctl', 'etcd-client'),
      ...bmcSimulators(),
      binary('qemu-system-x86_64', 'qemu-system-x86'),
      file('/usr/share/ovmf/OVMF.fd', 'ovmf'),
      file('/usr/lib/systemd/boot/efi/systemd-bootx64.efi', 'systemd-boot-efi'),
      pythonModule('moto.server', 'moto[server] on PyPI'),
      pythonModule('linstor', 'python-linstor on PyPI'),
      binary('docker-registry', 'docker-registry'),
      root,
      binary('containerd', 'containerd'),
      binary('skopeo', 'skopeo'),
      binary('zsh', 'zsh'),
      binary('fish', 'fish'),
      ...signers(),
      ...dhcpPeers(),
    ],
  },
  {
    name: 'terminal',
    proves: 'the command in a real terminal, as root and as an ordinary user with systemd sockets',
    lane: 'host',
    workers: 1,
    cores: 0.5,
    needs: [
      root,
      binary('tmux', 'tmux'),
      binary('ip', 'iproute2'),
      binary('setpriv', 'util-linux'),
      binary('systemd-socket-activate', 'systemd'),
    ],
  },
  {
    name: 'packages',
    proves: 'the npm tarball, a git URL, the archive, the .deb and the images install and run outside the checkout',
    lane: 'batch',
    workers: 1,
    cores: 1,
    needs: [
      root,
      binary('git', 'git'),
      binary('ip', 'iproute2'),
      binary('setpriv', 'util-linux'),
      binary('docker-registry', 'docker-registry'),
      binary('apt-get', 'Debian, for the packages in the images'),
      binary('dpkg-deb', 'dpkg'),
    ],
  },
  {
    name: 'kernel',
    proves: 'the node agent with real LVM, md, LUKS, SMART and DRBD in a QEMU guest',
    lane: 'batch',
    workers: 1,
    cores: 1,
    needs: [
      binary('qemu-system-x86_64', 'qemu-system-x86'),
      binary('busybox', 'busybox-static'),
      binary('setpriv', 'util-linux'),
      binary('cpio', 'cpio'),
      binary('apt-get', 'Debian, for its kernel and the tools of the agent'),
      binary('dpkg-deb', 'dpkg'),
    ],
  },
  {
    name: 'attack',
    proves: 'a hostile host on the provisioning network or a second local user gets no secrets and does no harm',
    lane: 'host',
    workers: 1,
    cores: 0.7,
    needs: [root, binary('ip', 'iproute2'), binary('setpriv', 'util-linux')],
  },
  {
    name: 'firmware',
    proves: 'real UEFI, BIOS and iPXE firmware boots from our server, beside three DHCP servers and through BMCs',
    lane: 'host',
    workers: 1,
    cores: 1.5,
    needs: [
      root,
      binary('qemu-system-x86_64', 'qemu-system-x86'),
      file('/usr/share/OVMF/OVMF_CODE_4M.fd', 'ovmf'),
      file('/usr/share/OVMF/OVMF_VARS_4M.fd', 'ovmf'),
      ...bmcSimulators(),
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
      binary('apt-get', 'Debian, for its kernels, systemd stubs and busybox'),
      binary('dpkg-deb', 'dpkg'),
    ],
  },
  {
    name: 'peers',
    proves: "Talos' own Go code, talosctl, a real Kubernetes control plane and Flux's controllers",
    lane: 'host',
    workers: 2,
    cores: 0.6,
    needs: [
      binary('go', 'Go 1.26 (go.dev/dl), with a module proxy or a warm module cache'),
      pythonModule('jsonschema', 'python3-jsonschema'),
      binary('micromamba', 'mamba.readthedocs.io: it fetches Kubernetes, nginx and SeaweedFS from conda-forge'),
      binary('git', 'git'),
      binary('docker-registry', 'docker-registry'),
      binary('setpriv', 'util-linux'),
      binary('unshare', 'util-linux'),
      binary('haproxy', 'haproxy'),
      binary('nats-server', 'nats-server'),
      binary('promtool', 'prometheus'),
      binary('curl', 'curl'),
      binary('dnsmasq', 'dnsmasq-base'),
      binary('openssl', 'openssl'),
    ],
  },
  {
    name: 'sim',
    proves: 'the whole command against a simulated rack, with faults and SIGKILLs',
    lane: 'simulated',
    workers: 3,
    cores: 0.5,
    needs: [],
  },
];
