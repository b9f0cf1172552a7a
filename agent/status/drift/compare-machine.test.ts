import { describe, expect, it } from 'vitest';
import { disk, healthySpec, observationOf } from '../../../installer/preflight/testing/healthy-rack.ts';
import { contractOf, digestConfig, renderMachineConfig } from '../../../talos/index.ts';
import { fakeSecrets as secrets } from '../../../talos/testing/fake-secrets.ts';
import { trueRandom as random } from '../../../talos/testing/true-random.ts';
import { compareMachine } from './compare-machine.ts';
import { requiredAction } from './difference.ts';

const [entry] = healthySpec.machines;
const observation = observationOf(1, {
  mode: 'configured',
  systemDisk: 'nvme0n1',
  addresses: [{ link: 'eno1', cidr: '10.0.0.11/24' }],
});
/** The machine as it was installed. */
const installDisk = disk('S1');
const config = renderMachineConfig({ spec: healthySpec, machine: entry!, secrets, link: 'eno1', installDisk });
const key = secrets.clusterSecret;
const sent = { values: digestConfig(config, { minor: contractOf('v1.13.9'), key }), replaced: {} };
const compare = (more: { spec?: object; entry?: object; observation?: object; config?: string; sent?: undefined }) =>
  compareMachine(
    { ...entry!, ...more.entry },
    { observation: { ...observation, ...more.observation }, config: more.config ?? config },
    { spec: { ...healthySpec, ...more.spec }, secrets, random, sent: 'sent' in more ? more.sent : sent },
  ).differences;

describe('compareMachine', () => {
  it('finds no drift on a machine that matches the rack file', () => {
    expect(compare({})).toEqual([]);
    expect(requiredAction([])).toBe('nothing');
  });

  it.each([
    { name: 'Talos', more: { spec: { talos: { version: 'v1.13.10' } } }, takes: 'upgrade' },
    { name: 'kubelet', more: { spec: { kubernetes: { version: 'v1.35.1' } } }, takes: 'upgrade' },
    {
      name: 'disk',
      more: { observation: { disks: [disk('S9'), disk('S1', { name: 'sdb' })] } },
      takes: 'install',
    },
    {
      name: 'address',
      more: { observation: { addresses: [{ link: 'eno1', cidr: '10.0.0.77/24' }] } },
      takes: 'install',
    },
    {
      name: 'machine.time',
      more: { spec: { patches: { all: [{ inline: { machine: { sysctls: { a: 'b' } } } }] } } },
      takes: 'apply',
    },
  ])('reports the action that a changed $name needs', ({ more, takes }) => {
    expect(requiredAction(compare(more))).toBe(takes);
  });

  it('distinguishes a rack file change from a change made on the machine', () => {
    const theirs = config.replace('debug: false', 'debug: true');
    expect(compare({ config: theirs })).toEqual([
      { part: 'config', what: 'debug', runs: 'true', wanted: 'false', takes: 'apply', changedBy: 'somebody' },
    ]);
    // Without a record of the last-applied config, the origin is unknown.
    expect(compare({ config: theirs, sent: undefined })[0]?.changedBy).toBe('unknown');
  });
});

describe('a change of the rack file is not taken for a manual edit', () => {
  const specWith = (bootTimeout: string) => ({
    ...healthySpec,
    patches: { all: [{ inline: `machine: { time: { bootTimeout: ${bootTimeout} } }` }] },
  });
  const applied = renderMachineConfig({ spec: specWith('2m'), machine: entry!, secrets, link: 'eno1', installDisk });

  it.each([
    ['after Talos has re-encoded the value', applied.replace('bootTimeout: 2m', 'bootTimeout: 2m0s'), false],
    ['if the journal has digests of the literal text', applied, true],
  ])('%s', (_when, running, isLiteral) => {
    const values = digestConfig(applied, { minor: 'v1.13', key, isLiteral });
    const options = { spec: specWith('3m'), secrets, random, sent: { values, replaced: {} } };
    expect(compareMachine(entry!, { observation, config: running }, options).differences).toMatchObject([
      { what: 'machine.time.bootTimeout', changedBy: 'rack-file' },
    ]);
  });
});
