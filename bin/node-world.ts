import { largeFilesFor } from './adapters/files/large-files.ts';
import { listDirectories } from './adapters/files/list-directories.ts';
import { findLockHolder, lockDirectory } from './adapters/files/lock-directory.ts';
import { filesFor } from './adapters/files/node-files.ts';
import { findSudoUser } from './adapters/host/find-sudo-user.ts';
import { nodeClock } from './adapters/host/node-clock.ts';
import { nodeNetwork } from './adapters/host/node-network.ts';
import { nodeRandom } from './adapters/host/node-random.ts';
import { readHost } from './adapters/host/read-host.ts';
import type { World } from './session/world.ts';

const caller = findSudoUser(process.env, process.getuid?.());
/** Under sudo, state, secrets and configs are in the invoking user's home. Windows does not set HOME. */
const home = caller?.home ?? (process.platform === 'win32' ? process.getBuiltinModule('node:os').homedir() : undefined);

/** The production adapters. Those that few commands use are loaded lazily. */
export const nodeWorld: World = {
  network: nodeNetwork,
  host: readHost,
  files: filesFor(caller),
  clock: nodeClock,
  random: nodeRandom,
  fetchHttp: async (call, signal) => (await import('./adapters/sockets/http/request-http.ts')).fetchHttp(call, signal),
  fetchPinned: async (call, signal) =>
    (await import('./adapters/sockets/http/request-pinned.ts')).fetchPinned(call, signal),
  knockUdp: async (...args) => (await import('./adapters/sockets/udp/probe-udp.ts')).knockUdp(...args),
  openHttp: async (call, signal) => (await import('./adapters/sockets/http/open-http.ts')).openHttp(call, signal),
  findAwsCredentials: async () => (await import('./adapters/host/aws-credentials.ts')).findAwsCredentials(),
  runProgram: async (call, signal) =>
    (await import('./adapters/host/run-program.ts')).runProgramFor(caller)(call, signal),
  largeFiles: largeFilesFor(caller),
  inScratchFolder: async (use) => (await import('./adapters/files/temp-directory.ts')).tempDirectoryFor(caller)(use),
  env: home === undefined ? process.env : { ...process.env, HOME: home },
  workingDirectory: process.cwd(),
  talk: {},
  // Getters, because Node creates each stream on first use, which takes longer than many commands do.
  get out() {
    return process.stdout;
  },
  get err() {
    return process.stderr;
  },
  get input() {
    return process.stdin;
  },
  foldersIn: listDirectories,
  lock: (directory) => lockDirectory(directory, caller),
  writerOf: findLockHolder,
  onInterrupt(callback) {
    const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
    const onSignal = (signal: NodeJS.Signals) => callback(signal === 'SIGTERM');
    for (const signal of signals) process.on(signal, onSignal);
    return () => {
      for (const signal of signals) process.off(signal, onSignal);
    };
  },
  interruptKey: async () => (await import('./adapters/host/interrupt-key.ts')).interruptKey(),
  runHere: async (words) => (await import('./adapters/host/run-in-terminal.ts')).runInTerminal(words),
  openThread: async (module) => (await import('./adapters/host/open-thread.ts')).openThread(module),
  exit: (code) => process.exit(code),
};
