import { defineFault } from '../../core/fault.ts';
import { defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import { queryEach } from '../../rack/machines/query-each.ts';
import type { RecordConfig } from '../../rack/memory/config-recorder.ts';
import { fixKnownConfigIssues, resourceKinds, type TalosClient } from '../../talos/index.ts';

export const configUnavailable = defineFault<{ name: string }>('installer/config-not-shown', {
  kind: 'environment',
  title: ({ name }) => `The machine config of ${name} is not available yet`,
  state: () => 'Nothing was changed.',
  remedy: ({ name }) => `Wait until ${name} has read its config from disk.`,
});

export interface FixKnownIssuesOptions {
  readonly spec: RackSpec;
  readonly after: readonly string[];
  readonly recordConfig: RecordConfig;
  readonly talos: <T>(entry: MachineSpec, use: (client: ConfigClient) => Promise<T>) => Promise<T>;
  /** Shows the operator a warning. */
  readonly warn: (remark: string) => void;
}
type ConfigClient = Pick<TalosClient, 'cosiGet' | 'applyConfiguration'>;

/**
 * Fixes known issues that earlier Rackwright versions left in machine configs. It patches the running config of one
 * machine at a time, without a reboot. A change of etcd's listen addresses takes effect at the next boot.
 */
export function fixKnownIssues({ spec, after, talos, recordConfig, warn }: FixKnownIssuesOptions): Step {
  const inspect = async (client: ConfigClient, machine: MachineSpec, signal: AbortSignal) => {
    const { machineConfigs } = resourceKinds;
    const found = await client.cosiGet({ ...machineConfigs, id: 'v1alpha1' }, { signal });
    if (found === undefined) throw configUnavailable({ name: machine.name });
    const running = machineConfigs.spec.parse(found.spec);
    return { running, ...fixKnownConfigIssues(running, { spec, machine }) };
  };
  return defineStep<readonly MachineSpec[]>({
    id: 'settings',
    title: 'Check machine configs for known issues',
    after,
    timeout: minutes(10),
    async check(_past, signal) {
      const inspected = await queryEach(spec.machines, async (entry) => ({
        entry,
        mended: (await talos(entry, (client) => inspect(client, entry, signal))).mended,
      }));
      const wrong = inspected.filter(({ mended }) => mended.length > 0);
      if (wrong.length === 0) return done;
      const reason = wrong.map(({ entry, mended }) => `${entry.name}: ${mended.join(', ')}`).join('; ');
      return todo(reason, { found: wrong.map(({ entry }) => entry) });
    },
    async apply(machines, signal) {
      for (const entry of machines) {
        await talos(entry, async (client) => {
          const { running, config, mended, untilReboot } = await inspect(client, entry, signal);
          if (mended.length === 0) return;
          await recordConfig(entry.name, { config, running, isPart: true });
          await client.applyConfiguration({ config, mode: 'NO_REBOOT' }, { signal });
          for (const remark of untilReboot) warn(`${entry.name}: ${remark}; reboot it when convenient.`);
        });
      }
    },
  });
}
