import { describe, expect, it } from 'vitest';
import { minutes, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import { runCli } from '../run-cli.ts';

async function run(flags: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const world = Object.assign(new CliWorld(), { env });
  return { exitCode: await runCli(['version', ...flags], world), ...world.said };
}

describe('--timeout', () => {
  it('scales every timeout by its ratio to 10s', async () => {
    await run(['--timeout', '1m30s']);
    expect([scaleTimeout(seconds(10)), scaleTimeout(minutes(30))]).toEqual([seconds(90), minutes(270)]);
  });

  it('defaults to RACKWRIGHT_TIMEOUT, then to 10s', async () => {
    await run([], { RACKWRIGHT_TIMEOUT: '2m' });
    expect(scaleTimeout(seconds(10))).toBe(minutes(2));
    await run(['--timeout', '20s'], { RACKWRIGHT_TIMEOUT: '2m' });
    expect(scaleTimeout(seconds(10))).toBe(seconds(20));
    await run([]);
    expect(scaleTimeout(seconds(10))).toBe(seconds(10));
  });

  it.each(['9s', '2h', '60', 'soon', '-1m'])('rejects %s', async (text) => {
    for (const { exitCode, err } of [await run([`--timeout=${text}`]), await run([], { RACKWRIGHT_TIMEOUT: text })]) {
      expect(exitCode).toBe(4);
      expect(err).toMatch(/(--timeout|RACKWRIGHT_TIMEOUT).*10s.*1h/);
    }
  });
});
