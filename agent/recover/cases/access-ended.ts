import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { AccessFiles } from '../../../rack/access/access-files.ts';
import { writeKubeconfig, writeTalosconfig } from '../../../rack/access/write-access.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { lookAtAccess } from '../looking/look-at-access.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { byHand } from './by-hand.ts';

/** The files that open the cluster are lost or have ended: they are made anew of the sealed keys, without asking a machine. */
export const accessEnded: RecoveryCase = {
  kind: 'access-ended',
  find: ({ badAccess = [] }) =>
    badAccess.length === 0
      ? undefined
      : { says: 'A file beside the rack file opens the cluster no more', evidence: badAccess.map(({ why }) => why) },
  async recover(rack, { says }, { approval }, { badAccess = [] }) {
    if ((await rack.ports.host.isClockSynchronized()) === false)
      throw byHand({
        says: `${says}, and the clock of this computer is not synchronised`,
        remedy: `Compare it with another one, then: ${badAccess.map(({ file }) => `rackwright ${file} --despite-clock`).join('; ')}`,
      });
    const plan = badAccess.map(({ file }) => renewAccess(rack, file));
    const proposal = await proposeSteps(rack, plan, {
      machines: [],
      approval,
      done: 'the keys beside the rack file are good for a year',
    });
    return runProposal(rack, { ...proposal, next: 'rackwright recover' });
  },
};

function renewAccess(rack: OpenRack, file: keyof AccessFiles): Step {
  const { options, secrets, accessFiles, ports } = rack;
  const request = { spec: options.rackFile.spec, secrets, path: accessFiles[file], hours: 365 * 24 };
  return {
    id: `renew-${file}`,
    title: `The ${file} has new keys`,
    after: [],
    timeout: minutes(1),
    async check() {
      const bad = (await lookAtAccess(rack)).find((one) => one.file === file);
      return bad === undefined ? done : todo(bad.why);
    },
    async apply() {
      if (file === 'kubeconfig') await writeKubeconfig(request, ports);
      else await writeTalosconfig({ ...request, roles: ['os:admin'] }, ports);
    },
  };
}
