import { defineFault } from '../../core/fault.ts';
import { type Disk, type TalosObservation, writtenDisks } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { arrayOf, type DiskId, resolveDisk, systemIdOf } from '../../rack/machines/matching/resolve-disk.ts';
import { resolveLinks } from '../../rack/machines/matching/resolve-links.ts';
import {
  contractOf,
  renderMachineConfig,
  type TalosClient,
  type TalosSecrets,
  validateConfig,
} from '../../talos/index.ts';
import { diskChanged } from './installer-faults.ts';

const configInvalid = defineFault<{ name: string; where: string; why: string }>('installer/config-invalid', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name, where, why }) =>
    `The machine config of ${name} is invalid or does not match the machine: ${where}: ${why}`,
  state: ({ name }) => `The config was not sent, and nothing was written on ${name}.`,
  remedy: () => 'Correct that value in the rack file. If it does not come from the rack file, please report a bug.',
});

export interface ConfigureMachine {
  readonly spec: RackSpec;
  readonly entry: MachineSpec;
  readonly observation: TalosObservation;
  readonly secrets: TalosSecrets;
  readonly approved: DiskId | undefined;
  /** Records the disk's contents right before it is written. */
  readonly recordDiskLayout: (disk: Disk, id: DiskId) => Promise<void>;
  /** Records the config that is sent. */
  readonly recordConfig: (config: string) => Promise<void>;
}

/**
 * Applies the machine config in maintenance mode, which makes Talos write the disk. This is the last guard: the disk
 * must be the approved one, or the fault is `installer/disk-changed`.
 */
export async function configureMachine(
  { spec, entry, observation, secrets, approved, recordDiskLayout, recordConfig }: ConfigureMachine,
  client: Pick<TalosClient, 'applyConfiguration' | 'wipeDevices'>,
  signal: AbortSignal,
): Promise<void> {
  const choice = resolveDisk(entry.disk, observation.disks);
  const now = choice.kind === 'one' ? choice.id : choice.kind;
  if (choice.kind !== 'one' || now !== approved) {
    throw diskChanged({ name: entry.name, approved: approved ?? 'none', now });
  }
  const links = resolveLinks(entry, observation);
  const config = renderMachineConfig({ spec, machine: entry, secrets, installDisk: choice.disk, ...links });
  const [problem] = validateConfig(config, { minor: contractOf(spec.talos.version), machine: observation });
  if (problem !== undefined) throw configInvalid({ name: entry.name, where: problem.path, why: problem.message });
  for (const disk of writtenDisks(choice.disk))
    await recordDiskLayout(
      disk,
      disk.name === choice.disk.name ? choice.id : (systemIdOf(disk, observation.disks) ?? choice.id),
    );
  await recordConfig(config);
  // Talos takes no partitioned disk into an array. It reuses an array that is already assembled.
  const used = writtenDisks(choice.disk).filter(
    (disk) => disk.signatures.length > 0 && arrayOf(disk, observation.disks) === undefined,
  );
  if (choice.disk.mirror !== undefined && used.length > 0)
    await client.wipeDevices(
      used.map(({ name }) => ({ name })),
      { signal },
    );
  await client.applyConfiguration({ config, mode: 'AUTO' }, { signal });
}
