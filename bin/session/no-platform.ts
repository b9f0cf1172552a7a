import { defineFault } from '../../core/fault.ts';

export const noPlatform = defineFault<{ path: string }>('bin/no-platform', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} does not configure a platform that Rackwright renders`,
  state: () => 'Nothing was changed.',
  remedy: () =>
    'Add `platform: { profile: minimal }` to the rack file. See docs/platform.md for the other profiles and for what cozystack manages itself.',
});
