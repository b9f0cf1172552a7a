import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { RunProgram } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { diffConfigs } from '../../talos/index.ts';
import { fakeSecrets } from '../../talos/testing/fake-secrets.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { settingsOf } from '../memory/check-settings.ts';
import { loadFromMemory, refusalOf, smallRack } from './memory-rack.fixture.ts';
import { renderConfigs } from './render-configs.ts';

const rack = `${smallRack}patches: { all: [{ file: p.yaml }] }\n`;
const annotation = (value: string) => ({ 'p.yaml': `machine:\n  nodeAnnotations:\n    note: ${value}\n` });
const realConfig = (spec: RackSpec) =>
  renderConfigs(spec, 'cp-1', { secrets: fakeSecrets, inventory: [] })[0]?.text ?? '';
const mainOf = (spec: RackSpec): unknown => parseAllDocuments(realConfig(spec))[0]?.toJS();

/** Everything that is stored or shown: the spec and settings that are hashed, a diff, and the config for review. */
const visible = (spec: RackSpec) =>
  JSON.stringify([
    spec,
    settingsOf(spec),
    diffConfigs('', realConfig(spec), { minor: 'v1.13', random: trueRandom }),
    renderConfigs(spec, undefined),
  ]);

describe('variables in patches', () => {
  it.each(['canary', 'canary: #"x"\n- \\y', "canary'$&"])('are filled with %j, which stays hidden', async (value) => {
    const { spec } = await loadFromMemory(rack, annotation('${NOTE}'), { env: { NOTE: value } });
    expect(mainOf(spec)).toMatchObject({ machine: { nodeAnnotations: { note: value } } });
    expect(visible(spec)).not.toContain('canary');
  });

  it.each(['${NOTE}', '${NOTE:-x}'])('refuses %s without a value, at its line', async (text) => {
    expect((await refusalOf(rack, annotation(text))).places).toMatchObject([{ file: 'p.yaml', line: 3 }]);
  });

  it('can be escaped, and are left alone in scripts', async () => {
    const files = "  files: [{ op: create, path: /var/run.sh, content: 'echo ${HOME} $${X}' }]\n";
    const { spec } = await loadFromMemory(rack, { 'p.yaml': annotation('$${NOTE}')['p.yaml'] + files });
    expect(mainOf(spec)).toMatchObject({
      machine: { nodeAnnotations: { note: '${NOTE}' }, files: [{ content: 'echo ${HOME} $${X}' }] },
    });
  });

  it('become placeholders for review', async () => {
    const { spec } = await loadFromMemory(rack, annotation('${NOTE}'), { allowsMissing: true });
    expect(renderConfigs(spec, 'cp-1')[0]?.text).toContain('note: PLACEHOLDER');
  });

  it('fill the disk passphrase, which is kept off STATE', async () => {
    const text = `${smallRack}    encryption: { passphrase: '\${DISK}' }\n`;
    const { spec } = await loadFromMemory(text, {}, { env: { DISK: 'canary-disk' } });
    const systemDiskEncryption = {
      state: { keys: [{ nodeID: {} }] },
      ephemeral: { keys: [{ static: { passphrase: 'canary-disk' } }] },
    };
    expect(mainOf(spec)).toMatchObject({ machine: { systemDiskEncryption } });
    expect(visible(spec)).not.toContain('canary');
    expect((await refusalOf(text)).places).toMatchObject([{ path: 'machines[0].encryption.passphrase' }]);
  });
});

describe('files encrypted with sops', () => {
  const encrypted = (body: string) => `${body}sops:\n  mac: ENC[AES256_GCM,data:AA]\n`;
  const sops =
    (plain: string): RunProgram =>
    async ({ onOutput }) => {
      onOutput?.(plain, () => undefined);
      return { exitCode: 0, output: '' };
    };

  it('are applied as patches, and their values stay hidden', async () => {
    const files = { 'p.yaml': encrypted(annotation('ENC[a]')['p.yaml']) };
    const { spec } = await loadFromMemory(rack, files, { runProgram: sops(annotation('canary-sops')['p.yaml']) });
    expect(mainOf(spec)).toMatchObject({ machine: { nodeAnnotations: { note: 'canary-sops' } } });
    expect(visible(spec)).not.toContain('canary');
  });

  it('provide variables', async () => {
    const files = { ...annotation('${NOTE}'), 'v.yaml': encrypted('NOTE: ENC[b]\n') };
    const { spec } = await loadFromMemory(`${rack}variablesFile: v.yaml\n`, files, {
      runProgram: sops('NOTE: from-file\n'),
    });
    expect(mainOf(spec)).toMatchObject({ machine: { nodeAnnotations: { note: 'from-file' } } });
  });

  it('are refused as such if sops fails', async () => {
    const fault = await refusalOf(
      rack,
      { 'p.yaml': encrypted('a: ENC[c]\n') },
      { runProgram: async () => ({ output: 'not found' }) },
    );
    expect(fault).toMatchObject({ code: 'installer/sops-failed', exitCode: 4 });
  });
});
