import type { Memory } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { contractOf, digestConfig } from '../../talos/index.ts';
import type { RackMemory } from './rack-memory.ts';
import type { ClusterSecrets } from './secrets/cluster-secrets.ts';

interface ConfigToSend {
  readonly config: string;
  /** The machine's running config; empty if it has none. */
  readonly running: string;
  /** A partial update: all other values are copied from the running config, whatever their origin. */
  readonly isPart?: true;
}

/** Records a machine config right before it is sent. */
export type RecordConfig = (machine: string, sending: ConfigToSend) => Promise<void>;

export const configRecorder =
  (
    { talos }: Pick<RackSpec, 'talos'>,
    {
      memory,
      secrets,
    }: {
      readonly memory: Pick<RackMemory, 'recordConfig' | 'sentConfig'>;
      readonly secrets: Pick<ClusterSecrets, 'read'>;
    },
  ): RecordConfig =>
  async (machine, { config, running, isPart }) => {
    const key = (await secrets.read())?.clusterSecret;
    const last = isPart ? memory.sentConfig(machine) : { values: {}, replaced: {} };
    if (key === undefined || last === undefined) return;
    const options = { minor: contractOf(talos.version), key };
    const [values, before] = [digestConfig(config, options), digestConfig(running, options)];
    const changed = [...new Set([...Object.keys(values), ...Object.keys(before)])].filter(
      (place) => running !== '' && values[place] !== before[place],
    );
    const of = (digests: Memory) => Object.fromEntries(changed.map((place) => [place, digests[place] ?? '']));
    await memory.recordConfig(machine, {
      values: isPart ? { ...last.values, ...of(values) } : values,
      replaced: { ...last.replaced, ...of(before) },
    });
  };
