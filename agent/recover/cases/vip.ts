import { parseMac } from '../../../core/values/mac-address.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { findAddressHolder } from '../../../installer/preflight/probes/find-address-holder.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { memberDeps } from '../../etcd/member/member-deps.ts';
import type { RebootPolicy } from '../../power/reboot/run-reboot.ts';
import { runReboot } from '../../power/reboot/run-reboot.ts';
import { isNoResponse, isTimeout } from '../../status/cluster-facts.ts';
import { inspectVip, type VipFacts } from '../inspect/inspect-vip.ts';
import { vipCandidates } from '../inspect/vip-candidates.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { manualRecovery } from './manual-recovery.ts';

/** The VIP election uses a 60 s etcd lease, so after a crash the VIP has moved by then. */
const failoverTimeout: Millis = seconds(90);

const isDoubled = ({ holders }: VipFacts) => holders.length > 1;
const isLost = ({ servedDirectlyBy }: VipFacts) => servedDirectlyBy.length > 0;
const isVipHealthy = (vip: VipFacts) => !isDoubled(vip) && !isLost(vip);
const evidenceOf = ({ holders, servedDirectlyBy, timedOut = [] }: VipFacts) => [
  `the VIP is assigned to ${holders.join(' and ') || 'no control plane'}`,
  ...servedDirectlyBy.map((name) => `the Kubernetes API responds on ${name}`),
  ...timedOut.map((name) => `${name} timed out`),
];

const caseOf = (kind: string, message: string, isSo: (vip: VipFacts) => boolean): RecoveryCase => ({
  kind,
  find({ vip, kubernetes, machines }) {
    if (vip === undefined || !isSo(vip)) return undefined;
    // A timeout at the VIP shows only that it is slow, unless Kubernetes fails there too and no control plane has it.
    const isUnread = machines.some(({ role, talos }) => role === 'controlplane' && isTimeout(talos));
    const isUnassigned = vip.holders.length === 0 && (vip.timedOut ?? []).length === 0 && !isUnread;
    const isUnproven = !isDoubled(vip) && vip.isVipTimedOut === true && !(isUnassigned && isNoResponse(kubernetes));
    return { says: message, evidence: evidenceOf(vip), isUnproven };
  },
  recover: (rack, _finding, policy) => moveVip(rack, policy),
});

export const vipDoubled = caseOf('vip-doubled', 'The VIP is assigned to more than one control plane', isDoubled);
export const vipLost = caseOf('vip-lost', 'The Kubernetes API is unreachable at the VIP', isLost);

/**
 * Reboots the VIP holders one at a time until the VIP works. Talos has no call to release the VIP, and does not report
 * which node won the election.
 */
async function moveVip(rack: OpenRack, policy: RebootPolicy): Promise<RunOutcome> {
  const { pause, emit } = rack.options;
  emit({ type: 'plan.doubted', reason: 'Waiting up to 90s for the VIP to fail over by itself.' });
  let vip = await settledVip(rack);
  if (!isVipHealthy(vip)) await ensureNoAddressConflict(rack);
  const suspects = vip.holders.length > 0 || isVipHealthy(vip) ? vip.holders : await vipCandidates(rack);
  for (const name of suspects) {
    if (isVipHealthy(vip) || pause.aborted) break;
    const outcome = await runReboot(rack, name, policy);
    if (outcome.kind !== 'done') return outcome;
    vip = await settledVip(rack);
  }
  if (pause.aborted) return { kind: 'interrupted' };
  if (vip.isServed === true && vip.holders.length === 1 && (vip.timedOut ?? []).length === 0)
    return { kind: 'done', what: `${vip.holders.join()} holds the VIP, and the Kubernetes API responds there` };
  throw manualRecovery({
    says: `The VIP is still not working: ${evidenceOf(vip).join('; ')}`,
    remedy:
      'rackwright diff shows whether the machine configs have the VIP, and on which link. Check that the network switch allows an address to move between ports.',
  });
}

async function settledVip(rack: OpenRack): Promise<VipFacts> {
  const { clock } = rack.ports;
  const until = clock.monotonic() + scaleTimeout(failoverTimeout);
  for (;;) {
    const vip = await inspectVip(rack, memberDeps(rack).controlPlanes);
    if (isVipHealthy(vip) || clock.monotonic() >= until || rack.options.pause.aborted) return vip;
    await clock.sleep(seconds(5), rack.options.pause);
  }
}

/** Throws if a host other than a control plane uses the VIP, which no reboot can fix. */
async function ensureNoAddressConflict(rack: OpenRack): Promise<void> {
  const { vip, interface: interfaceName } = rack.options.rackFile.spec.network;
  if (vip === undefined) return;
  const expected = memberDeps(rack).controlPlanes.flatMap(({ name }) =>
    rack.memory.installOf(name).macs.flatMap((mac) => parseMac(mac) ?? []),
  );
  const answer = await findAddressHolder(vip, { ...rack.ports, interfaceName, expected }, rack.options.pause);
  if (answer.kind === 'not-probed')
    rack.options.emit({ type: 'plan.doubted', reason: `Cannot tell whether another host uses ${vip}: ${answer.why}.` });
  if (answer.kind === 'local')
    throw manualRecovery({
      says: `This computer has the VIP ${vip}`,
      remedy: `Assign a different address to ${interfaceName}.`,
    });
  if (answer.kind === 'in-use' && !expected.includes(answer.mac))
    throw manualRecovery({
      says: `${answer.mac} responds at the VIP ${vip}, but is not a control plane`,
      remedy: "Find its port in the switch's MAC address table, and give that host a different address.",
    });
}
