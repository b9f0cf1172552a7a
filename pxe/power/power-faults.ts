import { defineFault } from '../../core/fault.ts';

const unchanged = () => 'No change of the power state was confirmed.';

export const powerRefused = defineFault<{ by: string; what: string; why: string }>('pxe/power-refused', {
  kind: 'environment',
  title: ({ by, what, why }) => `${by} failed to ${what}: ${why}`,
  state: unchanged,
  remedy: () => 'A restarting BMC can reject requests for several minutes. If the error persists, check its log.',
});

export const powerForbidden = defineFault<{ by: string; what: string; why: string }>('pxe/power-forbidden', {
  kind: 'operator',
  exitCode: 3,
  title: ({ by, what, why }) => `${by} accepted the login but refused to ${what}: ${why}`,
  state: unchanged,
  remedy: () =>
    'Give the BMC account the Operator or Administrator role, and check whether the feature needs a licence.',
});

export const ipmitoolMissing = defineFault<{ by: string }>('pxe/ipmitool-missing', {
  kind: 'operator',
  title: ({ by }) => `${by} requires ipmitool, which is not installed on this host`,
  state: unchanged,
  remedy: () => 'Install it: apt-get install ipmitool',
});

export const loginRefused = defineFault<{ by: string }>('pxe/power-login-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ by }) => `${by} rejected the username or password`,
  state: unchanged,
  remedy: () =>
    'Set the correct credentials with rackwright power login. Some BMCs lock the account after repeated failures.',
});

export const powerUnsupported = defineFault<{ by: string; what: string }>('pxe/power-cannot', {
  kind: 'operator',
  exitCode: 3,
  title: ({ by, what }) => `${by} cannot ${what}`,
  state: unchanged,
  remedy: () => 'Do it manually, or configure bmc or power.program for the machine in the rack file.',
});

export const systemAmbiguous = defineFault<{ by: string; uuid: string | undefined; uuids: readonly string[] }>(
  'pxe/power-system-unclear',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ by, uuid, uuids }) =>
      `Cannot identify ${uuid === undefined ? 'the machine' : `system ${uuid}`}: ${by} manages ${uuids.length === 0 ? 'no systems' : uuids.join(', ')}`,
    state: () => 'No power action was taken, because it could have affected another machine.',
    remedy: () => 'Correct bmc.address or uuid for the machine in the rack file.',
  },
);

export const mediaUnavailable = defineFault<{ by: string; why: string }>('pxe/virtual-media-unavailable', {
  kind: 'operator',
  exitCode: 3,
  title: ({ by, why }) => `${by} cannot attach the Talos ISO: ${why}`,
  state: unchanged,
  remedy: () =>
    'Power the machine off or eject the other image. If the BMC has no drive, check whether virtual media needs a licence.',
});
