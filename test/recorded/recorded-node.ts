import { readFileSync } from 'node:fs';
import type { NodeHost } from '../../node-agent/node-host.ts';

const answers = new Map(
  readFileSync('test/recorded/node/node-answers.jsonl', 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { readonly of: string; readonly output: string })
    .map(({ of, output }) => [of, output]),
);

/** The recorded output of a program for a device, by its key in test/recorded/node. */
export function nodeAnswer(of: string): string {
  const output = answers.get(of);
  if (output === undefined) throw new Error(`no recording of ${of}`);
  return output;
}

/** A node that replays the recorded output. Commands that would change it have no effect. */
export class RecordedNode implements NodeHost {
  /** Devices that are in use. */
  readonly busy = new Set<string>();
  /** The mutating commands that were run. */
  readonly changes: string[] = [];
  files: Readonly<Record<string, string>> = {};

  readonly run: NodeHost['run'] = async (program, args) => {
    const device = args.at(-1) ?? '';
    const output = answers.get(program) ?? answers.get(`${program} ${device}`) ?? '';
    const isChange = program === 'dmsetup' || (program === 'wipefs' && !args.includes('--no-act'));
    if (isChange) this.changes.push([program, ...args].join(' '));
    return { exitCode: 0, output: isChange ? '' : output, errors: '' };
  };

  readonly readText: NodeHost['readText'] = async (path) => this.files[path];
  readonly findProcess: NodeHost['findProcess'] = async () => undefined;
  readonly isInUse: NodeHost['isInUse'] = async (path) => this.busy.has(path);
}
