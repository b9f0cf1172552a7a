import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { AccessFiles } from '../../../rack/access/access-files.ts';
import { writeKubeconfig, writeTalosconfig } from '../../../rack/access/write-credentials.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { inspectAccess } from '../inspect/inspect-access.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { manualRecovery } from './manual-recovery.ts';

/**
 * The kubeconfig is missing, or it or the talosconfig has expired. They are reissued from the encrypted secrets without
 * contacting any machine.
 */
export const accessExpired: RecoveryCase = {
  kind: 'access-ended',
  find: ({ badAccess = [] }) =>
    badAccess.length === 0
      ? undefined
      : { says: 'The kubeconfig or talosconfig is missing or has expired', evidence: badAccess.map(({ why }) => why) },
  async recover(rack, { says }, { approval }, { badAccess = [] }) {
    if ((await rack.ports.host.isClockSynchronized()) === false)
      throw manualRecovery({
        says: `${says}, and this computer's clock is not synchronized`,
        remedy: `Check the clock against another one, then run: ${badAccess.map(({ file }) => `rackwright ${file} --despite-clock`).join('; ')}`,
      });
    const plan = badAccess.map(({ file }) => renewAccess(rack, file));
    const proposal = await proposeSteps(rack, plan, {
      machines: [],
      approval,
      done: 'issued new client certificates, valid for one year',
    });
    return runProposal(rack, { ...proposal, next: 'rackwright recover' });
  },
};

function renewAccess(rack: OpenRack, file: keyof AccessFiles): Step {
  const { options, secrets, accessFiles, ports } = rack;
  const request = { spec: options.rackFile.spec, secrets, path: accessFiles[file], hours: 365 * 24 };
  return {
    id: `renew-${file}`,
    title: `Reissue the ${file}`,
    after: [],
    timeout: minutes(1),
    async check() {
      const bad = (await inspectAccess(rack)).find((one) => one.file === file);
      return bad === undefined ? done : todo(bad.why);
    },
    async apply() {
      if (file === 'kubeconfig') await writeKubeconfig(request, ports);
      else await writeTalosconfig({ ...request, roles: ['os:admin'] }, ports);
    },
  };
}
