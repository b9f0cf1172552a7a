import { faultFrom } from '../../../core/fault.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { queryAny } from '../../../rack/access/query-any.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { configRecorder } from '../../../rack/memory/config-recorder.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { type MachineStage, readStage, withTimeServers } from '../../../talos/index.ts';
import { type MachineFacts, responseOf } from '../../status/cluster-facts.ts';
import { readConfig } from '../../status/drift/read-config.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { manualRecovery } from './manual-recovery.ts';
import { perMachineCase } from './per-machine-case.ts';

const unmetTimeCondition = (stage: MachineStage | undefined) =>
  stage?.unmetConditions.find((condition) => /^time\b/.test(condition));

/**
 * A machine is waiting for time sync. Only the rack file's NTP servers are applied to it, which needs neither etcd nor
 * Kubernetes.
 */
export const clockWrong = (role: MachineFacts['role']): RecoveryCase =>
  perMachineCase({
    kind: 'clock-wrong',
    isMisleading: role === 'controlplane',
    seenBy: ({ role: own, talos, etcd }) =>
      own === role && responseOf(etcd) === undefined && responseOf(talos)?.stage !== 'maintenance'
        ? unmetTimeCondition(responseOf(talos))
        : undefined,
    says: 'has not synchronized its clock, and will not start etcd or the kubelet until it has',
    async recover(rack, { machine = '' }, { approval }) {
      const entry = ensureMachine(rack.options.rackFile.spec, machine);
      const options = { machines: [entry], approval, done: `${machine} has synchronized its clock` };
      return runProposal(rack, await proposeSteps(rack, [setClock(rack, entry)], options));
    },
  });

function setClock(rack: OpenRack, entry: MachineSpec): Step {
  const { spec } = rack.options.rackFile;
  const { timeServers } = spec.network;
  const { name } = entry;
  return defineStep<{ readonly running: string; readonly config: string }>({
    id: `set-clock/${name}`,
    title: `Synchronize the clock of ${name} with the rack file's NTP servers`,
    machine: name,
    after: [],
    timeout: minutes(10),
    check: (_past, signal) =>
      rack.cluster.talos(entry, async (client) => {
        if (unmetTimeCondition(await readStage(client, { signal })) === undefined) return done;
        const running = await readConfig(client, { signal });
        if (running === undefined) return blocked('machine config is not available yet');
        const servers = timeServers.length === 0 ? [undefined] : timeServers;
        await queryAny<string | undefined, unknown>(servers, (server) => client.time(server, { signal })).catch(
          (thrown: unknown) => {
            throw manualRecovery({
              says: `${name} cannot reach any NTP server: ${faultFrom(thrown).message}`,
              remedy:
                'Allow it to reach them on UDP port 123, or add a reachable server to network.timeServers in the rack file. Then run the same command again.',
            });
          },
        );
        const config = timeServers.length === 0 ? undefined : withTimeServers(running, timeServers);
        return config === undefined
          ? blocked('reaches its NTP server, but has not synchronized yet')
          : todo('uses different NTP servers', { found: { running, config } });
      }),
    async apply({ running, config }, signal) {
      await configRecorder(spec, rack)(name, { config, running, isPart: true });
      await rack.cluster.talos(entry, (client) => client.applyConfiguration({ config, mode: 'NO_REBOOT' }, { signal }));
    },
  });
}
