import { spawnSync } from 'node:child_process';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { bundle } from '../../packaging/bundle.ts';

/** `npm run bench:validate`: CPU time of `validate` by rack size. Each machine has its own patch and a BMC. */
const folder = await mkdtemp(join(tmpdir(), 'rackwright-validate-'));

const rackOf = (count: number): string =>
  stringify({
    ...{ apiVersion: 'rackwright.dev/v1alpha1', kind: 'Rack', name: 'bench' },
    ...{ talos: { version: 'v1.13.9' }, kubernetes: { version: 'v1.34.1' } },
    network: { interface: 'eth1', subnet: '10.0.0.0/16', vip: '10.0.0.10', gateway: '10.0.0.1' },
    boot: { uki: { amd64: 'uki.efi' } },
    flux: {
      manifest: 'flux.yaml',
      source: { kind: 'GitRepository', url: 'https://git.example.com/rack.git', branch: 'main', path: '.' },
    },
    cluster: { podSubnet: '10.128.0.0/10', serviceSubnet: '10.96.0.0/12' },
    machines: Array.from({ length: count }, (_, at) => {
      const [high, low] = [1 + Math.floor(at / 200), 1 + (at % 200)];
      const hex = (byte: number) => byte.toString(16).padStart(2, '0');
      return {
        ...{ name: `node-${at}`, role: at < 3 ? 'controlplane' : 'worker', disk: { serial: `disk-${at}` } },
        ...{ mac: `52:54:00:00:${hex(high)}:${hex(low)}`, address: `10.0.${high}.${low}` },
        bmc: { address: `10.1.${high}.${low}` },
        patches: [{ inline: { machine: { nodeLabels: { position: `p${at}` } } } }],
      };
    }),
  });

const reporter = `process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  require('node:fs').writeSync(3, String((user + system) / 1e6));
});`;

try {
  await bundle(join(folder, 'lib'));
  await copyFile('package.json', join(folder, 'package.json'));
  await writeFile(join(folder, 'report.cjs'), reporter);
  let first: number | undefined;
  for (const count of [100, 1000, 2000]) {
    await writeFile(join(folder, 'rack.yaml'), rackOf(count));
    const { status, output } = spawnSync(
      process.execPath,
      ['--require', './report.cjs', 'lib/rackwright.js', 'validate'],
      {
        cwd: folder,
        stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
        encoding: 'utf8',
      },
    );
    if (status !== 0) throw new Error(`validate exited with ${String(status)}`);
    const seconds = Number(output[3]);
    first ??= seconds / count;
    console.log(
      `${String(count).padStart(5)} machines  ${seconds.toFixed(1)} s  per machine × ${(seconds / count / first).toFixed(2)}`,
    );
  }
} finally {
  await rm(folder, { recursive: true, force: true });
}
