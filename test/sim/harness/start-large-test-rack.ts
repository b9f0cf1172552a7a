import { resolve } from 'node:path';
import { stringify } from 'yaml';
import { largeRack } from '../../../simulator/large-rack.ts';
import { startTestRack, type TestRack } from './start-test-rack.ts';

/** The number of the large rack's network. Only one can run at a time, and not alongside the `sim` suite. */
const number = 106;

/**
 * Starts a rack of this many machines: three control planes, and workers named from `m-0001`. Its rack file specifies
 * Talos v1.13.8.
 */
export function startLargeTestRack({
  machines,
  ...options
}: { readonly machines: number } & Pick<
  Parameters<typeof startTestRack>[0],
  'speed' | 'isRealTime' | 'launch' | 'isPoweredOff'
>): Promise<TestRack> {
  const { scenario, rackFile } = largeRack({
    machines,
    speed: options.speed,
    bootServer: {
      address: '127.0.0.1',
      dhcpPort: 20_000 + number,
      proxyDhcpPort: 21_000 + number,
      tftpPort: 22_000 + number,
    },
    httpPort: 23_000 + number,
    ukiPath: 'talos.efi',
    fluxManifestPath: resolve('simulator/flux-install.yaml'),
  });
  const text = stringify({ ...rackFile, name: 'demo', talos: { version: 'v1.13.8' } });
  return startTestRack({ ...options, number, change: () => scenario, changeFile: () => text });
}
