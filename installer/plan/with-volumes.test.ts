import { describe, expect, it } from 'vitest';
import type { Plan } from '../../core/plan/step.ts';
import { parseRackFile } from '../../rack/file/parse-rack-file.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { withVolumes } from './with-volumes.ts';

const text = (storage: string) => `
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: rack-7
talos: { version: v1.13.9 }
kubernetes: { version: v1.34.1 }
network: { interface: eth1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
boot: { uki: { amd64: a.efi } }
cluster: { cni: none }
machines:
  - { name: n1, role: controlplane, mac: '52:54:00:00:00:01', address: 10.0.0.1, disk: { serial: S1 }${storage} }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://r/x', tag: latest } }
platform: { profile: minimal, with: [loki] }`;

const done: RunOutcome = { kind: 'done', what: 'done' };
const usual = {
  installed: done as RunOutcome,
  pooled: done as RunOutcome,
  storage: ', storage: [{ serial: S2 }]',
  hadVolumes: false,
  isProven: true,
  isInterrupted: false,
};

async function up(overrides: Partial<typeof usual> = {}) {
  const { installed, pooled, storage, hadVolumes, isProven, isInterrupted } = { ...usual, ...overrides };
  const did: string[] = [];
  const rack = {
    options: { rackFile: parseRackFile('lab.yaml', text(storage)) },
    accessFiles: { kubeconfig: 'k' },
    cluster: {},
    memory: { hasVolumes: () => hadVolumes || (isProven && did.includes('pools')) },
    async execute(plan: Plan) {
      did.push(...plan.map(({ id }) => id).filter((id) => /storage|loki/.test(id)));
      return { failed: [], held: [], interrupted: isInterrupted };
    },
  } as unknown as OpenRack;
  const pools = {
    async work() {
      did.push('pools');
      return pooled;
    },
  };
  const outcome = await withVolumes({ steps: async () => [], work: async () => installed }, pools).work(rack);
  return { did, outcome };
}

describe('up with a platform that needs volumes', () => {
  const whole = ['pools', 'platform/storage', 'platform/loki'];

  it('creates the pools, and is done only when the layers that need them are ready', async () => {
    expect(await up()).toMatchObject({
      did: whole,
      outcome: { kind: 'done', what: expect.stringMatching(/^\D*Flux\D*$/) as string },
    });
    expect((await up({ isInterrupted: true })).outcome).toEqual({ kind: 'interrupted' });
  });

  it('resumes with the pools when an earlier run ended after the install', async () => {
    expect((await up({ installed: { kind: 'shown', steps: 0 } })).did).toEqual(whole);
  });

  it('reports what is still waiting when no volume could be tested', async () => {
    expect(await up({ isProven: false })).toMatchObject({
      did: ['pools'],
      outcome: {
        what: mentioning('Flux', 2),
        next: 'rackwright storage apply lab.yaml',
      },
    });
  });

  it('returns the outcome of the pool job when it does not complete', async () => {
    const pooled = { kind: 'failed', faults: [] } as const;
    expect(await up({ pooled })).toEqual({ did: ['pools'], outcome: pooled });
  });

  it.each<[string, Partial<typeof usual>]>([
    ['the install is not finished', { installed: { kind: 'interrupted' } }],
    ['the install was only shown', { installed: { kind: 'shown', steps: 3 } }],
    ['the rack file has no data disks', { storage: '' }],
    ['volumes already exist', { hadVolumes: true }],
  ])('leaves all data disks alone when %s', async (_, overrides) => {
    expect((await up(overrides)).did).toEqual([]);
  });
});
