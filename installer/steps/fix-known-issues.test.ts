import { describe, expect, it } from 'vitest';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { renderMachineConfig, type TalosClient } from '../../talos/index.ts';
import { exampleRequest, exampleSpec } from '../../talos/testing/example-request.ts';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { fixKnownIssues } from './fix-known-issues.ts';

const spec = exampleSpec({ network: { gateway: '10.0.0.1' } });
const past = { uncertain: false, confirmed: false };
const { signal } = new AbortController();

describe('fixKnownIssues', () => {
  it('fixes only the machine that an earlier version configured, without a reboot, and is then done', async () => {
    const configs = new Map(
      (['controlplane', 'worker'] as const).map((role) => {
        const request = exampleRequest(role, spec);
        return [request.machine.name, renderMachineConfig(request)];
      }),
    );
    const deaf = 'advertisedSubnets:\n      - 10.0.0.0/24\n      - "!10.0.0.10/32"';
    configs.set('node-1', configs.get('node-1')!.replace('subnet: 10.0.0.0/24', deaf));
    const sent: string[] = [];
    const reported: string[] = [];
    const step = fixKnownIssues({
      spec,
      after: [],
      recordConfig: async (name) => void sent.push(`${name} kept`),
      warn: (remark) => void reported.push(remark),
      talos: (entry: MachineSpec, use) =>
        use({
          cosiGet: async () => ({ spec: configs.get(entry.name) }) as never,
          applyConfiguration: async ({ config, mode }) => {
            sent.push(`${entry.name} ${mode}`);
            configs.set(entry.name, config);
            return { mode, details: 'Applied configuration without a reboot', warnings: [] };
          },
        } satisfies Pick<TalosClient, 'cosiGet' | 'applyConfiguration'>),
    });
    expect(await step.check(past, signal)).toMatchObject({
      kind: 'todo',
      reason: mentioning('node-1', 'etcd', 'VIP'),
    });
    await applyStep(step);
    expect(sent).toEqual(['node-1 kept', 'node-1 NO_REBOOT']);
    expect(reported).toEqual([mentioning('node-1', 'etcd', 'VIP')]);
    expect(await step.check(past, signal)).toEqual({ kind: 'done' });
  });

  it('waits for a machine whose config is not available yet', async () => {
    const client = { cosiGet: async () => undefined } as unknown as TalosClient;
    const step = fixKnownIssues({
      spec,
      after: [],
      recordConfig: async () => undefined,
      warn: () => undefined,
      talos: (_entry, use) => use(client),
    });
    await expect(step.check(past, signal)).rejects.toMatchObject({ kind: 'environment' });
  });
});
