import { type Step } from '../../../core/plan/step.ts';
import { plural } from '../../../core/values/plural.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RackJob } from '../../../rack/run/run-on-rack.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { registryUnreachable } from '../bundle-faults.ts';
import { blobsOf, sizeOf } from '../content.ts';
import { registryAccessOf } from './ensure-content.ts';
import { loadBundle } from './load-bundle.ts';
import { readUsedEntries } from './prune-registries.ts';
import { readRegistries } from './read-registries.ts';
import { updateRegistries } from './update-registries.ts';

/** Shows one step on the registries, unless it is done already, and runs it once it is approved. */
async function runStep(rack: OpenRack, step: Step, approval: Approval, done: string): Promise<RunOutcome> {
  const { kind } = await step.check({ uncertain: false, confirmed: false }, rack.options.stop);
  if (kind === 'done') return { kind: 'shown', steps: 0 };
  const machines = rack.options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  return runProposal(rack, await proposeSteps(rack, [step], { machines, approval, done }));
}

/** Reads the catalog of the rack. Fault `installer/rack-registry-unreachable` unless every control plane responds. */
async function readCatalog(rack: Pick<OpenRack, 'options' | 'ports' | 'secrets'>) {
  const { replicas, catalog } = await readRegistries(registryAccessOf(rack), rack.options.stop);
  const unread = replicas.flatMap(({ machine, status }) => ('why' in status ? `${machine}: ${status.why}` : []));
  if (unread.length > 0) throw registryUnreachable({ unread });
  return catalog;
}

const registryJob = (work: RackJob['work']): RackJob => ({
  async steps({ memory, options }) {
    if (!memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
    return [];
  },
  work,
});

/** Copies the served content to the control planes. With `waits`, their registries may still be starting. */
export const loadJob = (approval: Approval, { waits = false } = {}): RackJob =>
  registryJob(async (rack) => {
    if (!waits) await readCatalog(rack);
    return runStep(
      rack,
      loadBundle(rack, { after: [], use: 'update' }),
      approval,
      'the control planes have the new content',
    );
  });

/** Deletes what the rack no longer uses from the control planes. `releases` are Talos releases to keep. */
export const pruneJob = (approval: Approval, releases: readonly string[]): RackJob =>
  registryJob(async (rack) => {
    const held = (await readCatalog(rack))?.entries ?? [];
    const kept = (await readUsedEntries(rack, releases))(held);
    const dropped = held.filter((entry) => !kept.includes(entry)).map(({ name }) => name);
    if (dropped.length === 0) return { kind: 'shown', steps: 0 };
    const megabytes = Math.round((sizeOf(blobsOf(held)) - sizeOf(blobsOf(kept))) / 1e6);
    rack.options.emit({ type: 'plan.doubted', reason: `Only a bundle can bring these back: ${dropped.join(', ')}` });
    const step = updateRegistries(
      {
        id: 'registry/prune',
        title: `Delete ${plural(dropped.length, 'unused artifact')} (${megabytes} MB) from each control plane`,
        after: [],
        server: rack.options.bundle,
        change: (entries) => entries.filter(({ name }) => !dropped.includes(name)),
      },
      registryAccessOf(rack),
    );
    return runStep(rack, step, approval, `deleted ${plural(dropped.length, 'artifact')}`);
  });
