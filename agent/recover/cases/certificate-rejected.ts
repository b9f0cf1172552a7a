import { isNoResponse, type MachineFacts } from '../../status/cluster-facts.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { recoverManually } from './manual-recovery.ts';
import { perMachineCase } from './per-machine-case.ts';

/**
 * A host responds at the address of a machine with this role, but TLS authentication fails, so no plan can reach it.
 */
export const certificateRejected = (role: MachineFacts['role']): RecoveryCase =>
  perMachineCase({
    kind: 'keys-refused',
    isMisleading: role === 'controlplane',
    seenBy: ({ role: own, talos }) =>
      own === role && isNoResponse(talos) && talos.isCertificateError === true ? talos.silence : undefined,
    says: 'is reachable, but TLS certificate verification fails',
    recover: recoverManually(
      ({ machine = '' }) =>
        `Compare the clocks of ${machine} and this computer. rackwright certs shows expired certificates. If the CA was rotated on another computer, copy the encrypted secrets from there. If its clock is now correct and rackwright storage status is healthy: rackwright power cycle ${machine}.`,
    ),
  });
