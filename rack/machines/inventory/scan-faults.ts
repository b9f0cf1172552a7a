import { defineFault } from '../../../core/fault.ts';

export const scanInvalid = defineFault<{ range: string }>('installer/scan-invalid', {
  kind: 'operator',
  exitCode: 4,
  title: ({ range }) => `--scan ${range}: not a valid IPv4 subnet`,
  state: () => 'No machine was contacted.',
  remedy: () => 'Specify a subnet such as 10.0.0.0/24.',
});

export const scanUnconfirmed = defineFault<{ range: string; count: number; why: 'public' | 'large' }>(
  'installer/scan-unconfirmed',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ range, count, why }) =>
      why === 'public'
        ? `--scan ${range}: this is a public range and may contain machines that are not yours`
        : `--scan ${range}: ${count} addresses is unusually many for a rack`,
    state: () => 'No machine was contacted.',
    remedy: ({ range }) => `Specify a smaller, private subnet. To scan this one anyway, add --confirm-scan ${range}`,
  },
);

export const scanTooLarge = defineFault<{ range: string; count: number; most: number }>('installer/scan-too-large', {
  kind: 'operator',
  exitCode: 4,
  title: ({ range, count, most }) => `--scan ${range}: too many addresses (${count}); allowed: at most ${most}`,
  state: () => 'No machine was contacted.',
  remedy: () => 'Specify one or more smaller subnets.',
});
