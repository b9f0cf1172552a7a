import { isSilent, type MachineFacts } from '../../status/cluster-facts.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { ailment } from './ailment.ts';
import { tell } from './by-hand.ts';

/** Somebody answers at the address of a machine of this role, and does not let us in: so no plan reaches it. */
export const keysRefused = (role: MachineFacts['role']): RecoveryCase =>
  ailment({
    kind: 'keys-refused',
    isMisleading: role === 'controlplane',
    seenBy: ({ role: own, talos }) =>
      own === role && isSilent(talos) && talos.isOfKeys === true ? talos.silence : undefined,
    says: 'answers, and its certificate and ours do not fit',
    recover: tell(
      ({ machine = '' }) =>
        `Compare the clocks of ${machine} and of this computer. rackwright certs tells what has ended. After a rotation at another computer, fetch the sealed keys from there. If its clock is right by now and rackwright storage status is well: rackwright power cycle ${machine}.`,
    ),
  });
