import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parseDocument } from 'yaml';
import { definitions } from '../../../cluster/catalog/cluster-agent/definitions.ts';
import { agentDeployment } from '../../../cluster/catalog/cluster-agent/deployment.ts';
import {
  agentApiVersion,
  agentName,
  operationAnnotations,
  rackwrightNamespace,
} from '../../../cluster/catalog/cluster-agent/names.ts';
import { connectKube, dig } from '../../../cluster/index.ts';
import { minutes } from '../../../core/values/millis.ts';
import { demoMachines } from '../../../simulator/demo-rack.ts';
import { replicaArgs, startReplica, untilPhase } from '../harness/agent-replicas.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { keepOnlyKeys } from '../harness/keep-only-keys.ts';
import type { CommandRun } from '../harness/start-test-rack.ts';
import { etcdMemberNames, withInstalledCluster } from '../harness/with-installed-cluster.ts';

const casesOf = ({ events }: CommandRun) =>
  events.flatMap((event) => (event.type === 'trouble.found' ? [event.kind] : []));
const planOf = ({ events }: CommandRun) => events.find((event) => event.type === 'plan.proposed')?.plan;

it('upgrades and recovers a cluster with only the rack file and the keys, and pauses the cluster agent for the restore', () =>
  withInstalledCluster(254, { controlPlanes: 3, workers: 1, spares: 0 }, async (testRack) => {
    const { text: kubeconfig } = await testRack.file('demo.kubeconfig');
    await keepOnlyKeys(testRack);
    const up = await testRack.run(['up', '--dry-run']);
    expectExit(up, 2);
    expect(planOf(up)?.machines.filter(({ writes }) => writes !== undefined)).toEqual([]);
    // The step only verifies etcd, so its title names no machine to bootstrap.
    expect(planOf(up)?.steps.find(({ id }) => id === 'bootstrap-etcd')?.title).toMatch(/^(?!.*cp-1).*etcd/);

    // This computer has neither the provisioning interface nor the UKI.
    await rm(join(testRack.folder, 'talos.efi'));
    await testRack.changeFile((text) => text.replace('interface: lo', 'interface: absent0'));
    for (const line of ['up', 'reset node-1', 'secrets rotate talos'])
      expectExit(await testRack.run([...line.split(' '), '--dry-run']), 2);
    const reset = ['reset', 'node-1', '--yes', '--confirm', 'node-1'];
    expectExit(await testRack.run(reset), 1, 'installer/interface-missing');
    expectExit(await testRack.run([...reset, '--interface', 'lo']), 4, 'pxe/uki-missing');
    expectExit(await testRack.run(['upgrade', '--dry-run']), 0);
    const departed = () => testRack.rack.statistics().departures.map(({ hostname }) => hostname);
    const before = departed().length;
    for (const name of ['node-1', 'cp-2']) {
      const rebooted = await testRack.run(['reboot', name, '--yes']);
      expectExit(rebooted, 0);
      const started = rebooted.events.flatMap((event) => (event.type === 'step.started' ? [event.step] : []));
      expect(started).toEqual(expect.arrayContaining([`cordon/${name}`, `reboot/${name}`, `rebooted/${name}`]));
      expectExit(await testRack.run(['reboot', name, '--dry-run']), 2);
    }
    expect(departed().slice(before)).toEqual(['cp-2']);

    await testRack.rack.machine('node-1').powerOff();
    await testRack.clock.sleep(minutes(1));
    const shown = await testRack.run(['recover', '--dry-run']);
    expectExit(shown, 2);
    expect(casesOf(shown)).toEqual(['worker-dead']);
    expectExit(await testRack.run(['recover', '--yes', '--confirm', 'node-1']), 0);
    testRack.rack.machine('node-1').powerOn();
    await testRack.clock.sleep(minutes(4));
    const back = await testRack.run(['recover', '--yes']);
    expectExit(back, 0);
    expect(casesOf(back)).toEqual(['machine-back']);

    const kube = connectKube(kubeconfig);
    onTestFinished(() => kube.close());
    const metadata = {
      name: 'demo',
      namespace: rackwrightNamespace,
      annotations: { [operationAnnotations.approve]: 'old' },
    };
    await kube.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: rackwrightNamespace } });
    for (const one of [...definitions, agentDeployment('rackwright', 'demo', 2)]) await kube.apply(one);
    await expect.poll(() => kube.listResource(agentApiVersion, 'operations')).toBeDefined();
    await kube.apply({
      apiVersion: agentApiVersion,
      kind: 'Operation',
      metadata,
      status: { phase: 'Running', isApproved: true },
    });

    await keepOnlyKeys(testRack);
    for (const name of ['cp-2', 'cp-3']) await testRack.rack.machine(name).powerOff();
    await testRack.clock.sleep(minutes(1));
    // The entry of cp-3 has only a UUID, and a removed machine is held by its MAC address.
    await testRack.changeFile((text) => {
      const file = parseDocument(text);
      file.setIn(['machines', 2, 'mac'], demoMachines[2]?.mac);
      return file.toString();
    });
    const restore = ['recover', '--case', 'quorum-lost', '--yes', '--confirm', 'demo'];
    const agentReplicas = async () =>
      dig(await kube.get('apps/v1', 'Deployment', agentName, rackwrightNamespace), 'spec', 'replicas');
    const killed = await testRack.run(restore, {
      onEvent(event, _, kill) {
        if (event.type === 'step.done' && event.step === 'hold-controllers') kill();
      },
    });
    expectExit(killed, 'SIGKILL');
    await expect.poll(agentReplicas).toBe(0);
    expectExit(await testRack.run(restore), 0);
    expect([etcdMemberNames(testRack), await agentReplicas()]).toEqual([['cp-1'], 2]);

    // The agent starts again, and does not continue the run that was approved before the backup.
    await writeFile(join(testRack.folder, 'demo.kubeconfig'), kubeconfig);
    const stop = startReplica(testRack, { args: replicaArgs('cp-1') });
    try {
      expect(await untilPhase(kube, 'Failed')).not.toHaveProperty('isApproved');
    } finally {
      await stop();
    }
  }));

/** Exit codes with all nodes up, with a dead worker, and without quorum as well. Cases that only wait are left out. */
const commands: Readonly<Record<string, readonly number[]>> = {
  status: [0, 2, 2],
  'get machines': [0, 0, 0],
  'describe machine cp-1': [0, 0, 0],
  'logs cp-1': [0, 0, 0],
  diff: [0, 2, 2],
  'check upgrade': [0, 3, 3],
  'backup etcd': [0, 0, 0],
  'lock cp-1 --reason busy': [0, 0, 0],
  'unlock cp-1': [0, 0, 0],
  kubeconfig: [0, 0, 0],
  'upgrade --dry-run --machine cp-1': [0, 0, 0],
  'rollback cp-1 --dry-run': [3, 3, 3],
  'reboot cp-1 --dry-run': [2, 2, 2],
  'node add --dry-run': [2, 2],
  'node remove node-1 --dry-run': [2, 2, 3],
  'secrets rotate kubernetes --dry-run': [2],
  'recover --dry-run': [0, 2, 2],
};

it('runs every day-2 command as the first one on a new computer, also with a dead node and without quorum', () =>
  withInstalledCluster(135, { controlPlanes: 3, workers: 1, spares: 0 }, async (testRack) => {
    await testRack.changeFile((text) => text.replace('interface: lo', 'interface: absent0'));
    for (const [at, dead] of [[], ['node-1'], ['cp-2', 'cp-3']].entries()) {
      for (const name of dead) await testRack.rack.machine(name).powerOff();
      await testRack.clock.sleep(minutes(1));
      for (const [line, expected] of Object.entries(commands).filter(([, codes]) => at < codes.length)) {
        await keepOnlyKeys(testRack);
        const { exitCode, out, err } = await testRack.run(line.split(' '), { isPlain: true });
        expect.soft(exitCode, `${line} without ${dead.join()}: ${(out + err).slice(-700)}`).toBe(expected[at]);
      }
    }
  }));
