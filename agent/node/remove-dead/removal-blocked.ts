import { defineFault } from '../../../core/fault.ts';

export const removalBlocked = defineFault<{ name: string; why: string }>('installer/not-to-be-removed-now', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `Cannot remove ${name} from the cluster now: ${why}`,
  state: () => 'Nothing was changed.',
  remedy: ({ name }) =>
    `Make sure that every control plane except ${name} is reachable and that the rack file has its MAC address. Then run the same command again.`,
});
