import { keepsOwnTime } from '../../core/rack-spec/air-gap.ts';
import { fail, pass, type RackCheck, unknown } from './check.ts';

const maxClockSkew = 5000;
const warnClockSkew = 1000;

/**
 * Checks this computer's clock. Certificates generated with a wrong clock are not yet valid on machines with a correct
 * one, and Talos then refuses to bootstrap.
 */
export const localClockCheck: RackCheck = {
  id: 'own-clock',
  title: "this computer's clock is correct",
  evaluate: ({ spec, probes: { ownClock } }) => {
    const hint =
      'Synchronize it with chrony or systemd-timesyncd, or set network.timeServers to a server that both this computer and the machines can reach.';
    if (ownClock === undefined) return unknown('The clock of this computer was not checked.', hint);
    const { isSynchronized, servers } = ownClock;
    const offsets = servers.flatMap(({ server, aheadOfServer, roundTrip = 0 }) =>
      aheadOfServer === undefined ? [] : [{ server, aheadOfServer, roundTrip }],
    );
    const message = offsets
      .map(({ server, aheadOfServer }) => {
        const span = `${(Math.abs(aheadOfServer) / 1000).toFixed(1)} s`;
        return `${span} ${aheadOfServer < 0 ? 'behind' : 'ahead of'} ${server}`;
      })
      .join(', ');
    if (offsets.some(({ aheadOfServer, roundTrip }) => Math.abs(aheadOfServer) - roundTrip > maxClockSkew))
      return fail(`The clock of this computer is ${message}.`, hint);
    const isSlightly = offsets.some(({ aheadOfServer }) => Math.abs(aheadOfServer) > warnClockSkew);
    if (offsets.length > 0)
      return pass(`The clock of this computer is ${message}${isSlightly ? ', which is more than recommended' : ''}.`);
    const unreachable = servers.map(({ server }) => server).join(', ');
    const noServer = unreachable === '' ? 'no NTP server is configured' : `this computer cannot reach ${unreachable}`;
    if (isSynchronized === true) return pass(`The operating system reports its clock as synchronized; ${noServer}.`);
    if (keepsOwnTime(spec))
      return unknown(
        'The machines will take their time from this computer.',
        'Compare it with another clock (date --utc).',
      );
    if (isSynchronized === false) return fail(`The clock of this computer is not synchronized, and ${noServer}.`, hint);
    return unknown(
      `The operating system does not report whether its clock is synchronized, and ${noServer}.`,
      'Compare it with another clock (date --utc), and set network.timeServers.',
    );
  },
};
