import { expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { ProgressLine } from './progress-line.ts';
import { showTransfer } from './show-transfer.ts';

it('shows the rate and the time left, without counting resumed bytes into the rate', () => {
  let now = 0;
  const clock = {
    now: () => new Date(0),
    monotonic: () => millis(now),
    sleep: () => new Promise<void>(() => undefined),
  };
  const { out, err, env } = new CliWorld();
  const world = { out, err, env, clock, talk: { verbose: true } };
  const line = ProgressLine.open(world, undefined);
  const onBytes = showTransfer(world, 'Downloading');
  onBytes(500e6, 2e9);
  now = 10_000;
  onBytes(1e9, 2e9);
  expect(line?.activity).toBe('Downloading: 1 GB of 2 GB, 50 MB/s, 20 s left');
  line?.close();
});
