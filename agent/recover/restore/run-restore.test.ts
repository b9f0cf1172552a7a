import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import type { KubeClient } from '../../../cluster/index.ts';
import type { MachinePower } from '../../../pxe/index.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { queryEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { releaseStepId } from '../../../rack/memory/etcd-restore.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { createAgeIdentity } from '../../../talos/index.ts';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { RestorableEtcd } from '../../../test/fakes/cluster/restorable-etcd.ts';
import { backupDirectoryIn } from '../../etcd/backup/backup-deps.ts';
import { findBackups } from '../../etcd/backup/list-backups.ts';
import { runRestore } from './run-restore.ts';

const identity = await createAgeIdentity();
const ports = { files: nodeFiles, largeFiles: nodeLargeFiles };
const gateOverrides = new Map(['volumes-compared', 'flux-compared'].map((id) => [id, 'not installed']));

/** Five control planes, of which cp-1 and cp-2 survive, and one worker. */
async function withLostQuorum() {
  const rack = await InMemoryRack.start({ controlPlanes: 5 });
  for (const name of ['cp-3', 'cp-4', 'cp-5']) rack.machines.off(rack.machine(name));
  const etcd = new RestorableEtcd(rack);
  const stateDirectory = await mkdtemp(`${tmpdir()}/rackwright-restore-`);
  onTestFinished(() => rm(stateDirectory, { recursive: true }));
  const identityPath = `${stateDirectory}/identity`;
  await writeFile(identityPath, `${identity}\n`, { mode: 0o600 });
  const client: KubeClient = { ...rack.kubernetes.client, readyz: async () => true, listResource: async () => [] };
  let recordsLeft = Infinity;
  const ensureAlive = () => {
    if (recordsLeft <= 0) throw new Error('crashed');
  };
  const append = rack.journal.append.bind(rack.journal);
  vi.spyOn(rack.journal, 'append').mockImplementation(async (record) => {
    ensureAlive();
    recordsLeft -= 1;
    await append(record);
    ensureAlive();
  });
  const talos: ClusterAccess['talos'] = async ({ name, address }, use) => {
    ensureAlive();
    return use(etcd.client(name, address));
  };
  const cluster: Omit<ClusterAccess, 'kubeAt'> = {
    talos,
    kube: (use) => use(client),
    etcdCluster: (entries, signal) => queryEtcdCluster(entries, talos, signal),
  };
  /** Runs or resumes the restore as `recover` does. Nothing is journalled or sent after `crashAfter` records. */
  const restore = ({
    crashAfter = Infinity,
    readOnly = false,
    afterStep = (_step: string): void => undefined,
  } = {}) => {
    recordsLeft = crashAfter;
    const command: Parameters<InMemoryRack['run']>[0] = (open, _entry, { approval, discoveryTimeout }) =>
      runRestore(
        {
          ...open,
          cluster,
          readCache: { during: (read: () => unknown) => read() },
          ports: { ...open.ports, ...ports },
          options: { ...open.options, stateDirectory, identityPath, gateOverrides, readOnly },
        } as unknown as OpenRack,
        { approval: { ...approval, confirm: [rack.spec.name] }, discoveryTimeout, overrides: [] },
        open.memory.restore.stage() === undefined ? 'start' : 'resume',
      );
    return rack.run(command, 'cp-1', afterStep).catch((thrown: unknown) => {
      if (recordsLeft > 0) throw thrown;
      return 'crashed';
    });
  };
  return { rack, etcd, restore, stateDirectory };
}

const allEffects = ['wipe cp-2', 'wipe cp-1', 'bootstrap cp-1', 'restart-kubelet node-1'];

describe('runRestore', () => {
  it('shows the partition that it wipes on each survivor', async () => {
    const { rack, restore } = await withLostQuorum();
    await restore({ readOnly: true });
    const machines = rack.events.flatMap((event) => (event.type === 'plan.proposed' ? event.plan.machines : []));
    expect(
      machines.flatMap(({ name, wipesPartition }) => (wipesPartition ? [[name, wipesPartition.label]] : [])),
    ).toEqual([
      ['cp-1', 'EPHEMERAL'],
      ['cp-2', 'EPHEMERAL'],
    ]);
  });

  it('neither waits nor changes anything in a dry run', async () => {
    const { rack, etcd, restore } = await withLostQuorum();
    expect([await restore({ readOnly: true }), etcd.effects]).toEqual(['shown', []]);
    expect(rack.events.map(({ type }) => type)).not.toContain('step.waiting');
  });

  it("restores from the survivors' data without listing it as a backup", async () => {
    const { rack, etcd, restore, stateDirectory } = await withLostQuorum();
    expect([await restore(), etcd.effects]).toEqual(['done', allEffects]);
    expect(await findBackups({ rack: rack.spec.name, folder: backupDirectoryIn(stateDirectory) }, ports)).toEqual([]);
  });

  it('is not held up by an unreachable worker', async () => {
    const { rack, etcd, restore } = await withLostQuorum();
    rack.machines.off(rack.machine('node-1'));
    expect([await restore(), etcd.effects]).toEqual(['done', allEffects.slice(0, -1)]);
  });

  it.each([
    ['the first wipe', 'quarantine/cp-5', 0],
    ['the last wipe', 'empty-etcd/cp-2', 1],
    ['the bootstrap', 'empty-etcd/cp-1', 2],
  ])('stops before %s if a fenced control plane is powered on again', async (_what, last, effects) => {
    const { rack, etcd, restore } = await withLostQuorum();
    let state = 'off';
    rack.power = { by: 'its switch', status: async () => state } as unknown as MachinePower;
    const afterStep = (step: string) => {
      if (step === last) state = 'on';
    };
    expect([await restore({ afterStep }), etcd.effects]).toEqual(['agent/on-again', allEffects.slice(0, effects)]);
  });

  it('resumes after a crash at any journal record, and wipes and bootstraps only once', async () => {
    let crashAfter = 1;
    for (; ; crashAfter++) {
      const { rack, etcd, restore } = await withLostQuorum();
      const first = await restore({ crashAfter });
      if (first === 'done') break;
      const outcome = rack.journal.pastOf(releaseStepId).confirmed ? 'done' : await restore();
      expect([crashAfter, first, outcome, etcd.effects]).toEqual([crashAfter, 'crashed', 'done', allEffects]);
    }
    expect(crashAfter).toBeGreaterThan(20);
  });
});
