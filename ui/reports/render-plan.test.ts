import { describe, expect, it } from 'vitest';
import type { MachineProof, PlannedDisk } from '../../core/plan/plan-view.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { samplePlan } from '../testing/sample-run.ts';
import { renderPlan } from './render-plan.ts';

const withDisk = (writes: PlannedDisk) => ({
  ...samplePlan,
  machines: samplePlan.machines.slice(0, 1).map((machine) => ({ ...machine, writes })),
});

/** The lines that the sample plan does not have. */
function addedLines(text: string): string {
  const usual = renderPlan(samplePlan).split('\n');
  return text
    .split('\n')
    .filter((line) => !usual.includes(line))
    .join('\n');
}

describe('renderPlan', () => {
  it('shows each machine, the serial of its target disk, the data that is lost, and the steps', () => {
    expect(renderPlan(samplePlan)).toMatchInlineSnapshot(`
      "Plan 3f9c2a10b7d8 for rack-7

      cp-1 (controlplane): 10.0.0.101 -> 10.0.0.11
          uuid 4c4c4544-0042-3510-8052-b4c04f593101, mac 52:54:00:00:00:01
          writes /dev/nvme0n1, serial S64FNX0R900001, 480 GB SAMSUNG
            MZQL2480HCJR-00A07
          no existing data detected

      node-1 (worker): 10.0.0.102 -> 10.0.0.12
          uuid 4c4c4544-0042-3510-8052-b4c04f593102, mac 52:54:00:00:00:02
          writes /dev/sda, serial WD-WX42D70LAKF3, 1.92 TB
          !! DESTROYS existing data: gpt, ext4 on sda2, lvm2-pv on sda3

      Steps (each starts when its dependencies are done):
        1. cp-1, node-1: Install Talos
        2. Bootstrap etcd

      2 disks will be written.
      !! DATA WILL BE LOST on 1 disk:
         node-1 serial WD-WX42D70LAKF3: gpt, ext4 on sda2, lvm2-pv on sda3"
    `);
  });

  it('lists the gates that would block the run now, with their machines', () => {
    const gate = { gate: 'neighbours', title: '', isFinal: false, machines: ['cp-1'] };
    const withGate = (result: { status: 'wait' | 'pass'; says?: string }) =>
      addedLines(renderPlan({ ...samplePlan, gates: [{ ...gate, ...result }] }));
    expect(withGate({ status: 'wait', says: 'node-9 is away' })).toMatchInlineSnapshot(`
      "Gates that do not pass now:
        !! nodes-ready delays cp-1: node-9 is away"
    `);
    expect(withGate({ status: 'pass' })).toMatchInlineSnapshot(
      `"Gates passed (some can only be evaluated later, before their step)."`,
    );
    expect(withGate({ status: 'pass', says: 'node-9 is away' })).toMatchInlineSnapshot(`
      "Gates that do not pass now:
        !! nodes-ready is overridden for cp-1: node-9 is away"
    `);
  });

  it('names every disk of a pool', () => {
    const pool = ['S1', 'S2'].map((serial) => ({
      path: '/dev/sdb',
      serial,
      sizeBytes: '1920000000000',
      signatures: [],
    }));
    const machines = samplePlan.machines.map(({ writes: _, ...machine }) => ({ ...machine, pool }));
    const text = renderPlan({ ...samplePlan, machines });
    expect(addedLines(text)).toMatchInlineSnapshot(`
      "    writes /dev/sdb, serial S1, 1.92 TB
          writes /dev/sdb, serial S2, 1.92 TB
          writes /dev/sdb, serial S1, 1.92 TB
          writes /dev/sdb, serial S2, 1.92 TB
      4 disks will be written; no existing data was found."
    `);
  });

  it('lists each gate once', () => {
    const gates = [{ id: 'checks', title: 'the machine is fit' }];
    const steps = samplePlan.steps.map((step) => (step.machine === undefined ? step : { ...step, gates }));
    expect(addedLines(renderPlan({ ...samplePlan, steps }))).toMatchInlineSnapshot(`
      "Gates, evaluated again right before their steps:
        the machine is fit (2 steps)"
    `);
  });

  it('shows how each machine was verified, and repeats unverified ones at the prompt', () => {
    const known = (kind: MachineProof['kind']) =>
      renderPlan({
        ...samplePlan,
        machines: samplePlan.machines.map((machine) => ({
          ...machine,
          fingerprint: 'X',
          known: { kind, because: 'a reason' },
        })),
      });
    expect(addedLines(known('proven'))).toMatchInlineSnapshot(`
      "    certificate X
          verified: a reason
          certificate X
          verified: a reason"
    `);
    expect(addedLines(known('compared'))).toMatchInlineSnapshot(`
      "    certificate X
          verified by you: a reason
          certificate X
          verified by you: a reason"
    `);
    expect(addedLines(known('trusted'))).toMatchInlineSnapshot(`
      "    certificate X
          trusted network: a reason
          certificate X
          trusted network: a reason"
    `);
    expect(addedLines(known('claimed'))).toMatchInlineSnapshot(`
      "    certificate X
          !! UNVERIFIED: a reason; compare the certificate fingerprint with the one
            on its console
          certificate X
          !! UNVERIFIED: a reason; compare the certificate fingerprint with the one
            on its console
      !! UNVERIFIED: by approving, you confirm that the certificates of cp-1,
        node-1 match those on their consoles."
    `);
  });

  it('fits 80 columns with long names', () => {
    const long = 'x'.repeat(200);
    const plan = {
      ...samplePlan,
      machines: samplePlan.machines.map((machine) => ({
        ...machine,
        name: long,
        macs: Array.from({ length: 12 }, () => '52:54:00:00:00:01'),
        writes: { path: `/dev/${long}`, serial: long, model: long, sizeBytes: '1', signatures: [long, long] },
      })),
      steps: samplePlan.steps.map((step) => ({ ...step, machine: long, title: `${long} ${long}` })),
    };
    for (const line of renderPlan(plan).split('\n')) expect(line.length).toBeLessThan(80);
  });

  it('never truncates a serial number', () => {
    const serial = Array.from({ length: 30 }, (_, index) => `S${index}-`).join('');
    const text = renderPlan(withDisk({ path: '/dev/sda', serial, sizeBytes: '1', signatures: [] }));
    expect(text.replaceAll(/\s/g, '')).toContain(serial);
  });

  it('falls back to the WWID, and reports a disk that has neither', () => {
    const disk = { path: '/dev/sda', sizeBytes: '1', signatures: [] };
    expect(renderPlan(withDisk({ ...disk, wwid: 'naa.5000c500a1b2c3d4' }))).toContain('naa.5000c500a1b2c3d4');
    expect(addedLines(renderPlan(withDisk(disk)))).toMatchInlineSnapshot(`
      "    writes /dev/sda, no serial and no wwid (/dev/sda), 1 B
      1 disk will be written; no existing data was found."
    `);
  });

  it('warns of data loss twice, the second time after the steps', () => {
    const lines = renderPlan(samplePlan).split('\n');
    const loud = lines.flatMap((line, index) => (line.includes('!!') ? [index] : []));
    expect(loud).toHaveLength(2);
    expect(loud[1]).toBeGreaterThan(lines.findIndex((line) => line.includes('Bootstrap etcd')));
  });

  it('does not warn for blank disks', () => {
    const text = renderPlan(withDisk({ path: '/dev/sda', serial: 'A', sizeBytes: '1', signatures: [] }));
    expect(text).not.toContain('!!');
    expect(addedLines(text)).toMatchInlineSnapshot(`
      "    writes /dev/sda, serial A, 1 B
      1 disk will be written; no existing data was found."
    `);
  });

  it('reports that an installed machine keeps its disk', () => {
    const machines = samplePlan.machines.map(({ writes: _, ...machine }) => machine);
    const text = renderPlan({ ...samplePlan, machines });
    expect(addedLines(text)).toMatchInlineSnapshot(`
      "    no disk is wiped: Talos is already installed
          no disk is wiped: Talos is already installed
      No disk will be wiped."
    `);
  });

  it('lists a wiped partition among the losses', () => {
    const wipesPartition = { label: 'EPHEMERAL', contents: 'etcd data' };
    const machines = samplePlan.machines
      .slice(0, 1)
      .map(({ writes: _, ...machine }) => ({ ...machine, wipesPartition }));
    const text = renderPlan({ ...samplePlan, machines });
    expect(text).toMatchInlineSnapshot(`
      "Plan 3f9c2a10b7d8 for rack-7

      cp-1 (controlplane): 10.0.0.101 -> 10.0.0.11
          uuid 4c4c4544-0042-3510-8052-b4c04f593101, mac 52:54:00:00:00:01
          wipes partition EPHEMERAL
          !! DESTROYS existing data: etcd data

      Steps (each starts when its dependencies are done):
        1. cp-1, node-1: Install Talos
        2. Bootstrap etcd

      !! DATA WILL BE LOST on 1 partition:
         cp-1 EPHEMERAL: etcd data"
    `);
  });

  it('is plain ASCII even if a disk model is not', () => {
    const disk = { path: '/dev/sda', serial: 'A\u001b[2J', model: 'Größe…', sizeBytes: '1', signatures: ['a\nb'] };
    expect(renderPlan(withDisk(disk))).toMatch(/^[ -~\n]*$/);
  });
});

describe('renderPlan with checks', () => {
  const checked = {
    ...samplePlan,
    estimatedMinutes: 33,
    machines: samplePlan.machines.map((machine) => {
      if (machine.name !== 'node-1') return { ...machine, fingerprint: 'c2hh' };
      const { writes: _, ...rest } = machine;
      return { ...rest, blockedBy: ['cpu'] };
    }),
    checks: [
      { check: 'vip', status: 'fail', says: 'It is taken.', hint: 'Choose another.', override: 'it is mine' },
      { check: 'cpu', machine: 'cp-1', status: 'pass', says: 'It has 16 cores.' },
      { check: 'memory', machine: 'cp-1', status: 'unknown', says: 'Not known.', hint: 'Look.' },
      { check: 'cpu', machine: 'node-1', status: 'fail', says: 'It has 0 cores.', hint: 'Use another.' },
    ] as const,
  };
  const text = renderPlan(checked);

  it('shows failed checks with their remedy per machine, and counts the rest', () => {
    expect(text).toMatchInlineSnapshot(`
      "Plan 3f9c2a10b7d8 for rack-7

      cp-1 (controlplane): 10.0.0.101 -> 10.0.0.11
          uuid 4c4c4544-0042-3510-8052-b4c04f593101, mac 52:54:00:00:00:01
          certificate c2hh
          writes /dev/nvme0n1, serial S64FNX0R900001, 480 GB SAMSUNG
            MZQL2480HCJR-00A07
          no existing data detected
          checks: 1 passed; unknown: memory

      node-1 (worker): 10.0.0.102 -> 10.0.0.12
          uuid 4c4c4544-0042-3510-8052-b4c04f593102, mac 52:54:00:00:00:02
          no disk is written: blocked by cpu
          !! FAILED cpu: It has 0 cores.
             Use another.
          checks: 0 passed

      Rack-wide checks:
          overridden vip: It is taken. Reason: it is mine
          checks: 0 passed

      Steps (each starts when its dependencies are done; estimate: 33 minutes):
        1. cp-1, node-1: Install Talos
        2. Bootstrap etcd

      1 disk will be written; no existing data was found."
    `);
  });

  it('shows overridden checks with the reason', () => {
    expect(text).toMatch(mentions('vip', 'It is taken.', 'it is mine'));
    expect(text).not.toMatch(/!!.*vip/);
  });

  it('shows the key values of a new config, and every value of a change', () => {
    const withChanges = (changes: { document: string; path: string; before?: string; after?: string }[]) =>
      renderPlan({ ...samplePlan, machines: samplePlan.machines.slice(0, 1).map((one) => ({ ...one, changes })) });
    const fresh = withChanges([
      { document: 'main', path: 'machine.type', after: 'controlplane' },
      { document: 'main', path: 'machine.token', after: '(secret 1a2b)' },
    ]);
    expect(fresh).toContain('machine.type controlplane');
    expect(fresh).not.toContain('machine.token');
    expect(addedLines(fresh)).toMatchInlineSnapshot(`
      "    new machine config:
            machine.type controlplane
            and 1 more value (see the plan file)
      1 disk will be written; no existing data was found."
    `);
    const change = withChanges([{ document: 'main', path: 'machine.sysctls.x', before: '1', after: '2' }]);
    expect(change).toContain('machine.sysctls.x - 1 + 2');
    expect(addedLines(withChanges([]))).toMatchInlineSnapshot(`
      "    config: no change
      1 disk will be written; no existing data was found."
    `);
  });
});
