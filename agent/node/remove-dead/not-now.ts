import { defineFault } from '../../../core/fault.ts';

export const notNow = defineFault<{ name: string; why: string }>('installer/not-to-be-removed-now', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} cannot be taken out of the cluster now: ${why}`,
  state: () => 'Nothing was changed.',
  remedy: ({ name }) =>
    `See that every control plane but ${name} answers, and that the rack file has its MAC address; then run the same command again.`,
});
