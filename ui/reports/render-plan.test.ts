import { describe, expect, it } from 'vitest';
import type { MachineProof, PlannedDisk } from '../../core/plan/plan-view.ts';
import { samplePlan } from '../testing/sample-run.ts';
import { renderPlan } from './render-plan.ts';

const withDisk = (writes: PlannedDisk) => ({
  ...samplePlan,
  machines: samplePlan.machines.slice(0, 1).map((machine) => ({ ...machine, writes })),
});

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
    expect(renderPlan({ ...samplePlan, gates: [{ ...gate, status: 'wait', says: 'node-9 is away' }] })).toContain(
      '!! nodes-ready delays cp-1: node-9 is away',
    );
    expect(renderPlan({ ...samplePlan, gates: [{ ...gate, status: 'pass' }] })).toContain('Gates passed');
    expect(renderPlan({ ...samplePlan, gates: [{ ...gate, status: 'pass', says: 'node-9 is away' }] })).toContain(
      '!! nodes-ready is overridden for cp-1: node-9 is away',
    );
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
    expect(text).toMatch(/writes \/dev\/sdb, serial S1, 1.92 TB\n.*\n +writes \/dev\/sdb, serial S2/);
    expect(text).toContain('4 disks will be written; no existing data was found.');
  });

  it('lists each gate once', () => {
    const gates = [{ id: 'checks', title: 'the machine is fit' }];
    const steps = samplePlan.steps.map((step) => (step.machine === undefined ? step : { ...step, gates }));
    expect(renderPlan({ ...samplePlan, steps })).toContain(
      'Gates, evaluated again right before their steps:\n  the machine is fit (2 steps)\n',
    );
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
    expect(known('proven')).toContain('    verified: a reason\n');
    expect(known('compared')).toContain('    verified by you: a reason\n');
    expect(known('trusted')).toContain('    trusted network: a reason\n');
    expect(known('trusted')).not.toContain('UNVERIFIED');
    expect(known('claimed')).toMatch(/!! UNVERIFIED: a reason.*!! UNVERIFIED: by approving.* cp-1,\s+node-1/s);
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
    expect(renderPlan(withDisk({ ...disk, wwid: 'naa.5000c500a1b2c3d4' }))).toContain('wwid naa.5000c500a1b2c3d4');
    expect(renderPlan(withDisk(disk))).toContain('no serial and no wwid');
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
    expect(text).toContain('1 disk will be written; no existing data was found.');
  });

  it('reports that an installed machine keeps its disk', () => {
    const machines = samplePlan.machines.map(({ writes: _, ...machine }) => machine);
    const text = renderPlan({ ...samplePlan, machines });
    expect(text).toContain('no disk is wiped: Talos is already installed');
    expect(text).toContain('No disk will be wiped.');
  });

  it('lists a wiped partition among the losses', () => {
    const wipesPartition = { label: 'EPHEMERAL', contents: 'etcd data' };
    const machines = samplePlan.machines
      .slice(0, 1)
      .map(({ writes: _, ...machine }) => ({ ...machine, wipesPartition }));
    const text = renderPlan({ ...samplePlan, machines });
    expect(text).toContain('!! DATA WILL BE LOST on 1 partition:\n   cp-1 EPHEMERAL: etcd data');
    expect(text).not.toMatch(/no disk/i);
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
    expect(text).toContain('    certificate c2hh\n');
    expect(text).toContain('    checks: 1 passed; unknown: memory\n');
    expect(text).toContain('    no disk is written: blocked by cpu\n');
    expect(text).toContain('    !! FAILED cpu: It has 0 cores.\n');
    expect(text).toContain('Use another.');
    expect(text).toContain('1 disk will be written');
  });

  it('shows overridden checks with the reason', () => {
    expect(text).toMatch(/Rack-wide checks:\n {4}overridden vip: It is taken\. Reason: it is mine\n/);
    expect(text).not.toContain('FAILED vip');
  });

  it('labels the duration as an estimate', () => {
    expect(text).toContain('estimate: 33 minutes)');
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
    expect(fresh).toContain('and 1 more value (see the plan file)');
    const change = withChanges([{ document: 'main', path: 'machine.sysctls.x', before: '1', after: '2' }]);
    expect(change).toContain('machine.sysctls.x - 1 + 2');
    expect(withChanges([])).toContain('config: no change');
  });
});
