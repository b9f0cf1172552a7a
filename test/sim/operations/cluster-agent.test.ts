import { expect, it, vi } from 'vitest';
import { connectKube, isCordoned } from '../../../cluster/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import {
  annotate,
  applyManifests,
  enableAgent,
  replicaArgs,
  startReplica,
  untilPhase,
} from '../harness/agent-replicas.ts';
import { withFault, withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 0 };

it('the cluster agent upgrades the only node, dies with it, and writes again after a fallback only on a retry', () =>
  withTestRack(
    143,
    {
      isInstalled: true,
      speed: 60,
      change: (scenario) => withFault('cp-1', { kind: 'upgrade-panics', times: 1 })(resizeScenario(scenario, size)),
      changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
    },
    async (testRack) => {
      await enableAgent(testRack, { approval: 'automatic', outage: 'a lab' });
      const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
      await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9').replace('v1.34.1', 'v1.35.0'));
      await applyManifests(testRack, kube);
      const written = () => testRack.rack.statistics().machines.get('cp-1')?.upgrades.length ?? 0;
      let reboots = 0;
      const start = () =>
        startReplica(testRack, {
          args: [...replicaArgs('cp-1'), '--metrics', '127.0.0.1:25143'],
          onEvent(event, send) {
            if (event.type !== 'step.waiting' || event.step !== 'upgrade/cp-1' || written() === reboots) return;
            reboots = written();
            // The kubelet terminates its pods before a reboot, and kills those that take too long.
            send(reboots === 1 ? 'SIGKILL' : 'SIGTERM');
          },
        });
      let stop = start();
      try {
        expect(await untilPhase(kube, 'Failed')).toMatchObject({ retrySteps: ['upgrade/cp-1'] });
        // The metrics that alerts depend on survive a restart.
        await stop();
        stop = start();
        const alerting = [
          'rackwright_operation_phase{phase="Failed"} 1',
          'rackwright_node_upgrade_failed{node="cp-1"} 1',
        ];
        await vi.waitFor(
          async () => {
            const metrics = await (await fetch('http://127.0.0.1:25143/metrics')).text();
            expect(metrics.split('\n')).toEqual(expect.arrayContaining(alerting));
          },
          { timeout: hangLimit, interval: 200 },
        );
        expect(written()).toBe(1);
        await annotate(kube, 'retry', 'fixed');
        await untilPhase(kube, 'UpToDate', 'Failed');
        const cordoned = (await kube.list('v1', 'Node')).filter(isCordoned);
        expect([written(), reboots, cordoned, await kube.version()]).toEqual([2, 2, [], 'v1.35.0']);
      } finally {
        await stop();
        await kube.close();
      }
    },
  ));
