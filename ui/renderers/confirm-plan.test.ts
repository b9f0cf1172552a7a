import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { samplePlan } from '../testing/sample-run.ts';
import { confirmPlan } from './confirm-plan.ts';

const never = new AbortController().signal;

/** Prompts, types this text, then ends the input. */
async function answerTo(
  typed: string | readonly string[] | undefined,
  needsTypedNames: readonly string[] = [],
  { isTTY = true, signal = never }: { isTTY?: boolean; signal?: AbortSignal } = {},
) {
  const input = Object.assign(new PassThrough(), { isTTY });
  let output = '';
  let lines = 0;
  const write = (text: string) => {
    output += text;
    if (!output.endsWith(': ') && !output.endsWith('[y/N] ')) return;
    if (input.writableEnded) return;
    if (typeof typed === 'string') input.end(typed);
    else if (typed !== undefined) input.write(typed[lines++]);
  };
  const answer = confirmPlan(
    samplePlan,
    { needsTypedNames },
    { input, sink: { write, flush: () => Promise.resolve() } },
    signal,
  );
  return { answer: await answer, said: output, input };
}

describe('confirmPlan', () => {
  it.each(['y\n', 'yes\n', 'YES\r\n', ' y \n'])('treats %j as yes', async (typed) => {
    expect((await answerTo(typed)).answer).toBe('yes');
  });

  it.each(['\n', 'n\n', ' No \n', 'yep\n', 'no yes\n', ''])(
    'treats %j as no and reports that nothing was written',
    async (typed) => {
      const { answer, said: output } = await answerTo(typed);
      expect(answer).toBe('no');
      expect(output).toMatch(/\[y\/N\]\s+\w.*\n$/);
    },
  );

  it('accepts only the exact name when data would be lost', async () => {
    expect((await answerTo('node-1\n', ['node-1'])).answer).toBe('yes');
    for (const typed of ['yes\n', 'node-10\n', 'Node-1\n', ' node-1\n', 'rack-7\n', '\n', '']) {
      expect([typed, (await answerTo(typed, ['node-1'])).answer]).toEqual([typed, 'no']);
    }
  });

  it('prompts again after a typo and echoes the input', async () => {
    const name = await answerTo(['node-11\n', 'node-1\n'], ['node-1']);
    expect(name.answer).toBe('yes');
    expect(name.said).toMatchInlineSnapshot(`
      "This destroys data on node-1. Type its name to confirm, or Enter to cancel: "node-11" does not match node-1. Nothing has been written yet.
      This destroys data on node-1. Type its name to confirm, or Enter to cancel: "
    `);
    const yes = await answerTo(['yy\n', 'y\n']);
    expect(yes.answer).toBe('yes');
    expect(yes.said).toMatchInlineSnapshot(`
      "Write 2 disks and run these steps? [y/N] Type y or n. Nothing has been written yet.
      Write 2 disks and run these steps? [y/N] "
    `);
  });

  it('prompts for each machine and stops at the first refusal', async () => {
    const names = ['node-1', 'node-2'];
    const both = await answerTo(['node-1\n', 'node-2\n'], names);
    expect(both.answer).toBe('yes');
    expect(both.said).toMatch(mentions('node-1', 'node-2'));
    expect((await answerTo(['node-1\n', 'node-1\n', 'no\n'], names)).answer).toBe('no');
    const none = await answerTo(['\n'], names);
    expect(none.answer).toBe('no');
    expect(none.said).not.toContain('node-2');
  });

  it('states how many disks are written and which machine loses data', async () => {
    expect((await answerTo('n\n')).said).toMatchInlineSnapshot(`
      "Write 2 disks and run these steps? [y/N] Nothing was written.
      "
    `);
    expect((await answerTo('n\n', ['node-1'])).said).toMatchInlineSnapshot(`
      "This destroys data on node-1. Type its name to confirm, or Enter to cancel: Nothing was written.
      "
    `);
  });

  it('refuses without a terminal and names the required flag', async () => {
    const plain = await answerTo(undefined, [], { isTTY: false });
    expect(plain.answer).toBe('no');
    expect(plain.said).toContain('--yes');
    const lossy = await answerTo(undefined, ['node-1'], { isTTY: false });
    expect(lossy.answer).toBe('no');
    expect(lossy.said).toMatch(mentions('--yes', '--confirm node-1'));
    const more = await answerTo(undefined, ['node-1', 'node-2'], { isTTY: false });
    expect(more.said).toMatch(mentions('--yes', '--confirm rack-7'));
  });

  it('returns no when aborted, and stops reading input', async () => {
    const leaving = new AbortController();
    const pending = answerTo(undefined, ['node-1'], { signal: leaving.signal });
    leaving.abort();
    const { answer, input } = await pending;
    expect(answer).toBe('no');
    expect(input.isPaused()).toBe(true);
    expect(input.listenerCount('data')).toBe(0);
  });

  it('does not prompt when already aborted', async () => {
    const { answer, said: output } = await answerTo(undefined, [], { signal: AbortSignal.abort() });
    expect(answer).toBe('no');
    expect(output).not.toContain('[y/N]');
  });
});
