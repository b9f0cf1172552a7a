import { plural } from '../../core/values/plural.ts';
import { loaderNames } from '../ipxe/loader-names.ts';
import type { Finding } from './finding.ts';
import type { HostFacts, HostPort } from './host-facts.ts';

const mebibyte = 2 ** 20;
/** A Talos UKI is about 100 MiB. A file of a few kilobytes is probably an HTTP error page. */
const minUkiBytes = 16 * mebibyte;
const minFreeBytes = 512 * mebibyte;
/** The start of 2026. An earlier time predates this program, so the clock was never set. */
const earliestMs = 1_767_225_600_000;

/** Evaluates whether this host can run the boot server. */
export function evaluateHost(facts: HostFacts): Finding[] {
  return [
    ...evaluateInterface(facts.interface),
    ...facts.ports.map(evaluatePort),
    evaluateFirewall(facts),
    ...facts.ukis.map(evaluateUki),
    ...(facts.loaders === undefined ? [] : [evaluateLoaders(facts.loaders)]),
    ...(facts.cache === undefined ? [] : [evaluateCache(facts.cache)]),
    ...(facts.factory === undefined ? [] : [evaluateFactory(facts.factory)]),
    evaluateDiskSpace(facts.freeBytes),
    evaluateClock(facts),
  ];
}

function evaluateInterface(link: HostFacts['interface']): Finding[] {
  const id = 'boot/interface';
  if (link === undefined) {
    return [
      {
        id,
        verdict: 'fail',
        says: 'The interface does not exist',
        remedy: 'Set network.interface in the rack file, or --interface, to the interface on the provisioning network.',
      },
    ];
  }
  const { name, addresses, isWireless, carriesDefaultRoute } = link;
  if (link.isDown === true) {
    const remedy = `Check its cable and switch port, and run ip link set ${name} up.`;
    return [{ id, verdict: 'fail', says: `${name} is down or has no carrier`, remedy }];
  }
  const findings: Finding[] =
    addresses.length === 0
      ? [
          {
            id,
            verdict: 'fail',
            says: `${name} has no IPv4 address`,
            remedy: `Assign an address to ${name} and bring it up.`,
          },
        ]
      : [{ id, verdict: 'pass', says: `${name} has ${addresses.join(', ')}` }];
  findings.push(
    isWireless === true
      ? {
          id: 'boot/wireless',
          verdict: 'fail',
          says: `${name} is wireless: access points may block boot broadcasts, and nearby devices can receive them`,
          remedy: 'Use a wired interface.',
        }
      : {
          id: 'boot/wireless',
          verdict: isWireless === undefined ? 'unknown' : 'pass',
          says: isWireless === undefined ? `Cannot determine whether ${name} is wireless` : `${name} is wired`,
        },
    carriesDefaultRoute === true
      ? {
          id: 'boot/default-route',
          verdict: 'warn',
          says: `${name} has the default route, so unrelated machines may be on its network`,
          remedy: 'Use an interface dedicated to the rack, or make sure that this network has no other machines.',
        }
      : {
          id: 'boot/default-route',
          verdict: carriesDefaultRoute === undefined ? 'unknown' : 'pass',
          says: carriesDefaultRoute === undefined ? 'Cannot read the routing table' : `${name} has no default route`,
        },
  );
  return findings;
}

/** Whether the program that holds a port is Rackwright, such as `node rackwright.js`. */
const isRackwright = (program: string) => /(^|\s)rackwright(\.js)?$/.test(program);

function evaluatePort({ protocol, port, service, holder: owner }: HostPort): Finding {
  const id = `boot/port-${service}` as const;
  if (owner === undefined) return { id, verdict: 'pass', says: `${protocol} port ${port} is free for ${service}` };
  const holder = `${owner.program} (pid ${owner.pid})`;
  if (isRackwright(owner.program))
    return { id, verdict: 'pass', says: `${protocol} port ${port} is in use by Rackwright (${holder})` };
  if (owner.program === 'systemd') {
    const message = `${protocol} port ${port} is in use by a systemd socket unit`;
    const remedy =
      'Run systemctl list-sockets. rackwright-boot-*.socket is expected; stop any other unit on this port.';
    return { id, verdict: 'warn', says: message, remedy };
  }
  // A DHCP server on this host can share the port with Rackwright.
  const isShared = service === 'dhcp';
  return {
    id,
    verdict: isShared ? 'warn' : 'fail',
    says: `${protocol} port ${port}, needed for ${service}, is in use by ${holder}`,
    remedy: isShared
      ? 'It can keep running if it only assigns addresses. Stop it if it serves boot files.'
      : `Stop ${holder}, or set another port for ${service} under boot.ports.`,
  };
}

function evaluateFirewall({ firewall, ports }: HostFacts): Finding {
  const id = 'boot/firewall';
  if (firewall === undefined) {
    return {
      id,
      verdict: 'unknown',
      says: 'Cannot read the firewall rules (nft)',
      remedy: 'Run this command as root with nft installed, or check the rules manually.',
    };
  }
  if (firewall.dropping.length === 0) return { id, verdict: 'pass', says: 'No firewall chain drops incoming traffic' };
  const closed = ports.filter(({ port }) => !firewall.namedPorts.includes(port));
  const list = closed.map(({ protocol, port }) => `${protocol} ${port}`).join(', ');
  const chains = firewall.dropping.join(', ');
  if (closed.length === 0) {
    return { id, verdict: 'pass', says: `The firewall (${chains}) has rules for all boot ports` };
  }
  return {
    id,
    verdict: 'fail',
    says: `The firewall (${chains}) drops by default and has no rule for ${list}`,
    remedy: `Allow ${list} on the provisioning interface.`,
  };
}

function evaluateUki({ architecture, path, sizeBytes }: HostFacts['ukis'][number]): Finding {
  const id = `boot/uki-${architecture}` as const;
  const remedy = `Put the Talos UKI for ${architecture} at that path (rackwright assets pull), or correct boot.uki.${architecture}.`;
  if (sizeBytes === undefined) return { id, verdict: 'fail', says: `${path} does not exist`, remedy };
  if (sizeBytes < minUkiBytes) {
    return { id, verdict: 'fail', says: `${path} is too small for a Talos UKI (${plural(sizeBytes, 'byte')})`, remedy };
  }
  return { id, verdict: 'pass', says: `${path} is ${Math.round(sizeBytes / mebibyte)} MiB` };
}

function evaluateCache({ wanted, missing }: NonNullable<HostFacts['cache']>): Finding {
  const id = 'boot/cache';
  if (missing.length === 0) return { id, verdict: 'pass', says: `${wanted}/${wanted} pinned assets are cached` };
  return {
    id,
    verdict: 'fail',
    says: `Not in the cache: ${missing.join(', ')}`,
    remedy: 'Run rackwright assets pull, or rackwright assets import with a bundle.',
  };
}

/**
 * The machines' firmware is unknown here. A missing iPXE that the rack file requires fails; one that only BIOS machines
 * would need is a warning.
 */
function evaluateLoaders({ found, architectures, isWanted }: NonNullable<HostFacts['loaders']>): Finding {
  const id = 'boot/ipxe';
  const there = found.map(({ name }) => name);
  const missingFor = (firmware: 'bios' | 'uefi') =>
    loaderNames({ architectures, firmware }).filter((name) => !there.includes(name));
  const bios = missingFor('bios');
  const uefi = isWanted ? missingFor('uefi') : [];
  const remedy =
    'Install the Debian package ipxe, or set boot.ipxe in the rack file to a directory with iPXE binaries.';
  if (uefi.length > 0) {
    const message = `The rack file requires iPXE, but ${[...uefi, ...bios].join(', ')} could not be found`;
    return { id, verdict: 'fail', says: message, remedy };
  }
  if (bios.length > 0) {
    const others = isWanted ? 'iPXE for UEFI machines is available' : 'UEFI machines do not need it';
    const message = `${bios.join(', ')} (iPXE) was not found: BIOS machines cannot boot; ${others}`;
    return { id, verdict: 'warn', says: message, remedy };
  }
  const list = found.map(({ name, version, path }) => `${name} ${version ?? ''} (${path})`.replace('  ', ' '));
  if (list.length === 0) return { id, verdict: 'pass', says: 'No machine of this rack needs iPXE' };
  return { id, verdict: 'pass', says: `iPXE is available: ${list.join(', ')}` };
}

function evaluateFactory({ origin, isNeeded, why }: NonNullable<HostFacts['factory']>): Finding {
  const id = 'boot/factory';
  if (!isNeeded) return { id, verdict: 'pass', says: `${origin} was not contacted: all boot assets are cached` };
  if (why === undefined)
    return { id, verdict: 'pass', says: `${origin} is reachable, so missing assets can be downloaded` };
  return {
    id,
    verdict: 'fail',
    says: `Assets are missing from the cache, and ${origin} ${why}`,
    remedy:
      'Run rackwright assets pull and assets export on a host that can reach it, then assets import here; or set talos.factory to a mirror.',
  };
}

function evaluateDiskSpace(freeBytes: number | undefined): Finding {
  const id = 'boot/disk-space';
  if (freeBytes === undefined) return { id, verdict: 'unknown', says: 'Cannot determine the free disk space' };
  const message = `${Math.round(freeBytes / mebibyte)} MiB free for the journal and boot files`;
  if (freeBytes >= minFreeBytes) return { id, verdict: 'pass', says: message };
  return {
    id,
    verdict: 'fail',
    says: message,
    remedy: 'Free up disk space. An install stops if the journal cannot be written.',
  };
}

function evaluateClock({ now, isClockSynchronized }: HostFacts): Finding {
  const id = 'boot/clock';
  const message = `The host clock reads ${now.toISOString().slice(0, 19)}Z`;
  const remedy = 'Synchronize the clock with NTP. Machines reject certificates that are not yet valid.';
  if (now.getTime() < earliestMs) return { id, verdict: 'fail', says: `${message}, which is in the past`, remedy };
  if (isClockSynchronized === true) return { id, verdict: 'pass', says: `${message} and is synchronized` };
  if (isClockSynchronized === false) return { id, verdict: 'warn', says: `${message} and is not synchronized`, remedy };
  return { id, verdict: 'unknown', says: `${message}; cannot determine whether it is synchronized`, remedy };
}
