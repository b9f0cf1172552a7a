import { defineFault } from '../../core/fault.ts';

export const checksFailed = defineFault<{ failed: readonly string[] }>('installer/checks-failed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ failed }) => `Preflight checks failed: ${failed.join('; ')}`,
  state: () => 'No disk was written.',
  remedy: () =>
    'Fix the problems above or accept them with --override CHECK=REASON (docs/checks.md), then run the same command again.',
});

export const machineChecksFailed = defineFault<{ name: string; failed: readonly string[] }>('installer/machine-unfit', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, failed }) => `Preflight checks failed on ${name}: ${failed.join('; ')}`,
  state: ({ name }) => `Nothing was written on ${name}. The other machines continue.`,
  remedy: ({ name }) =>
    `Fix the problems above or accept them with --override CHECK@${name}=REASON (docs/checks.md), then run the same command again.`,
});

export const overrideRefused = defineFault<{ text: string; why: string; allowed: string }>(
  'installer/override-refused',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ text, why }) => `--override ${text}: ${why}`,
    state: () => 'Nothing was started.',
    remedy: ({ allowed }) => allowed,
  },
);
