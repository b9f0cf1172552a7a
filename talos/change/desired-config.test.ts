import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { fixKnownConfigIssues } from '../config/patches/fix-known-issues.ts';
import { renderMachineConfig } from '../config/render-machine-config.ts';
import { exampleDisk, exampleRequest, exampleSpec } from '../testing/example-request.ts';
import { trueRandom } from '../testing/true-random.ts';
import { renderDesiredConfig } from './desired-config.ts';

const patches = (text: string) => ({ rack: { patches: { all: [{ inline: text }] } } });
const runningOf = (spec = exampleSpec(), disk = exampleDisk) =>
  renderMachineConfig({ ...exampleRequest('controlplane', spec), installDisk: disk });
const wanted = (running: string, spec = exampleSpec()) =>
  renderDesiredConfig(running, exampleRequest('controlplane', spec), trueRandom);

describe('renderDesiredConfig', () => {
  it.each(['v1.11.6', 'v1.12.7', 'v1.13.9', 'v1.14.1', 'v1.15.0'])(
    'finds no changes if the machine matches the rack file: %s',
    (talos) => {
      const spec = exampleSpec({ talos });
      const { changes, kubernetes } = wanted(runningOf(spec), spec);
      expect([changes, kubernetes]).toEqual([[], []]);
    },
  );

  it('keeps the document layout and install disk of the original install', () => {
    const network = { gateway: '10.0.0.1' };
    const running = runningOf(exampleSpec({ talos: 'v1.12.7', network }), { ...exampleDisk, serial: 'OTHER' });
    const { changes, config } = wanted(running, exampleSpec({ talos: 'v1.14.1', network }));
    expect(changes).toEqual([]);
    expect(config).toContain('serial: OTHER');
    expect(config).not.toContain('KubeletConfig');
  });

  it('keeps the probe on a Talos 1.11 machine, which newer versions need to report ready', () => {
    const machine = exampleSpec().machines[0]!;
    const spec = exampleSpec({ talos: 'v1.13.9' });
    const { config, mended } = fixKnownConfigIssues(runningOf(exampleSpec({ talos: 'v1.11.6' })), { spec, machine });
    expect(mended).toEqual([mentioning('Talos')]);
    expect(wanted(config, spec).changes).toEqual([]);
  });

  it('reports the one changed value and keeps all others', () => {
    const spec = exampleSpec(patches('machine: { sysctls: { vm.swappiness: "1" } }'));
    const { changes, config } = wanted(runningOf(), spec);
    expect(changes).toEqual([{ document: 'main', path: 'machine.sysctls.vm.swappiness', after: '1' }]);
    expect(wanted(config, spec).changes).toEqual([]);
  });

  it.each([
    { talos: 'v1.13.9', parts: 4 },
    { talos: 'v1.14.1', parts: 5 },
  ])('reports Kubernetes version changes but leaves them to the Kubernetes upgrade: $talos', ({ talos, parts }) => {
    const newer = { ...exampleSpec({ talos }), kubernetes: { version: 'v1.35.0' } };
    const { changes, kubernetes, config } = wanted(runningOf(exampleSpec({ talos })), newer);
    expect(changes).toEqual([]);
    expect(kubernetes).toContainEqual({ component: 'kube-apiserver', runs: 'v1.34.1', wanted: 'v1.35.0' });
    expect(kubernetes).toHaveLength(parts);
    expect(config).not.toContain('v1.35.0');
  });
});
