import { describe, expect, it } from 'vitest';
import { emptyRack, observe } from '../../../core/machines/rack.ts';
import { observationOf } from '../../../installer/preflight/testing/healthy-rack.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { parseRackFile } from '../../file/parse-rack-file.ts';
import { renderStarter } from '../render-starter.ts';
import { promptRack } from './prompt-rack.ts';
import { type Answers, runWizard } from './run-wizard.ts';

/** Four machines from 10.0.0.101 on. The last has disks with these serials; the others have one disk each. */
function machinesWith(serials: readonly string[]) {
  const observations = [1, 2, 3, 4].map((number) => {
    const seen = observationOf(number);
    const disks = (number === 4 ? serials : [`ONLY${number}`]).map((serial) => ({
      ...seen.disks[0]!,
      name: serial,
      serial,
    }));
    return { ...seen, disks, address: `10.0.0.10${number}`, addresses: [] };
  });
  return [
    ...observations
      .reduce((rack, observation) => observe(rack, { kind: 'talos', observation }), emptyRack)
      .machines.values(),
  ];
}

async function sit(typed: readonly string[], earlier: Answers = {}, serials = ['SMALL', 'LARGE']) {
  const known = {
    name: 'rack-1',
    talosVersion: 'v1.13.9',
    kubernetesVersion: 'v1.34.1',
    interfaceName: 'eth1',
    subnet: '10.0.0.0/24',
  };
  const [lines, said, kept] = [[...typed], [] as string[], { ...earlier }];
  const starter = await runWizard(promptRack({ ...known, machines: machinesWith(serials) }, '10.0.0.1'), earlier, {
    say: (line) => said.push(line),
    readLine: async () => lines.shift(),
    keep: async (answers) => void Object.assign(kept, answers),
  });
  return { said, kept, spec: starter && parseRackFile('rack.yaml', renderStarter(starter)).spec };
}

const usual = ['', '', '2', '', '', '', '', '10.0.0.10', ''];

describe('the wizard', () => {
  it('requires only a disk and the VIP, and proposes the rest of a valid rack file', async () => {
    const { spec } = await sit(usual);
    expect(spec?.machines.map(({ name }) => name)).toEqual(['cp-1', 'cp-2', 'cp-3', 'node-1']);
    expect(spec?.machines[3]).toMatchObject({ role: 'worker', address: '10.0.0.104', disk: { serial: 'LARGE' } });
  });

  it('uses answers instead of the defaults', async () => {
    const { spec } = await sit([
      '1, 2',
      '4',
      '1',
      'lab',
      '10.0.0.1',
      '10.0.0.1 9.9.9.9',
      '10.0.0.1',
      '10.0.0.10',
      '10.0.0.11',
    ]);
    expect(spec).toMatchObject({
      name: 'lab',
      network: { gateway: '10.0.0.1', nameservers: ['10.0.0.1', '9.9.9.9'], timeServers: ['10.0.0.1'] },
      machines: [
        { name: 'cp-1', address: '10.0.0.11', disk: { serial: 'SMALL' } },
        { name: 'node-1', address: '10.0.0.12' },
      ],
    });
  });

  it.each([
    [0, '1 2 3 4', []],
    [1, '1 2 2', []],
    [1, '7', [7]],
    [2, '', []],
    [2, '0', [1, 2]],
    [7, '10.0.0.1', ['10.0.0.1']],
    [8, '10.0.0.8', ['10.0.0.10', 'VIP']],
    [8, '10.0.0.253', ['10.0.0.255', '10.0.0.0/24']],
  ])('repeats question %i after "%s"', async (at, slip, values) => {
    const { said, spec } = await sit(usual.toSpliced(at, 0, slip));
    const { said: saidWithoutSlip } = await sit(usual);
    const objections = said.filter((line) => !saidWithoutSlip.includes(line));
    expect(objections).toHaveLength(1);
    for (const value of values) expect(objections[0]).toMatch(mentions(value));
    expect(spec).toEqual((await sit(usual)).spec);
  });

  it('resumes from any question', async () => {
    for (const at of usual.keys()) {
      const left = await sit(usual.slice(0, at));
      expect([left.spec, (await sit(usual.slice(at), left.kept)).spec]).toEqual([undefined, (await sit(usual)).spec]);
    }
  });

  it("prompts for a disk again if the machine's disks were reordered", async () => {
    expect((await sit([], (await sit(usual)).kept, ['LARGE', 'SMALL'])).spec).toBeUndefined();
  });
});
