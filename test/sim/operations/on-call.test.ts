import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { connectKube, isCordoned } from '../../../cluster/index.ts';
import { minutes } from '../../../core/values/millis.ts';
import { parseSecretsFile, parseTalosconfig } from '../../../talos/index.ts';
import { leakFinder } from '../../../talos/testing/find-leaks.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { withInstalledCluster } from '../harness/with-installed-cluster.ts';

const size = { controlPlanes: 3, workers: 1, spares: 0 };

/** Runs a reboot until its cordon waits, interrupts it, and returns the reason. */
async function reasonToWait(testRack: TestRack, name: string): Promise<string | undefined> {
  let reason: string | undefined;
  const run = await testRack.run(['reboot', name, '--yes'], {
    onEvent(event, interrupt) {
      if (event.type !== 'step.waiting' || event.step !== `cordon/${name}` || reason !== undefined) return;
      ({ reason } = event);
      interrupt();
    },
  });
  expectExit(run, 130);
  return reason;
}

const cordoned = async (testRack: TestRack) =>
  (await connectKube((await testRack.file('demo.kubeconfig')).text).list('v1', 'Node')).filter(isCordoned);

it('reboots no machine that is locked or unreachable, or while another node or etcd member is down', () =>
  withInstalledCluster(132, size, async (testRack) => {
    const before = testRack.rack.statistics().departures.length;
    expect(await testRack.run(['lock', 'node-1', '--reason', 'in use'], { isPlain: true })).toMatchObject({
      exitCode: 0,
    });
    expectExit(await testRack.run(['reboot', 'node-1', '--yes']), 3, 'rack/machine-locked');
    expect(await testRack.run(['unlock', 'node-1'], { isPlain: true })).toMatchObject({ exitCode: 0 });

    await testRack.rack.machine('cp-3').powerOff();
    await testRack.clock.sleep(minutes(1));
    expectExit(await testRack.run(['reboot', 'cp-3', '--yes']), 1, 'installer/no-answer');
    expect(await reasonToWait(testRack, 'node-1')).toContain('cp-3');
    expect(await reasonToWait(testRack, 'cp-2')).toContain('cp-3');
    const overridden = await testRack.run(['reboot', 'cp-2', '--yes', '--override', 'etcd-majority=in a hurry']);
    expectExit(overridden, 4, 'core/gate-not-overridden');

    expect(await cordoned(testRack)).toEqual([]);
    expect(testRack.rack.statistics().departures).toHaveLength(before);
    expect((await testRack.journal()).filter(({ record }) => record.step?.startsWith('reboot/'))).toEqual([]);
  }));

it('reboots the only control plane only with --outage', () =>
  withInstalledCluster(133, { ...size, controlPlanes: 1 }, async (testRack) => {
    expectExit(await testRack.run(['reboot', 'cp-1', '--yes']), 3, 'agent/only-control-plane');
    expect(await cordoned(testRack)).toEqual([]);
    expectExit(await testRack.run(['reboot', 'cp-1', '--yes', '--outage', 'announced']), 0);
  }));

it('writes a support archive without secrets, also when nodes are down', () =>
  withInstalledCluster(134, size, async (testRack) => {
    const plain = (line: string) => testRack.run(line.split(' '), { isPlain: true });
    const tar = (option: string, name: string) =>
      execFileSync('tar', [option, join(testRack.folder, name)], { encoding: 'utf8', maxBuffer: 2 ** 28 });
    const namesIn = (name: string) =>
      tar('-tzf', name)
        .replaceAll(/^[^/]+\//gm, '')
        .split('\n');

    await plain('secrets export secrets.yaml');
    const [bundle, identity, talosconfig, kubeconfig] = await Promise.all(
      ['secrets.yaml', '.config/rackwright/age.key', 'demo.talosconfig', 'demo.kubeconfig'].map(
        async (name) => (await testRack.file(name)).text,
      ),
    );
    const secrets = parseSecretsFile(bundle ?? '');
    const others = {
      identity: identity ?? '',
      clientKey: parseTalosconfig(talosconfig ?? '').contexts[0]?.keys?.key ?? '',
      registryPassword: 'correct horse battery',
    };
    const leaksIn = leakFinder(secrets, others);
    const patch = `{ machine: { registries: { config: { r.example: { auth: { username: u, password: ${others.registryPassword} } } } } } }`;
    await testRack.changeFile((text) => `${text}patches: { all: [{ inline: '${patch}' }] }\n`);
    // Talos quotes config lines in its errors, so a log can contain any secret.
    const quoted = [bundle, talosconfig, kubeconfig, secrets.osCa.key, ...Object.values(others)].join('\n');
    for (const line of quoted.split('\n')) testRack.rack.machine('node-1').log(line);
    const logged = await plain('logs node-1');
    expect(leaksIn(logged.out)).toEqual(expect.arrayContaining(['osCa', 'trustdToken', ...Object.keys(others)]));

    expect(await plain('support --out all.tgz')).toMatchObject({ exitCode: 0, err: '' });
    expect(namesIn('all.tgz')).toEqual(
      expect.arrayContaining([
        'versions.json',
        'journal.jsonl',
        'status.json',
        'nodes/cp-1/version.json',
        'nodes/cp-1/etcd.log',
        'nodes/node-1/dmesg.log',
        'nodes/node-1/kubelet.log',
      ]),
    );
    expect(leaksIn(tar('-xzOf', 'all.tgz'))).toEqual([]);
    expect(tar('-xzOf', 'all.tgz')).toContain(logged.out.split('\n')[0]);
    expect((await testRack.file('all.tgz')).mode).toBe(0o600);
    expect(await plain('support --out all.tgz')).toMatchObject({ exitCode: 4 });

    for (const name of ['cp-2', 'cp-3']) await testRack.rack.machine(name).powerOff();
    expect(await plain('support --out some.tgz')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('cp-2') as string,
    });
    expect(namesIn('some.tgz')).toEqual(expect.arrayContaining(['errors.txt', 'status.json', 'nodes/cp-1/dmesg.log']));
    expect(leaksIn(tar('-xzOf', 'some.tgz'))).toEqual([]);
  }));
