import { defineFault } from '../../core/fault.ts';

export const noPlatform = defineFault<{ path: string }>('bin/no-platform', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} names no platform that Rackwright renders`,
  state: () => 'Nothing was done.',
  remedy: () =>
    'Put `platform: { profile: minimal }` into it; docs/platform.md has the other profiles, and what cozystack does by itself.',
});
