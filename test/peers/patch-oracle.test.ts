import { resolve } from 'node:path';
import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { documentKinds, type FieldTable } from '../../talos/document/config-fields.ts';
import { talosContracts } from '../../talos/document/talos-contract.ts';
import { applyPatches } from '../../talos/patch/apply-patches.ts';
import { type PatchCase, patchCases } from './patch-cases.ts';
import { type PatchOracle, type PatchVerdict, patchOracle, patchOracles } from './patch-oracle.ts';

const count = 500;
const allKinds = ['', ...new Set(talosContracts.flatMap(documentKinds))];

/** The intended differences from Talos, identified by the error of each side. */
const accepted: readonly {
  readonly ours: RegExp;
  readonly talos: RegExp;
  readonly minors: string;
  readonly why: string;
}[] = [
  {
    ours: /lookup failed: .*\b([A-Z]\w+|main)\b/,
    talos: /^$/,
    minors: 'v1.11 v1.12 v1.13',
    why: 'Talos writes the delete directive into the config, which then cannot be loaded until a later patch removes it',
  },
];

describe.each(patchOracles)('Talos $talos', (version) => {
  const { minor } = version;
  let oracle: PatchOracle;
  let fields: FieldTable;

  beforeAll(async () => {
    oracle = await patchOracle(version);
    fields = (await oracle({ kinds: allKinds })).fields!;
  });

  const ours = ({ config, patches }: PatchCase): { text: string; refusal: string } => {
    try {
      const all = patches.map((text, at) => ({ file: `${at}`, text }));
      return { text: applyPatches(config, { all }, minor), refusal: '' };
    } catch (thrown) {
      if (thrown instanceof Fault && thrown.code === 'talos/patch-refused')
        return { text: '', refusal: thrown.message };
      throw thrown;
    }
  };

  const compare = async (cases: readonly PatchCase[]) => {
    const made = cases.map(ours);
    const { patches } = await oracle({ patches: cases.map((one, at) => ({ ...one, ours: made[at]!.text })) });
    let agreed = 0;
    for (const [at, verdict] of patches.entries()) {
      const { text, refusal } = made[at]!;
      if (isAccepted(refusal, verdict)) continue;
      const seen = [cases[at]!.config, ...cases[at]!.patches, `ours: ${refusal}`, text].join('\n=====\n');
      expect({ error: verdict.oursError, result: verdict.ours, isRefused: text === '' }, seen).toEqual({
        error: '',
        result: verdict.patched,
        isRefused: verdict.error !== '',
      });
      if (text !== '') agreed++;
    }
    return agreed;
  };

  const isAccepted = (refusal: string, { error, oursError }: PatchVerdict) =>
    accepted.some(
      (one) =>
        one.minors.includes(minor) &&
        one.ours.test(refusal) &&
        one.talos.test(error) &&
        one.talos.test(oursError || error),
    );

  it('has the fields in our field table', async () => {
    // `vitest --update` regenerates the table when a newer patch release changes the fields.
    const file = resolve('talos/document', `fields-${minor}.json`);
    await expect(`${JSON.stringify(fields, undefined, 2)}\n`).toMatchFileSnapshot(file);
  });

  it('applies and rejects generated patches as Rackwright does', async () => {
    const cases = fc.sample(patchCases(minor), { numRuns: count, seed: 4 });
    expect(await compare(cases)).toBeGreaterThan(count / 2);
  });

  it('accepts JSON patches only on a single-document config', async () => {
    const config = 'machine:\n  certSANs: [a, b]\n  sysctls:\n    a/b: "1"\n';
    const two = `${config}---\napiVersion: v1alpha1\nkind: KmsgLogConfig\nname: one\nurl: tcp://127.0.0.1:514\n`;
    const operations = [
      '[{"op": "add", "path": "/machine/certSANs/1", "value": "x"}]',
      '[{"op": "add", "path": "/machine/certSANs/-", "value": "x"}]',
      '[{"op": "add", "path": "/machine/certSANs/9", "value": "x"}]',
      '- op: replace\n  path: /machine/sysctls/a~1b\n  value: "2"\n- op: copy\n  from: /machine/sysctls/a~1b\n  path: /machine/sysctls/c\n',
      '[{"op": "move", "from": "/machine/certSANs/0", "path": "/machine/certSANs/1"}]',
      '[{"op": "remove", "path": "/machine/sysctls"}]',
      '[{"op": "remove", "path": "/machine/kubelet"}]',
      '[{"op": "add", "path": "/machine/kubelet/image", "value": "x"}]',
      '[{"op": "test", "path": "/machine/certSANs/0", "value": "a"}]',
      '[{"op": "test", "path": "/machine/certSANs/0", "value": "b"}]',
      '[{"op": "add", "path": "/machine/kubelets", "value": {}}]',
    ];
    const agreed = await compare(
      operations.flatMap((patch) => [config, two].map((text) => ({ config: text, patches: [patch] }))),
    );
    expect(agreed).toBe(6);
  });
});
