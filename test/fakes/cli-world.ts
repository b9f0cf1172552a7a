import { Writable } from 'node:stream';
import type { World } from '../../bin/session/world.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { MemoryFiles } from './memory-files.ts';
import { VirtualClock } from './virtual-clock.ts';

/** A fake `World` for commands that only use files. It captures their output; any other use is an error. */
export class CliWorld implements World {
  readonly files = new MemoryFiles();
  readonly clock = new VirtualClock();
  readonly fetchHttp = () => Promise.reject(new Error('there is no network'));
  readonly fetchPinned = () => Promise.reject(new Error('there is no network'));
  readonly knockUdp = async () => 'silent' as const;
  readonly openHttp = () => Promise.reject(new Error('there is no network'));
  readonly runProgram = () => Promise.reject(new Error('there are no programs'));
  readonly largeFiles = {
    append: unexpectedCall,
    rename: unexpectedCall,
    remove: unexpectedCall,
    list: unexpectedCall,
    scratch: unexpectedCall,
  };
  readonly inScratchFolder = unexpectedCall;
  readonly random = trueRandom;
  readonly network = { interfaces: () => [], openUdp: unexpectedCall, serveHttp: unexpectedCall };
  readonly host = {
    name: 'laptop',
    portHolder: unexpectedCall,
    systemInfo: async () => ({}),
    nftRuleset: unexpectedCall,
    freeBytes: unexpectedCall,
    isClockSynchronized: async (): Promise<boolean | undefined> => undefined,
    processes: { own: async () => undefined, hasEnded: async () => false },
  };
  readonly env = { HOME: '/home', LANG: 'C.UTF-8' };
  readonly workingDirectory = '/work';
  readonly talk = {};
  readonly input = process.stdin;
  readonly said = { out: '', err: '' };
  readonly out = this.#collect('out');
  readonly err = this.#collect('err');

  foldersIn = async (directory: string) => {
    const inside = [...this.files.contents.keys()].filter((path) => path.startsWith(`${directory}/`));
    return [...new Set(inside.map((path) => path.slice(directory.length + 1).split('/')[0] ?? ''))];
  };
  lock = async () => ({
    writer: { fence: () => 1, isCurrent: async () => true, raise: async () => undefined },
    release: async () => undefined,
  });
  writerOf = async () => undefined;
  onInterrupt = () => () => undefined;
  interruptKey = async () => undefined;
  runHere = unexpectedCall;
  exit = unexpectedCall;

  #collect(to: 'out' | 'err'): Writable {
    return new Writable({
      write: (chunk: Buffer, _, done) => {
        this.said[to] += chunk.toString();
        done();
      },
    });
  }
}

function unexpectedCall(): never {
  throw new Error('unexpected call on CliWorld');
}
