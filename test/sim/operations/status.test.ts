import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { RackSummary } from '../../../bin/actions/inspect/status-of-racks.ts';
import type { StampedEvent } from '../../../core/event.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { startTestRack } from '../harness/start-test-rack.ts';
import { withInstalledCluster } from '../harness/with-installed-cluster.ts';

const size = { controlPlanes: 3, workers: 1 };

it('runs alongside `up`, reports a healthy cluster also when it is slow, and reports lost quorum within 5 s of two control planes losing power, ahead of a healthy rack', async () => {
  const testRack = await startTestRack({
    number: 186,
    speed: 20,
    change: (scenario) => resizeScenario(scenario, size),
    changeFile: (text) => resizeRackFile(text, size),
  });
  const status = async () => {
    const { exitCode, err, out } = await testRack.run(['status', 'rack.yaml', '-o', 'json'], { isPlain: true });
    expect(err).toBe('');
    return { exitCode, lines: (JSON.parse(out) as { items: StatusLine[] }).items };
  };
  try {
    let beside: ReturnType<typeof status> | undefined;
    const onEvent = (event: StampedEvent) => {
      if (event.type === 'step.done' && event.step === 'bootstrap-etcd') beside = status();
    };
    expectExit(await testRack.up(undefined, { onEvent }), 0);
    expect((await beside)?.lines).toContainEqual(expect.objectContaining({ kind: 'work-under-way' }));
    // Flux installs the CNI, and the nodes become Ready shortly after.
    await testRack.clock.sleep(minutes(3));
    const journal = await testRack.journal();
    const healthy = await status();
    expect(healthy.lines.flatMap(({ severity, kind }) => (severity === 'ok' ? [] : [kind]))).toEqual([
      'backup-missing',
    ]);
    expect(healthy.exitCode).toBe(0);

    const log = await testRack.run(['logs', 'cp-1', 'rack.yaml', '--tail', '3'], { isPlain: true });
    expect(log).toMatchObject({ exitCode: 0, err: '' });
    expect(log.out).toMatch(/^(\w+: +\w+: \[.+\n){3}$/);
    const none = await testRack.run(['logs', 'cp-1', 'rack.yaml', '--service', 'etcs'], { isPlain: true });
    expect(none).toMatchObject({ exitCode: 1, out: '' });
    expect(none.err).toContain('log "etcs" was not registered');

    const machines = ['cp-1', 'cp-2', 'cp-3', 'node-1'].map((name) => testRack.rack.machine(name));
    for (const machine of machines) machine.delayResponses(() => seconds(4));
    expect((await status()).exitCode).toBe(0);
    for (const machine of machines) machine.delayResponses((method) => seconds(method === 'EtcdStatus' ? 30 : 0));
    const slow = await status();
    expect(slow.exitCode).toBe(2);
    expect(slow.lines[0]).toMatchObject({ severity: 'warning', kind: 'etcd-silent', isUnknown: true });
    expect((await testRack.run(['status', '--timeout', '1m'], { isPlain: true })).exitCode).toBe(0);
    for (const machine of machines) machine.delayResponses(undefined);
    expect(await testRack.journal()).toEqual(journal);

    for (const name of ['cp-2', 'cp-3']) await testRack.rack.machine(name).powerOff();
    const before = testRack.clock.monotonic();
    const { exitCode, lines } = await status();
    expect(testRack.clock.monotonic() - before).toBeLessThan(5000);
    expect(exitCode).toBe(2);
    expect(lines[0]).toMatchObject({ severity: 'critical', kind: 'etcd-majority-lost' });
    expect(lines.filter(({ kind }) => kind === 'machine-silent')).toHaveLength(2);
    expect(await testRack.journal()).toEqual(journal);

    await withInstalledCluster(174, { ...size, spares: 0 }, async (other) => {
      // This computer has only the rack file and the talosconfig of the second rack.
      await other.changeFile((text) => text.replace('name: demo', 'name: other'));
      await rename(join(other.folder, 'demo.talosconfig'), join(other.folder, 'other.talosconfig'));
      const files = [join(other.folder, 'rack.yaml'), 'rack.yaml'];
      const both = await testRack.run(['status', ...files, '-o', 'json'], { isPlain: true });
      expect([both.exitCode, (JSON.parse(both.out) as { items: RackSummary[] }).items]).toMatchObject([
        2,
        [
          { rack: 'demo', severity: 'critical' },
          { rack: 'other', problems: 0 },
        ],
      ]);
    });
  } finally {
    await testRack.close();
  }
});
