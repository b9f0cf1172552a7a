import { beforeAll, describe, expect, it } from 'vitest';
import { checkMaintenanceConfig, renderMaintenanceConfig } from '../../talos/index.ts';
import { configOracle, type Oracle, oracleVersions } from './config-oracle.ts';

const of = (kind: string, fields: object) => ({ inline: { apiVersion: 'v1alpha1', kind, ...fields } });
const logs = of('KmsgLogConfig', { name: 'lab', url: 'udp://10.0.0.2:5514' });
const network = [
  of('VLANConfig', { name: 'eno1.40', vlanID: 40, parent: 'eno1', addresses: [{ address: '10.40.0.9/24' }] }),
  of('LinkConfig', { name: 'eno2', mtu: 9000 }),
  of('HostnameConfig', { hostname: 'waiting' }),
  of('ResolverConfig', { nameservers: [{ address: '10.0.0.2' }] }),
  of('TimeSyncConfig', { ntp: { servers: ['10.0.0.2'] } }),
];
const main = { inline: { version: 'v1alpha1', machine: { type: 'worker' } } };

describe.each(oracleVersions)('Talos $talos', (version) => {
  const pieces = version.contract === 'v1.11' ? [logs] : [logs, ...network];
  let oracle: Oracle;
  beforeAll(async () => {
    oracle = await configOracle(version);
  });
  const evaluate = async (parts: typeof pieces) =>
    (await oracle({ contract: version.contract, configs: [{ yaml: renderMaintenanceConfig(parts), disks: [] }] }))
      .configs[0];

  it('accepts a maintenance config, which contains nothing that installs a machine', async () => {
    expect(checkMaintenanceConfig(pieces, `${version.contract}.0`)).toEqual([]);
    const verdict = await evaluate(pieces);
    expect([verdict?.error, verdict?.encoded.match(/^kind: /gm)?.length]).toEqual(['', pieces.length]);
    // Talos reads the machine's settings from the main document.
    expect(verdict?.understood).toBeUndefined();
  });

  it('finds a main document in every config that Rackwright rejects for having one', async () => {
    expect(checkMaintenanceConfig([main], `${version.contract}.0`)).toHaveLength(1);
    expect((await evaluate([main as never]))?.encoded).toContain('machine:');
  });
});
