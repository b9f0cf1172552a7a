import { describe, expect, it } from 'vitest';
import { talosProxyFailed, talosUnreachable } from '../wire/talos-faults.ts';
import { readLogLines } from './read-log-lines.ts';

const call = { at: '10.0.0.21', call: 'Dmesg', reason: 'EOF', wasSent: true };
const cut = talosProxyFailed(call);

/** Each stream is the text that one call returns, and the fault that ends it. */
async function follow(...streams: readonly (readonly [string, Error?])[]): Promise<string> {
  const left = [...streams];
  async function* next() {
    const [text = '', fault] = left.shift() ?? [];
    yield Buffer.from(text);
    if (fault !== undefined) throw fault;
  }
  const lines: string[] = [];
  const request = { follow: true, lastLines: -1, signal: new AbortController().signal };
  await readLogLines({ dmesg: next, logs: next }, { ...request, onLine: (line) => lines.push(line) });
  return lines.join(' ');
}

describe('a log whose proxy goes down', () => {
  it('continues without losing or repeating a line', async () => {
    expect(await follow(['a\nb\nc\nd\nha', cut], ['a\nb\nc\nd\nhalf\n'], ['b\nc\nd\nhalf\ne\n'])).toBe(
      'a b c d half e',
    );
  });

  it('starts again if the machine has rebooted meanwhile', async () => {
    expect(await follow(['a\nb\n', cut], ['x\n'], ['x\ny\n'])).toBe('a b x y');
  });

  it('fails if no control plane is left', async () => {
    await expect(follow(['a\n', cut], ['', cut])).rejects.toBe(cut);
  });

  it('is not opened again if the machine is unreachable', async () => {
    await expect(follow(['a\n', talosUnreachable(call)])).rejects.toMatchObject({ code: 'talos/unreachable' });
  });
});
