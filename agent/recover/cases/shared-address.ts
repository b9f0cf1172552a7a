import { parseMac } from '../../../core/values/mac-address.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { findAddressHolder } from '../../../installer/checks/probes/find-address-holder.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { isKubernetesThere } from '../../disruption/without-kubernetes.ts';
import { memberSite } from '../../etcd/member/member-site.ts';
import type { RebootWish } from '../../power/reboot/run-reboot.ts';
import { runReboot } from '../../power/reboot/run-reboot.ts';
import { lookAtVip, type VipFacts } from '../looking/look-at-vip.ts';
import { vipCandidates } from '../looking/vip-candidates.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { byHand } from './by-hand.ts';

/** The election is a lease of 60 s in etcd: after a crash the address has moved by then. */
const patience: Millis = seconds(90);

const isDoubled = ({ holders }: VipFacts) => holders.length > 1;
const isLost = ({ servedOnlyBy }: VipFacts) => servedOnlyBy.length > 0;
const isWell = (vip: VipFacts) => !isDoubled(vip) && !isLost(vip);
const evidenceOf = ({ holders, servedOnlyBy }: VipFacts) => [
  `it is on the link of ${holders.join(' and ') || 'no control plane'}`,
  ...servedOnlyBy.map((name) => `Kubernetes answers on ${name}`),
];

const caseOf = (kind: string, says: string, isSo: (vip: VipFacts) => boolean): RecoveryCase => ({
  kind,
  find: ({ vip }) => (vip !== undefined && isSo(vip) ? { says, evidence: evidenceOf(vip) } : undefined),
  recover: (rack, _finding, wish) => moveVip(rack, wish),
});

export const vipDoubled = caseOf('vip-doubled', 'Several control planes have the shared address', isDoubled);
export const vipLost = caseOf('vip-lost', 'Kubernetes does not answer at its shared address', isLost);

/** Talos has no call that gives the address up, and does not say who has it by right: its holders boot, one after another, until all is well. */
async function moveVip(rack: OpenRack, wish: RebootWish): Promise<RunOutcome> {
  const { pause, emit } = rack.options;
  emit({ type: 'plan.doubted', reason: 'The shared address is given 90 s to move by itself.' });
  let vip = await settledVip(rack);
  if (!isWell(vip)) await ensureNoStranger(rack);
  const suspects = vip.holders.length > 0 || isWell(vip) ? vip.holders : await vipCandidates(rack);
  for (const name of suspects) {
    if (isWell(vip) || pause.aborted) break;
    const outcome = await runReboot(rack, name, wish);
    if (outcome.kind !== 'done') return outcome;
    vip = await settledVip(rack);
  }
  if (pause.aborted) return { kind: 'interrupted' };
  if (isWell(vip) && vip.holders.length === 1 && (await isKubernetesThere(rack)))
    return { kind: 'done', what: `${vip.holders.join()} has the shared address, and Kubernetes answers there` };
  throw byHand({
    says: `The shared address is not well: ${evidenceOf(vip).join('; ')}`,
    remedy:
      'rackwright diff tells whether the configs have it, and on which link. See that the switch lets an address move between ports.',
  });
}

async function settledVip(rack: OpenRack): Promise<VipFacts> {
  const { clock } = rack.ports;
  const until = clock.monotonic() + patience;
  for (;;) {
    const vip = await lookAtVip(rack, memberSite(rack).controlPlanes);
    if (isWell(vip) || clock.monotonic() >= until || rack.options.pause.aborted) return vip;
    await clock.sleep(seconds(5), rack.options.pause);
  }
}

/** No boot of ours helps against somebody else who answers for the address. */
async function ensureNoStranger(rack: OpenRack): Promise<void> {
  const { vip, interface: interfaceName } = rack.options.rackFile.spec.network;
  const expected = memberSite(rack).controlPlanes.flatMap(({ name }) =>
    rack.memory.installOf(name).macs.flatMap((mac) => parseMac(mac) ?? []),
  );
  const answer = await findAddressHolder(vip, { ...rack.ports, interfaceName, expected }, rack.options.pause);
  if (answer.kind === 'unasked')
    rack.options.emit({ type: 'plan.doubted', reason: `Whether a stranger has ${vip} is not known: ${answer.why}.` });
  if (answer.kind === 'ourselves')
    throw byHand({ says: `This computer has the shared address ${vip}`, remedy: `Give ${interfaceName} another one.` });
  if (answer.kind === 'somebody' && !expected.includes(answer.mac))
    throw byHand({
      says: `${answer.mac} answers for the shared address ${vip}, and is no control plane`,
      remedy: 'Find its port in the table of the switch, and give it another address.',
    });
}
