import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { storageDisks } from '../../rack/machines/matching/resolve-disk.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import { contractOf, isContractAtLeast } from '../../talos/index.ts';
import { fail, pass, type RackCheck, type RackSubject, unknown } from './check.ts';

const push = 'Run rackwright node-agent push, and make sure that the nodes can reach the registry.';

/** Checks that nodes can pull the node agent. A missing image blocks only an install that cannot finish without it. */
export const nodeAgentCheck: RackCheck = {
  id: 'node-agent-image',
  title: 'the registry has the node agent image',
  evaluate(subject) {
    const { spec, probes } = subject;
    const { nodeAgent: image } = spec;
    if (image === undefined) {
      const names = withHeldStorageDisks(subject);
      if (names.length === 0) return pass('The rack does not need the node agent.');
      return unknown(
        `Storage disks of ${names.join(', ')} hold LVM or md RAID, and before Talos 1.14 wiping them needs the node agent.`,
        `Set nodeAgent in the rack file. ${push}`,
      );
    }
    const { nodeAgent: answer = { kind: 'not-probed', why: 'the registry was not queried' } } = probes;
    if (answer.kind === 'present') return pass(`${image} exists.`);
    if (answer.kind === 'not-probed')
      return unknown(`${image} cannot be checked from this computer: ${answer.why}.`, push);
    return (isNeededToInstall(spec) ? fail : unknown)(`The registry does not have ${image}: ${answer.says}.`, push);
  },
};

/** The platform waits for the agent's DaemonSet, and the agent creates local and mirrored thin pools. */
const isNeededToInstall = ({ platform, storage, machines }: RackSpec): boolean =>
  platform?.with.includes('node-agent') === true ||
  storage?.driver === 'local' ||
  machines.some(({ pools = [] }) => pools.some(({ mirror, kind }) => mirror && kind === 'lvm-thin'));

/** Names the machines with a storage disk that Talos will activate once it is installed, and cannot release again. */
const withHeldStorageDisks = ({ spec, rack }: RackSubject): readonly string[] =>
  spec.machines.flatMap((entry) => {
    const resolution = resolveMachine(entry, spec, rack);
    const talos = resolution.kind === 'found' ? resolution.machine.talos : undefined;
    // The disks of an installed machine may already hold its pools.
    const disks = talos?.mode === 'maintenance' ? storageDisks(entry.storage ?? [], talos.disks) : [];
    const isHeld = disks.some(({ contents = [] }) => contents.some(({ kind }) => kind === 'lvm' || kind === 'md'));
    return isHeld && !isContractAtLeast(contractOf(spec.talos.version), 'v1.14') ? [entry.name] : [];
  });
