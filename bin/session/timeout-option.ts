import { InvalidArgumentError, Option } from 'commander';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { defaultRequestTimeout } from '../../core/values/timeout-scale.ts';
import type { World } from './world.ts';

const maxRequestTimeout: Millis = minutes(60);

/** The `--timeout` option shared by all commands. */
export const timeoutOption = (): Option =>
  new Option('--timeout <duration>', 'API request timeout (default 10s); all other timeouts scale with it').argParser(
    parseTimeout,
  );

/** Reads the request timeout from the environment. Throws an `InvalidArgumentError` for a bad value. */
export function timeoutFromEnvironment(env: World['env']): Millis {
  const text = env['RACKWRIGHT_TIMEOUT'] ?? '';
  return text === '' ? defaultRequestTimeout : parseTimeout(text);
}

/** Parses `90s`, `2m` or `1m30s`. Less than the default is refused, because it would also shorten safety waits. */
function parseTimeout(text: string): Millis {
  const [, hours = 0, mins = 0, secs = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text) ?? [];
  const timeout = seconds(Number(hours) * 3600 + Number(mins) * 60 + Number(secs));
  if (timeout < defaultRequestTimeout || timeout > maxRequestTimeout) {
    throw new InvalidArgumentError('must be a duration from 10s to 1h, such as 30s or 2m');
  }
  return timeout;
}
