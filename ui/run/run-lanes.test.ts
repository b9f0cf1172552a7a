import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { millis } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { macOf, sampleFault, samplePlan, sampleRun, started, viewAfter } from '../testing/sample-run.ts';
import { type Lane, lanesOf } from './run-lanes.ts';
import type { RunView } from './run-view.ts';

const now = parseTimestamp('2026-09-11T10:02:00.250Z') ?? millis(0);
const show = (view: RunView) => lanesOf(view, now).map(textOf);
const textOf = ({ name, state, done, does, why }: Lane) =>
  `${state.ascii} ${name} ${done === undefined ? '' : `${done.count}/${done.of} `}${does}: ${why}`;

describe('the lanes of a run', () => {
  it('cover machines, rack-wide steps, unknown machines and the boot server, active first', () => {
    expect(show(viewAfter(...sampleRun))).toMatchInlineSnapshot(`
      [
        "* cp-1 0/1 Install Talos: the installer writes /dev/nvme0n1",
        "= 52:54:00:00:00:09 held: 10.0.0.109: not in the rack file",
        "@ eth1 serving boots: at 10.0.0.1; last talos-amd64.efi to 10.0.0.101, 91.2 MB",
        ". rack-7 0/1 next: Bootstrap etcd: ",
        "o node-1 0/1 next: Install Talos: ",
      ]
    `);
  });

  it('show the boot progress of each machine before there is a plan', () => {
    const boot: Event = { type: 'boot.decided', mac: macOf(1), machine: 'cp-1', firmware: 'BIOS', decision: 'iPXE' };
    expect(show(viewAfter(started, boot))).toMatchInlineSnapshot(`
      [
        "> cp-1 booting: BIOS: iPXE",
        ". node-1 not seen: ",
      ]
    `);
  });

  it('sort failed lanes first and finished lanes last', () => {
    const about = { title: 'Install Talos' };
    const lanes = show(
      viewAfter(
        started,
        { type: 'plan.proposed', plan: samplePlan },
        { type: 'step.done', step: 'install/cp-1', machine: 'cp-1', ...about, alreadyDone: false },
        { type: 'step.failed', step: 'install/node-1', machine: 'node-1', ...about, fault: sampleFault },
      ),
    );
    expect(lanes[0]).toBe(`! node-1 0/1 Install Talos: ${sampleFault.title}`);
    expect(lanes.at(-1)).toBe('+ cp-1 1/1 done: ');
  });

  it('do not mark a step as running because its machine runs', () => {
    const plan = { ...samplePlan, steps: samplePlan.steps.slice(0, 1) };
    const seen: Event = { type: 'machine.observed', machine: 'cp-1', address: '10.0.0.11', stage: 'running' };
    expect(show(viewAfter(started, seen, { type: 'plan.proposed', plan }))).toEqual([
      mentioning('. cp-1 0/1', 'Install Talos'),
    ]);
  });

  it('omit machines without steps in the plan', () => {
    const plan = { ...samplePlan, steps: samplePlan.steps.slice(0, 1) };
    expect(show(viewAfter(started, { type: 'plan.proposed', plan }))).toEqual([
      mentioning('. cp-1 0/1', 'Install Talos'),
    ]);
  });

  it('estimate the remaining time from step estimates minus elapsed time', () => {
    const steps = samplePlan.steps.map((step) => ({ ...step, estimatedMinutes: 5 }));
    const startEvent: Event = { type: 'step.started', step: 'install/cp-1', title: 'Install Talos', machine: 'cp-1' };
    const view = viewAfter(started, { type: 'plan.proposed', plan: { ...samplePlan, steps } }, startEvent);
    const left = lanesOf(view, now).map((lane) => [lane.name, Math.round((lane.left ?? 0) / 1000)]);
    expect(left).toEqual([
      ['cp-1', 182],
      ['rack-7', 300],
      ['node-1', 300],
    ]);
  });
});
