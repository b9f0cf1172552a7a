import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { Journal, type JournalRecord } from '../../core/journal/journal.ts';
import type { Disk } from '../../core/machines/machine.ts';
import type { PlannedMachine, PlanView } from '../../core/plan/plan-view.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import type { DiskId } from '../machines/matching/resolve-disk.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { type Approval, approvalTtl, approvePlan, requestApproval } from './approve-plan.ts';

const planned: PlannedMachine = {
  name: 'cp-1',
  role: 'controlplane',
  from: '10.0.0.101',
  address: '10.0.0.11',
  uuid: 'u-1',
  macs: ['52:54:00:00:00:01'],
};
const view: PlanView = { rack: 'lab', digest: 'd', machines: [planned, { ...planned, name: 'cp-2' }], steps: [] };
const disk = (name: string, serial: string, ...signatures: string[]) => {
  const found: Disk = { name: 'sda', path: '/dev/sda', sizeBytes: 1n, rotational: false, readOnly: false, signatures };
  return [name, { disk: found, id: `serial ${serial}` as DiskId }] as const;
};
const blank = new Map([disk('cp-1', 'S1')]);
const full = new Map([disk('cp-1', 'S1', 'gpt', 'ext4 on sda1')]);

async function desk(flags: Partial<Approval> = {}, answer: 'yes' | 'no' = 'no') {
  const time = new VirtualClock();
  let behind = 0;
  const clock = {
    now: () => new Date(time.now().getTime() - behind),
    sleep: (span: Millis) => time.sleep(span),
  };
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock });
  const reported: string[] = [];
  const emit = (event: Event) => {
    if (event.type === 'plan.doubted') reported.push(event.reason);
  };
  const prompts: (readonly string[])[] = [];
  const prompt: Approval['prompt'] = async (_plan, { needsTypedNames }) => {
    prompts.push(needsTypedNames);
    return answer;
  };
  const approval: Approval = { yes: false, confirm: [], prompt, ...flags };
  return {
    approval,
    clock,
    setBack: (span: Millis) => void (behind = span),
    journal,
    asked: prompts,
    told: reported,
    approve: (disks: typeof blank, plan = view, settings = {}) =>
      approvePlan(plan, disks, { memory: rackMemory(journal), approval, settings, clock, emit }),
  };
}

describe('approvePlan', () => {
  it('prompts and records the approval with the disk and its contents', async () => {
    const { approve, asked: prompts, journal } = await desk({}, 'yes');
    expect([...(await approve(blank))]).toEqual([['cp-1', 'serial S1']]);
    expect(prompts).toEqual([[]]);
    expect(journal.entries[0]?.record).toMatchObject({ disks: { 'cp-1': 'serial S1' }, found: { 'cp-1': 'nothing' } });
  });

  it('records nothing without approval', async () => {
    const { approve, journal } = await desk();
    await expect(approve(blank)).rejects.toMatchObject({ code: 'installer/not-approved', exitCode: 3 });
    expect(journal.entries).toEqual([]);
  });

  it('names the irreversible action when no disk is wiped', async () => {
    const { approval } = await desk({ yes: true });
    await expect(requestApproval(view, ['cp-1'], approval, 'gives up')).rejects.toThrow(mentions('gives up', 'cp-1'));
  });

  it('does not accept the rack name as confirmation for giving up a machine', async () => {
    const { approval } = await desk({ yes: true, confirm: ['lab'] });
    await expect(requestApproval(view, ['cp-1'], approval, 'gives up')).rejects.toMatchObject({
      code: 'installer/not-approved',
      remedy: expect.stringContaining('--confirm cp-1') as string,
    });
    expect(await requestApproval(view, ['cp-1'], { ...approval, confirm: ['cp-1'] }, 'gives up')).toBe('flags');
  });

  it.each<[string, Partial<Approval>, typeof blank, (readonly string[])[]]>([
    ['--yes is enough for blank disks', { yes: true }, blank, []],
    ['--yes is not enough for data loss', { yes: true }, full, [['cp-1']]],
    ['--confirm with the wrong name is not enough', { yes: true, confirm: ['lob'] }, full, [['cp-1']]],
    ['--yes with --confirm is enough', { yes: true, confirm: ['lab'] }, full, []],
    ['--confirm alone still prompts', { confirm: ['lab'] }, full, [[]]],
  ])('%s', async (_what, flags, disks, questions) => {
    const { approve, asked: prompts } = await desk(flags, 'yes');
    await approve(disks);
    expect(prompts).toEqual(questions);
  });

  it('prompts again only if something about the approved disk has changed', async () => {
    const { approve, asked: prompts } = await desk({}, 'yes');
    await approve(blank);
    await approve(blank);
    expect(prompts).toHaveLength(1);
    await approve(new Map([disk('cp-1', 'S2')]));
    expect(prompts).toHaveLength(2);
    await approve(new Map([disk('cp-1', 'S2', 'lvm2-pv')]));
    expect(prompts).toEqual([[], [], ['cp-1']]);
    await approve(new Map([disk('cp-1', 'S2', 'lvm2-pv'), disk('cp-2', 'S3')]));
    expect(prompts).toHaveLength(4);
  });

  it.each<[string, Partial<PlannedMachine>]>([
    ['UUID', { uuid: 'u-9' }],
    ['MAC address', { macs: ['52:54:00:00:00:09'] }],
    ['address', { address: '10.0.0.99' }],
    ['role', { role: 'worker' }],
  ])('prompts again for a machine with the same name and disk but a different %s', async (_what, other) => {
    const { approve, asked: prompts } = await desk({}, 'yes');
    await approve(full);
    await approve(full, { ...view, digest: 'e', machines: [{ ...planned, ...other }] });
    expect(prompts).toEqual([['cp-1'], ['cp-1']]);
  });

  it.each<[string, JournalRecord]>([
    ['its install is permitted again', { type: 'step.permitted', step: 'install/cp-1', reason: 'cp-1 is reset' }],
    ['the machine is reset', { type: 'step.started', step: 'reset/cp-1' }],
  ])('prompts again for the same disk and contents once %s', async (_what, record) => {
    const { approve, asked: prompts, journal } = await desk({}, 'yes');
    await approve(full);
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    await journal.append({ type: 'step.confirmed', step: 'install/cp-1' });
    await journal.append(record);
    expect([...(await approve(full))]).toEqual([['cp-1', 'serial S1']]);
    expect(prompts).toEqual([['cp-1'], ['cp-1']]);
  });

  it('prompts again with a warning if the certificate changed, even after the install started', async () => {
    const { approve, asked: prompts, told: reported, journal } = await desk({}, 'yes');
    const shows = (fingerprint: string): PlanView => ({ ...view, machines: [{ ...planned, fingerprint }] });
    await approve(blank, shows('X'));
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    await approve(new Map(), shows('X'));
    expect(prompts).toHaveLength(1);
    await approve(new Map(), shows('Y'));
    expect(prompts).toHaveLength(2);
    expect(reported).toEqual([mentioning('cp-1', 'Talos')]);
  });

  it('prompts without a warning for the certificate of a machine that replaces an installed one', async () => {
    const { approve, asked: prompts, told: reported, journal } = await desk({}, 'yes');
    const shows = (fingerprint: string): PlanView => ({ ...view, machines: [{ ...planned, fingerprint }] });
    await approve(blank, shows('X'));
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    await journal.append({ type: 'step.confirmed', step: 'install/cp-1' });
    await approve(blank, shows('Y'));
    expect([prompts.length, reported]).toEqual([2, []]);
  });

  it('does not accept --yes as a certificate comparison for control planes', async () => {
    const { approve, journal } = await desk({ yes: true });
    const claimed: PlannedMachine = { ...planned, fingerprint: 'X', known: { kind: 'claimed', because: 'it says so' } };
    await expect(approve(blank, { ...view, machines: [claimed] })).rejects.toMatchObject({
      code: 'installer/not-compared',
      remedy: expect.stringContaining('--fingerprint cp-1=') as string,
    });
    expect(journal.entries).toEqual([]);
    await approve(blank, { ...view, machines: [{ ...claimed, role: 'worker' }] });
    expect(journal.entries[0]?.record).toMatchObject({ certificates: { 'cp-1': 'X' } });
  });

  it('keeps an approval for a day, then prompts again with a warning', async () => {
    const { approve, asked: prompts, told: reported, clock } = await desk({}, 'yes');
    await approve(blank);
    await clock.sleep(approvalTtl);
    await approve(blank);
    expect([prompts, reported]).toEqual([[[]], []]);
    await clock.sleep(minutes(1));
    await approve(blank);
    expect(prompts).toEqual([[], []]);
    expect(reported).toEqual([expect.stringMatching(/^(?!.*Talos).*cp-1/)]);
    await approve(blank);
    expect(prompts).toHaveLength(2);
  });

  it('requires --confirm again for data loss approved more than a day ago', async () => {
    const confirm = ['lab'];
    const { approve, asked: prompts, clock, journal } = await desk({ yes: true, confirm });
    await approve(full);
    await clock.sleep(minutes(25 * 60));
    const { length } = journal.entries;
    confirm.pop();
    await expect(approve(full)).rejects.toMatchObject({ code: 'installer/not-approved' });
    expect([prompts, journal.entries.length]).toEqual([[['cp-1']], length]);
  });

  it('ignores an approval dated in the future', async () => {
    const { approve, asked: prompts, journal, setBack } = await desk({}, 'yes');
    await approve(blank);
    setBack(minutes(60));
    await approve(blank);
    expect([prompts.length, journal.entries.length]).toEqual([2, 2]);
  });

  it('resumes a started install however old the approval is', async () => {
    const { approve, asked: prompts, clock, journal } = await desk({}, 'yes');
    await approve(blank);
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    await clock.sleep(minutes(7 * 24 * 60));
    await approve(blank);
    expect(prompts).toHaveLength(1);
  });

  it('returns the disk of a machine outside the plan only if its install has started', async () => {
    const { approve, journal } = await desk({}, 'yes');
    await approve(new Map([disk('cp-1', 'S1'), disk('cp-2', 'S2')]));
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    expect([...(await approve(new Map()))]).toEqual([['cp-1', 'serial S1']]);
  });

  it('records the settings of the plan even without a prompt', async () => {
    const { approve, asked: prompts, journal } = await desk({}, 'yes');
    await approve(full, view, { 'network.nameservers': '10.0.0.1' });
    await approve(full, view, { 'network.nameservers': '10.0.0.5' });
    await approve(full, view, { 'network.nameservers': '10.0.0.5' });
    expect(prompts).toHaveLength(1);
    expect(journal.entries.map(({ record }) => record)).toMatchObject([
      { by: 'prompt', settings: { 'network.nameservers': '10.0.0.1' } },
      { by: 'an earlier run', disks: {}, settings: { 'network.nameservers': '10.0.0.5' } },
    ]);
    await approve(full, { ...view, digest: 'e' }, { 'network.nameservers': '10.0.0.5' });
    expect(journal.entries).toHaveLength(3);
  });

  it('does not prompt for data that an install in progress wrote to the approved disk', async () => {
    const { approve, asked: prompts, journal } = await desk({}, 'yes');
    await approve(blank);
    await journal.append({ type: 'step.started', step: 'install/cp-1' });
    await approve(full);
    expect(prompts).toHaveLength(1);
  });
});
