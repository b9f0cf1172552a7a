import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { Workstation } from './workstation.ts';

let workstation: Workstation | undefined;
afterEach(() => workstation?.close());

const nobody = 65_534;
/** An unprivileged user who can read this checkout wherever it is. */
const asNobody = [
  `setpriv --reuid ${nobody} --regid ${nobody} --clear-groups --no-new-privs`,
  ...['--inh-caps', '--ambient-caps', '--bounding-set'].map((which) => `${which} -all,+dac_read_search`),
].join(' ');
/** The equivalent of the socket unit in packaging/systemd, as one command line. */
const withSockets = 'systemd-socket-activate -d -l 0.0.0.0:67 -l 0.0.0.0:4011 -l 0.0.0.0:69 --fdname=lo:lo:lo';

it('an unprivileged user is told which permission is missing, and can discover with systemd socket activation', async () => {
  workstation = await Workstation.open('user', nobody);
  await workstation.powerOn(4);
  const terminal = await workstation.terminal('one');
  const discover = `${asNobody} rackwright discover --interface lo`;
  await terminal.runs(discover);
  await terminal.shows(/UDP\D+\d+[^]*sudo[^]*platform\/port-forbidden/);

  await terminal.runs(`${withSockets} ${discover}`);
  await terminal.shows(/found +3c:ec:ef:77:01:11 at .*maintenance/);
  await terminal.shows(/found +3c:ec:ef:77:02:23 at .*maintenance/);
  await terminal.presses('C-c');
  await terminal.shows(/\b2 .*\b1 CHANGE-ME.*rack\.yaml/);
  expect((await stat(join(workstation.directory, 'rack.yaml'))).uid).toBe(nobody);
});
