import { readFileSync } from 'node:fs';
import type { NodeWorld } from '../../node-agent/node-world.ts';

const answers = new Map(
  readFileSync('test/recorded/node/node-answers.jsonl', 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { readonly of: string; readonly output: string })
    .map(({ of, output }) => [of, output]),
);

/** What a program said of a device, as test/recorded/node names it. */
export function nodeAnswer(of: string): string {
  const output = answers.get(of);
  if (output === undefined) throw new Error(`nobody has recorded ${of}`);
  return output;
}

/** A node that answers as the recorded one did, and on which nothing that is asked for happens. */
export class RecordedNode implements NodeWorld {
  /** Devices that somebody has claimed. */
  readonly busy = new Set<string>();
  /** What was run to change something. */
  readonly changes: string[] = [];
  files: Readonly<Record<string, string>> = {};

  readonly run: NodeWorld['run'] = async (program, args) => {
    const device = args.at(-1) ?? '';
    const output = answers.get(program) ?? answers.get(`${program} ${device}`) ?? '';
    const isChange = program === 'dmsetup' || (program === 'wipefs' && !args.includes('--no-act'));
    if (isChange) this.changes.push([program, ...args].join(' '));
    return { exitCode: 0, output: isChange ? '' : output, errors: '' };
  };

  readonly readText: NodeWorld['readText'] = async (path) => this.files[path];
  readonly findProcess: NodeWorld['findProcess'] = async () => undefined;
  readonly isInUse: NodeWorld['isInUse'] = async (path) => this.busy.has(path);
}
