import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Event } from '../core/event.ts';
import { millis } from '../core/values/millis.ts';
import type { RackPorts } from '../rack/run/open-rack.ts';
import { trueRandom } from '../talos/testing/true-random.ts';
import { MemoryFiles } from '../test/fakes/memory-files.ts';
import { VirtualClock } from '../test/fakes/virtual-clock.ts';
import { referToRackFile } from './plan-file/rack-file-reference.ts';
import { healthySpec } from './preflight/testing/healthy-rack.ts';
import { type ApplyOptions, runApply } from './run-apply.ts';

describe('apply', () => {
  it.each([
    ['of a check that protects data', { check: 'old-install', reason: 'lab' }],
    ['without a reason', { check: 'cpu', reason: ' ' }],
    ['for a machine that is not in the rack file', { check: 'cpu', machine: 'cp-9', reason: 'lab' }],
  ])('refuses a plan file with an override %s before it contacts any machine', async (_what, override) => {
    const files = new MemoryFiles();
    const never = new AbortController().signal;
    const events: Event[] = [];
    const rack = { rackFile: { file: 'rack.yaml', spec: healthySpec }, directory: '/rack' };
    const planned = { kind: 'InstallPlan', path: '/rack/rack.yaml', spec: healthySpec } as const;
    await files.writeAtomically(planned.path, readFileSync('examples/three-nodes/rack.yaml', 'utf8'), 0o600);
    const options = {
      ...rack,
      stateDirectory: '/state',
      identityPath: '/identity',
      planFile: 'plan.yaml',
      discoveryTimeout: millis(1),
      retry: [],
      emit: (event: Event) => void events.push(event),
      pause: never,
      stop: never,
      file: {
        made: '2026-09-11T10:00:00.000Z',
        kind: planned.kind,
        rackFile: await referToRackFile(planned, '/rack/plan.yaml', files),
        overrides: [override],
        facts: {},
        plan: { rack: healthySpec.name, digest: '', machines: [], steps: [] },
      },
    } as unknown as ApplyOptions;
    const exitCode = await runApply(options, {
      files,
      clock: new VirtualClock(),
      random: trueRandom,
      host: { name: 'laptop' },
    } as unknown as RackPorts);
    expect(exitCode).toBe(4);
    expect(events).toMatchObject([{ type: 'run.finished', fault: { code: 'installer/override-refused' } }]);
    expect(await files.readText('/state/journal.jsonl')).toBeUndefined();
  });
});
