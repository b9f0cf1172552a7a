import { expect, it } from 'vitest';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { FollowConsole, MachinePower } from '../../pxe/index.ts';
import type { RackFile } from '../../rack/file/parse-rack-file.ts';
import { withFingerprints } from '../../rack/file/with-fingerprints.ts';
import { rackMemory } from '../../rack/memory/rack-memory.ts';
import { rackConsoles } from '../../rack/power/rack-consoles.ts';
import { readConsoles } from '../../rack/power/read-consoles.ts';
import { viewProofs } from '../../rack/run/approved-certificates.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { checkMachine } from '../preflight/run-checks.ts';
import { healthySpec, now, observationOf, rackOf, rackSubject } from '../preflight/testing/healthy-rack.ts';

const own = 'jDupenwv4TYNRBnEEFRzV99rO9+HI1m++gS2nGL282E=';
const another = 'R//TA3ksD+NetoBaa1r4/RuipwrpUS/qcgloAV9bdG4=';
const [entry] = healthySpec.machines as [MachineSpec];

/**
 * The plan and check results for a machine that presents a certificate and has printed the fingerprint `own` on its
 * console.
 */
async function evaluate(shown: string) {
  const spec = { ...healthySpec, machines: [entry] };
  const rackFile: RackFile = { file: 'rack.yaml', spec, place: () => ({ file: 'rack.yaml', path: '' }) };
  const rack = rackOf(observationOf(1, { fingerprint: shown }));
  const consoles = rackConsoles(new VirtualClock());
  const followConsole: FollowConsole = (onText, signal) => {
    onText(
      `[   90.808588] [talos] server certificate issued {"component": "x", "fingerprint": "${own}"}\r\n`,
      () => undefined,
    );
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve()));
  };
  consoles.follow(entry, { followConsole } as MachinePower);
  const { signal: pause } = new AbortController();
  const read = await readConsoles({ consoles, options: { rackFile, pause } as OpenRack['options'] }, rack);
  await consoles.close();

  const memory = rackMemory({
    entries: [],
    pastOf: () => ({ uncertain: false, confirmed: false }),
    append: async () => undefined,
  });
  const planned = { name: entry.name, role: entry.role, from: '10.0.0.101', address: entry.address, macs: [] };
  const plan = { rack: 'rack-7', digest: 'd', machines: [planned], steps: [] };
  const view = viewProofs(plan, { spec, rack, memory, consoles: read });
  const { spec: compared } = withFingerprints(rackFile, read, 'where none was given');
  const probes = { rack: rackSubject({}).probes, machines: new Map() };
  const results = checkMachine(entry.name, { spec: compared, rack, probes, overrides: [], now });
  const certificate = results.find(({ check }) => check === 'certificate')?.status;
  return { known: view.machines[0]?.known?.kind, certificate };
}

it('verifies a machine by the fingerprint on its serial console, without a manual comparison', async () => {
  expect(await evaluate(own)).toEqual({ known: 'proven', certificate: 'pass' });
});

it('sends no config to a machine whose certificate differs from its console', async () => {
  expect(await evaluate(another)).toEqual({ known: 'claimed', certificate: 'fail' });
});
