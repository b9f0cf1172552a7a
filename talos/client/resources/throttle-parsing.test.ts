import { expect, it } from 'vitest';
import { throttleParsing } from './throttle-parsing.ts';

const kibibyte = 1024;

it('yields to the event loop after 16 KiB or one message, however many machines are read at once', async () => {
  let [turn, isOver] = [0, false];
  const parsedIn = new Map<number, number>();
  const others = () => {
    turn += 1;
    if (!isOver) setImmediate(others);
  };
  setImmediate(others);
  const read = async (sizes: readonly number[]) => {
    for (const size of sizes) {
      await throttleParsing(size * kibibyte);
      parsedIn.set(turn, (parsedIn.get(turn) ?? 0) + size);
    }
  };
  const readings = Array.from({ length: 50 }, (_, index) => read(index % 10 === 0 ? [32, 1, 32] : [3, 5, 1, 7]));
  await Promise.all(readings);
  isOver = true;
  const sizes = [...parsedIn.values()];
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBe(5 * 65 + 45 * 16);
  expect(sizes.filter((size) => size > 16 && size !== 32)).toEqual([]);
});
