import { describe, expect, it } from 'vitest';
import { talosRefused } from '../../../talos/wire/talos-faults.ts';
import { UpgradableRack } from '../../../test/fakes/cluster/upgradable-rack.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';

const outage = { outageBecause: 'Sunday' };
const worker = { only: ['node-1'] };

async function small(from: string, to: string) {
  const lab = await UpgradableRack.start(from, { controlPlanes: 1, workers: 1 });
  return { lab: lab.wants(to), talos: lab.talos('node-1') };
}

/** The result of a rollback, and whether it started any step. */
async function rollBack(lab: UpgradableRack, ...args: Parameters<UpgradableRack['rollback']>) {
  const before = lab.rack.journal.entries.length;
  const outcome = await lab.rollback(...args);
  const records = lab.rack.journal.entries.slice(before).map(({ record }) => record);
  return { outcome, started: records.flatMap((record) => (record.type === 'step.started' ? [record.step] : [])) };
}

describe('rollback', () => {
  it('shows both versions in its plan', async () => {
    const { lab, talos } = await small('v1.13.8', 'v1.13.9');
    await lab.upgrade(worker);
    expect([await lab.rollback('node-1'), talos.version, lab.cordoned()]).toEqual(['done', 'v1.13.8', []]);
    expect(lab.events.find(({ type }) => type === 'plan.proposed')).toMatchObject({
      plan: { machines: [{ changes: [{ before: mentioning('v1.13.9', 'a0000000'), after: 'v1.13.8' }] }] },
    });
  });

  it('does not drain a single-node cluster', async () => {
    const lab = await UpgradableRack.start('v1.13.8', { controlPlanes: 1, workers: 0 });
    await lab.wants('v1.13.9').upgrade(outage);
    expect(await rollBack(lab, 'cp-1')).toEqual({ outcome: 'agent/only-control-plane', started: [] });
    expect(await rollBack(lab, 'cp-1', outage)).toEqual({
      outcome: 'done',
      started: ['cordon/cp-1', 'rollback/cp-1', 'uncordon/cp-1', 'volumes-whole/cp-1'],
    });
    const planned = lab.events.flatMap((event) => (event.type === 'plan.proposed' ? event.plan.steps : []));
    expect(planned.map(({ id }) => id).filter((id) => /cordon|drain/.test(id))).toEqual([
      'cordon/cp-1',
      'uncordon/cp-1',
    ]);
  });

  it('refuses a machine that still runs the installed version, before the cordon', async () => {
    const { lab } = await small('v1.13.8', 'v1.13.8');
    await lab.rack.journal.append({ type: 'step.started', step: 'install/node-1', memory: { version: 'v1.13.8' } });
    await lab.rack.journal.append({ type: 'step.confirmed', step: 'install/node-1' });
    expect(await rollBack(lab, 'node-1')).toEqual({ outcome: 'agent/no-previous-version', started: [] });
    await lab.wants('v1.13.9').upgrade(worker);
    expect(await lab.rollback('node-1')).toBe('done');
  });

  it('warns about a machine of unknown history, and uncordons it when Talos refuses', async () => {
    const { lab } = await small('v1.13.8', 'v1.13.8');
    expect([await lab.rollback('node-1'), lab.cordoned()]).toEqual(['agent/no-previous-version', []]);
    expect(lab.warnings).toMatch(/node-1.*v1\.13\.8/);
  });
});

describe('rollback to an older minor', () => {
  it('first removes the probe that the upgrade added', async () => {
    const { lab, talos } = await small('v1.12.7', 'v1.13.9');
    const { gateway: _, ...network } = lab.rack.spec.network;
    lab.rack.spec = { ...lab.rack.spec, network };
    talos.hasGateway = false;
    await lab.upgrade(worker);
    expect(talos.config).toContain('TCPProbeConfig');
    expect([await lab.rollback('node-1'), talos.version, lab.cordoned()]).toEqual(['done', 'v1.12.7', []]);
    expect(talos.config).not.toContain('TCPProbeConfig');
  });

  const newer = '---\napiVersion: v1alpha1\nkind: TCPProbeConfig\nname: router\nendpoint: 10.0.0.1:22\n';

  it('is refused for a document that it cannot read, even with an override', async () => {
    const { lab, talos } = await small('v1.12.7', 'v1.13.9');
    await lab.upgrade(worker);
    talos.config += newer;
    const gateOverrides = new Map([['rollback-verified', 'a reason']]);
    expect(await rollBack(lab, 'node-1', { gateOverrides })).toEqual({
      outcome: 'agent/rollback-config-unreadable',
      started: [],
    });
  });

  it('is assumed if the previous version is unknown, unless the operator overrides that', async () => {
    const { lab, talos } = await small('v1.13.8', 'v1.13.9');
    await lab.upgrade(worker);
    await lab.forget('upgrade/node-1');
    talos.config += newer;
    expect(await rollBack(lab, 'node-1')).toEqual({ outcome: 'agent/rollback-unverified', started: [] });
    const gateOverrides = new Map([['rollback-verified', 'a patch release']]);
    expect([await lab.rollback('node-1', { gateOverrides }), talos.version]).toEqual(['done', 'v1.13.8']);
  });

  it("is refused for control planes after the plan's point of no return", async () => {
    const lab = await UpgradableRack.start('v1.13.9', { controlPlanes: 3, workers: 1 });
    await lab.wants('v1.14.5').upgrade({ only: ['cp-2'] });
    expect([await lab.rollback('cp-2'), lab.talos('cp-2').version]).toEqual(['done', 'v1.13.9']);
    expect(await lab.upgrade()).toBe('done');
    const last = lab.shutdowns.findLast(({ name }) => name.startsWith('cp-'))!.name;
    expect(lab.warnings).toMatch(new RegExp(`v1\\.14\\.5.* 3\\.7.* ${last}\\b`));
    expect(await rollBack(lab, 'cp-2')).toEqual({ outcome: 'agent/rollback-etcd-unreadable', started: [] });
    expect(await lab.rollback('node-1')).toBe('done');
  });
});

describe('rollback of a GRUB machine', () => {
  it.each(['this', 'another'])(
    'does not boot the failed version again after a fallback, from %s computer',
    async (where) => {
      const { lab, talos } = await small('v1.13.8', 'v1.13.9');
      Object.assign(talos, { isGrub: true, fallsBack: true });
      expect(await lab.upgrade(worker)).toBe('agent/fell-back');
      if (where === 'another') await lab.forget('upgrade/node-1');
      expect(await rollBack(lab, 'node-1')).toEqual({
        outcome: 'done',
        started: ['uncordon/node-1', 'volumes-whole/node-1'],
      });
      expect(talos.version).toBe('v1.13.8');
    },
  );

  it('succeeds if only the schematic changes, and does nothing when repeated', async () => {
    const { lab, talos } = await small('v1.13.9', 'v1.13.9');
    talos.isGrub = true;
    await lab.upgrade(worker);
    for (const _ of [1, 2]) expect([await lab.rollback('node-1'), talos.boot.schematic]).toEqual(['done', undefined]);
  });

  it('discards an image that was written and never booted', async () => {
    const { lab, talos } = await small('v1.13.8', 'v1.13.9');
    talos.isGrub = true;
    lab.intercept = () => ({ reboot: () => Promise.reject(talosRefused({ at: '', call: 'Reboot', reason: '' })) });
    await lab.upgrade(worker);
    expect([await lab.rollback('node-1'), talos.boot.next]).toEqual(['done', 'Talos-v1.13.8.efi']);
  });
});
