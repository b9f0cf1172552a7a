import { digText } from '../../cluster/index.ts';
import type { Gate } from '../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import { configRecorder } from '../../rack/memory/config-recorder.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { readCaTrust, withCaTrust } from '../../talos/index.ts';
import { readConfig } from '../status/drift/read-config.ts';
import type { RotationPhase } from './rotation-phases.ts';
import { verifyPhase } from './verify-phase.ts';

/**
 * How many distinct Lease renewals prove that the new kubelet works: the existing one, one that the old kubelet may
 * still send, and one from the new kubelet.
 */
const requiredRenewals = 3;

/** Applies one phase of the current CA rotation to one machine, without a reboot. Idempotent. */
export function changeTrust(rack: OpenRack, entry: MachineSpec, phase: RotationPhase, gates: readonly Gate[]): Step {
  const { cluster, secrets, ports, options } = rack;
  const { name } = entry;
  const renewals = new Set<string | undefined>();
  return defineStep<{ readonly running: string; readonly config: string }>({
    id: `${phase.id}/${name}`,
    title: `${phase.title} on ${name}`,
    machine: name,
    after: [],
    timeout: minutes(15),
    gates,
    async check(past, signal) {
      const rotation = await secrets.rotation();
      if (rotation === undefined) return blocked('the new CA has not been generated yet');
      const running = await cluster.talos(entry, (client) => readConfig(client, { signal }));
      if (running === undefined) return blocked('machine config not available yet');
      const { authority } = rotation;
      const trust = phase.change(readCaTrust(running, authority), rotation);
      if (trust !== undefined)
        return todo('machine config not updated yet', {
          found: { running, config: withCaTrust(running, authority, trust) },
        });
      const missing = await verifyPhase(entry, { rotation, phase }, ports, signal);
      if (missing !== undefined) return blocked(missing);
      if (authority === 'osCa' || !past.uncertain) return done;
      // A node stays Ready for most of a minute after its kubelet is locked out, so watch its Lease instead.
      const lease = await cluster.kube((client) =>
        client.get('coordination.k8s.io/v1', 'Lease', name, 'kube-node-lease', signal),
      );
      renewals.add(digText(lease, 'spec', 'renewTime'));
      return renewals.size >= requiredRenewals ? done : blocked('waiting for the kubelet to renew its Lease');
    },
    async apply({ running, config }, signal) {
      await configRecorder(options.rackFile.spec, rack)(name, { config, running, isPart: true });
      await cluster.talos(entry, (client) => client.applyConfiguration({ config, mode: 'NO_REBOOT' }, { signal }));
    },
  });
}
