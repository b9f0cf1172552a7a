/**
 * Imitates systemd socket activation for packaging/systemd: opens the unit's datagram sockets as root, each bound to
 * its interface, and starts the boot server with them as an unprivileged user. LISTEN_PID is the PID of the shell,
 * which execs the server.
 */
import { spawn } from 'node:child_process';
import { nativeSockets } from '../../../bin/adapters/sockets/udp/native-sockets.ts';

const [ports = '', uki = '', ...named] = process.argv.slice(2);
const native = await nativeSockets();
if (native === undefined) throw new Error('koffi is missing');
const names = named.map((one) => one.split('=')[0] ?? '');
const made = names.flatMap((device) =>
  ports.split(',').map((port) => ({
    device,
    descriptor: native.open({ address: '0.0.0.0', port: Number(port), shared: true, device }),
  })),
);
const nobody = '65534';
const program = new URL('boot-server-program.ts', import.meta.url).pathname;
const child = spawn(
  'sh',
  [
    '-c',
    'LISTEN_PID=$$ exec "$@"',
    'sh',
    // The only capability lets it read the sources wherever they are checked out.
    ...['setpriv', '--reuid', nobody, '--regid', nobody, '--clear-groups', '--no-new-privs'],
    ...[
      '--inh-caps',
      '-all,+dac_read_search',
      '--ambient-caps',
      '-all,+dac_read_search',
      '--bounding-set',
      '-all,+dac_read_search',
    ],
    ...[process.execPath, program, uki, ...named],
  ],
  {
    stdio: ['ignore', 'inherit', 'inherit', ...made.map(({ descriptor }) => descriptor)],
    env: {
      ...process.env,
      LISTEN_FDS: String(made.length),
      LISTEN_FDNAMES: made.map(({ device }) => device).join(':'),
      RACKWRIGHT_NATIVE_SOCKETS: 'no',
    },
  },
);
process.once('SIGTERM', () => child.kill());
child.once('exit', (code) => process.exit(code ?? 1));
