import { type Disk, writtenDisks } from '../../core/machines/machine.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { explainDiskMismatch, renderDiskSelector } from '../../rack/machines/explain-disk-mismatch.ts';
import { powerCycleRequired } from '../../rack/machines/machine-faults.ts';
import { renderDisk, resolveDisk, storageDisks } from '../../rack/machines/matching/resolve-disk.ts';
import {
  type Finding,
  fail,
  type MachineCheck,
  type MachineSubject,
  notReachableYet,
  pass,
  pending,
  unknown,
} from './check.ts';

/** The minimum disk size. Talos requires 10 GiB; this counts in units of 10^9 bytes, as disk labels do. */
const minGigabytes = 10;
const gigabyte = 1_000_000_000;

/**
 * Talos probes its disks within seconds of booting. A disk that is still unprobed after this time is not responding.
 */
const probeTimeout: Millis = minutes(10);

/**
 * Applies a check to the install disk and its mirror, and returns the worse result. If the selector does not resolve to one disk, the `install-disk` check reports
 * that.
 */
const ofInstallDisk =
  (evaluate: (disk: Disk, subject: MachineSubject) => Finding) =>
  (subject: MachineSubject): Finding => {
    const { entry, talos } = subject;
    if (talos === undefined) return notReachableYet(entry.name);
    const choice = resolveDisk(entry.disk, talos.disks);
    if (choice.kind === 'one' || choice.kind === 'nameless') {
      const findings = writtenDisks(choice.disk).map((disk) => evaluate(disk, subject));
      const [worst] = ['fail', 'pending', 'unknown'].flatMap((one) => findings.filter(({ status }) => status === one));
      return worst ?? pass(findings.map(({ says }) => says).join(' '));
    }
    return unknown(
      `The selector does not resolve to one install disk (${choice.kind}).`,
      'See the install-disk check.',
    );
  };

const isOverdue = ({ talos, now }: Pick<MachineSubject, 'talos' | 'now'>): boolean =>
  now - (parseTimestamp(talos?.bootMark ?? '') ?? now) > scaleTimeout(probeTimeout);

/** The paths of the unprobed disks with a non-zero size, separated by commas. Empty if there are none. */
const unprobedPaths = (disks: readonly Disk[]): string =>
  disks
    .filter(({ isUnprobed, sizeBytes }) => isUnprobed === true && sizeBytes > 0n)
    .map(({ path }) => path)
    .join(', ');

/** Signatures of formats that span several disks, where wiping one disk damages the data on the others. */
const multiDiskSignature = /^(lvm2|linux_raid|isw_raid|ddf_raid|mdraid|zfs|drbd|btrfs|bcache|ceph_bluestore)/i;

/** Preflight checks of the install disk: which one it is, what it contains, and whether it is suitable. */
export const diskChecks: readonly MachineCheck[] = [
  {
    id: 'install-disk',
    title: 'exactly one disk matches, with a unique serial or WWID',
    isFinal: true,
    evaluate: ({ entry, talos }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const choice = resolveDisk(entry.disk, talos.disks);
      switch (choice.kind) {
        case 'one':
          return pass(`The install disk is ${renderDisk(choice.disk)}.`);
        case 'nameless':
          return fail(
            `${renderDisk(choice.disk)} has no unique serial or WWID.`,
            'Use a disk that has one. A disk that has neither can be selected by its slot.',
          );
        case 'several':
          return fail(
            `The selector matches ${choice.disks.length} disks: ${choice.disks.map(renderDisk).join('; ')}.`,
            'Select the disk by serial or wwid in the rack file.',
          );
        case 'none':
          if (choice.disks.length === 0)
            return unknown(`${entry.name} reports no disks.`, 'Wait for its disk controller, or check the cabling.');
          return fail(
            `The selector (${renderDiskSelector(entry.disk)}) matches none of ${choice.disks.map(renderDisk).join('; ')}.`,
            explainDiskMismatch(entry.disk, choice.disks),
          );
      }
    },
  },
  {
    id: 'install-disk-content',
    title: 'the contents of the install disk are known before it is wiped',
    isFinal: true,
    evaluate: ofInstallDisk((disk, subject) => {
      if (disk.isUnprobed === true) {
        const message = `Talos has not probed ${disk.path}`;
        return isOverdue(subject)
          ? fail(`${message} since it booted.`, "The disk may be faulty: check the machine's kernel log.")
          : pending(`${message} yet.`, 'Talos probes disks soon after it boots.');
      }
      if (disk.signatures.length === 0) return pass(`Talos found no known signature on ${disk.path}.`);
      return pass(`${disk.path} contains ${disk.signatures.join(', ')}: all of it will be lost.`);
    }),
  },
  {
    id: 'install-disk-size',
    title: 'the install disk is large enough',
    evaluate: ofInstallDisk((disk) => {
      const size = Math.round(Number(disk.sizeBytes) / gigabyte);
      if (disk.sizeBytes === 0n) return unknown(`${disk.path} does not report its size.`, 'Check its disk controller.');
      const message = `${disk.path} has ${size} GB; Talos needs ${minGigabytes} GB.`;
      return size >= minGigabytes ? pass(message) : fail(message, 'Choose a larger disk.');
    }),
  },
  {
    id: 'install-disk-fixed',
    title: 'the install disk is not removable',
    evaluate: ofInstallDisk(({ path, transport }) => {
      if (transport === undefined || transport === '')
        return unknown(`The transport of ${path} is unknown.`, 'Inspect the machine.');
      if (transport !== 'usb' && transport !== 'mmc') return pass(`${path} is attached by ${transport}.`);
      return fail(
        `${path} is attached by ${transport}: it may be a USB stick or a memory card.`,
        'Choose an internal disk.',
      );
    }),
  },
  {
    id: 'install-disk-alone',
    title: 'the install disk shares no array or volume group with another disk',
    evaluate: ofInstallDisk((disk, subject) => {
      const { disks = [] } = subject.talos ?? {};
      const unprobed = (some: readonly Disk[]) =>
        isOverdue(subject)
          ? fail(`Talos has not probed ${unprobedPaths(some)} since it booted.`, 'The disk may be faulty: remove it.')
          : pending(
              `The contents of ${unprobedPaths(some)} are not known yet.`,
              'Talos probes disks soon after it boots.',
            );
      if (disk.isUnprobed === true) return unprobed([disk]);
      const kindsOn = ({ signatures }: Disk) =>
        signatures.flatMap((one) => multiDiskSignature.exec(one)?.[1]?.toLowerCase() ?? []);
      const own = new Set(kindsOn(disk));
      const choice = resolveDisk(subject.entry.disk, disks);
      const written = writtenDisks(choice.kind === 'one' ? choice.disk : disk).map(({ name }) => name);
      const others = disks.filter(
        (other) => !written.includes(other.name) && kindsOn(other).some((kind) => own.has(kind)),
      );
      if (others.length === 0 && own.size > 0 && unprobedPaths(disks) !== '') return unprobed(disks);
      if (others.length === 0) return pass(`No other disk shares an array or a volume group with ${disk.path}.`);
      return fail(
        `${[disk, ...others].map(({ path }) => path).join(' and ')} contain ${[...own].join(', ')}: they may belong to one array or volume group.`,
        'Move the data off these disks first, or choose another install disk.',
      );
    }),
  },
  {
    id: 'old-install',
    title: 'no disk has an old Talos install that would boot instead',
    isFinal: true,
    evaluate: ({ entry, talos, now }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const metas = (talos.leftovers ?? []).filter(({ label }) => label === 'META').map(({ disk }) => `/dev/${disk}`);
      const found = talos.systemDisk === undefined ? metas : [`/dev/${talos.systemDisk}`];
      if (found.length > 0)
        return fail(
          `An old Talos install is on ${[...new Set(found)].join(', ')}.`,
          `If it is no longer needed, wipe it: rackwright wipe ${entry.name} RACKFILE`,
        );
      if (talos.holdsMeta)
        return pending(`${entry.name}: ${powerCycleRequired(entry.name)}.`, 'Talos will not install until then.');
      const unprobed = unprobedPaths(talos.disks);
      if (unprobed !== '' && isOverdue({ talos, now }))
        return unknown(`Talos has not probed ${unprobed} since it booted.`, 'The disk may be faulty: remove it.');
      if (unprobed !== '')
        return pending(`The contents of ${unprobed} are not known yet.`, 'Talos probes disks soon after it boots.');
      return pass('No disk has an old Talos install.');
    },
  },
  {
    id: 'data-disks',
    title: 'the data disks are present, and other disks are left untouched',
    evaluate: ({ entry, talos }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const { disks } = talos;
      const choice = resolveDisk(entry.disk, disks);
      if (choice.kind !== 'one') return unknown('The install disk is not known.', 'See the install-disk check.');
      const missing = (entry.storage ?? []).find((selector) => storageDisks([selector], disks).length === 0);
      const written = writtenDisks(choice.disk).map(({ name }) => name);
      const others = disks.filter(({ name, transport }) => !written.includes(name) && transport !== undefined);
      const list = others.map(renderDisk).join('; ') || 'no other disk';
      return missing === undefined
        ? pass(`Not written: ${list}.`)
        : fail(
            `The storage selector (${renderDiskSelector(missing)}) matches no disk, so it protects none: ${list}.`,
            explainDiskMismatch(missing, others),
          );
    },
  },
  {
    id: 'disk-latency',
    title: 'the install disk is fast enough for etcd',
    evaluate: ofInstallDisk(({ path, rotational }, { entry }) => {
      if (entry.role === 'worker') return pass('A worker does not run etcd.');
      if (rotational)
        return fail(
          `${path} is a rotational disk: etcd needs an fsync latency below 10 ms.`,
          'Choose an SSD for the control plane.',
        );
      return unknown(
        `${path} is an SSD; its write latency cannot be measured in maintenance mode.`,
        'Measure it from another Linux system (fio --rw=write --ioengine=sync --fdatasync=1 --bs=2300 on a spare partition), or watch etcd_disk_wal_fsync_duration_seconds once etcd runs: the 99th percentile should be below 10 ms.',
      );
    }),
  },
];
