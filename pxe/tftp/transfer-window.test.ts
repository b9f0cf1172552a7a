import { describe, expect, it } from 'vitest';
import { afterAck, endOfWindow, isComplete, openWindow, rewindWindow, type TransferWindow } from './transfer-window.ts';

/** A window whose blocks up to `sent` have been sent. */
const windowAt = (acked: number, sent: number, size = 4): TransferWindow => ({
  ...openWindow(200_000 * 512, 512, size),
  acked,
  sent,
});

/** The window after sending everything that it allows. */
const full = (window: TransferWindow): TransferWindow => ({ ...window, sent: endOfWindow(window) });

/** Applies these ACKs in order and returns those that trigger a retransmission. */
function answersTo(acks: readonly number[], from: TransferWindow): number[] {
  let window = from;
  return acks.filter((block) => {
    const after = afterAck(window, block);
    const isAnswered = after !== undefined && after.sent < window.sent;
    window = full(after ?? window);
    return isAnswered;
  });
}

describe('a transfer window', () => {
  it.each([
    [0, 1],
    [511, 1],
    [512, 2],
    [513, 2],
    [1024, 3],
  ])('ends a file of %i bytes with a short or empty block: %i blocks of 512', (sizeBytes, blocks) => {
    expect(openWindow(sizeBytes, 512, 1).blocks).toBe(blocks);
  });

  it('continues when block numbers wrap to 0', () => {
    expect(afterAck(windowAt(65_534, 65_538), 2)).toMatchObject({ acked: 65_538, sent: 65_538 });
    expect(afterAck(windowAt(65_534, 65_538), 0)).toMatchObject({ acked: 65_536, sent: 65_536 });
  });

  it('resends from an ACK within the window', () => {
    const window = afterAck(windowAt(8, 12), 10);
    expect(window).toMatchObject({ acked: 10, sent: 10 });
    expect(window && endOfWindow(window)).toBe(14);
  });

  it('ignores ACKs before the window and for unsent blocks', () => {
    expect([afterAck(windowAt(8, 12), 7), afterAck(windowAt(8, 12), 13)]).toEqual([undefined, undefined]);
  });

  it('ignores a duplicate ACK in lock-step mode', () => {
    expect(afterAck(windowAt(8, 9, 1), 8)).toBeUndefined();
  });

  it('resends once for a gap that the client reports repeatedly', () => {
    expect(answersTo([8, 8, 8], windowAt(8, 12))).toEqual([8]);
    expect(answersTo([10, 10, 10], windowAt(8, 14, 6))).toEqual([10]);
  });

  it('resends again if the block is lost again', () => {
    expect(answersTo([8, 8, 8, 8], windowAt(8, 12))).toEqual([8, 8]);
  });

  it.each([
    ['one copy of each block', 1],
    ['three copies of each block', 3],
  ])('ignores duplicate ACKs caused by %s, but resends for the next gap', (_, times) => {
    let window = windowAt(8, 12);
    for (let left = times; left > 0; left -= 1) window = full(rewindWindow(window));
    const echoes = Array<number>(4 * times).fill(12);
    expect(answersTo([12, ...echoes, 12], window)).toEqual([12]);
  });

  it('advances without resending on a duplicate ACK within the window', () => {
    const late = full(rewindWindow(windowAt(8, 12)));
    expect(afterAck(late, 11)).toMatchObject({ acked: 11, sent: 12, echoes: 2 });
  });

  it('expects no duplicate ACKs once a block after the resent range is acknowledged', () => {
    const window = full(rewindWindow(windowAt(8, 12)));
    expect(answersTo([12, 16, 16], window)).toEqual([16]);
  });

  it('is complete with the ACK of the last block', () => {
    const last = { ...openWindow(1000, 512, 4), sent: 2 };
    const window = afterAck(last, 2);
    expect([isComplete(last), window && isComplete(window)]).toEqual([false, true]);
  });
});
