import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadRackFile } from '../../rack/file/load-rack-file.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { isSameRackFile, locateRackFile, referToRackFile } from './rack-file-reference.ts';

const example = readFileSync('examples/three-nodes/rack.yaml', 'utf8').replace(/manifest: \S+/, 'manifest: flux.yaml');
const rackText = `${example}\npatches: { all: [{ file: patch.yaml }] }\n`;
const texts = {
  'rack.yaml': rackText,
  'patch.yaml': 'machine: { sysctls: { vm.swappiness: "10" } }',
  'flux.yaml': 'a',
  'rackwright.lock': 'b',
};

async function checkout(directory: string, changed: Readonly<Record<string, string>> = {}) {
  const files = new MemoryFiles();
  const all = { ...texts, ...changed };
  for (const [name, text] of Object.entries(all)) await files.writeAtomically(`${directory}/${name}`, text, 0o600);
  const { spec } = await loadRackFile({ file: 'rack.yaml', text: all['rack.yaml'], directory }, files);
  return { files, rack: { kind: 'InstallPlan', path: `${directory}/rack.yaml`, spec } as const };
}

const ci = await checkout('/ci');
const reference = await referToRackFile(ci.rack, '/ci/plans/monday.yaml', ci.files);

describe('the rack file of a plan', () => {
  it('is the same in another checkout, and with other comments', async () => {
    const { rack, files } = await checkout('/mine', { 'rack.yaml': `# Reviewed\n${rackText}` });
    expect(await isSameRackFile(reference, rack, files)).toBe(true);
  });

  it.each([
    ['rack.yaml', rackText.replace('name: rack-7', 'name: rack-8')],
    ['patch.yaml', 'machine: { sysctls: { vm.swappiness: "20" } }'],
    ['flux.yaml', 'other'],
    ['rackwright.lock', 'other'],
  ])('is not the same after a change to %s', async (name, text) => {
    const { rack, files } = await checkout('/ci', { [name]: text });
    expect(await isSameRackFile(reference, rack, files)).toBe(false);
  });

  it.each([
    ['moved with the checkout', '/mine/plans/monday.yaml', '/'],
    ['was downloaded into another folder', '/downloads/a/monday.yaml', '/mine'],
  ])('is found when the plan %s', async (_case, planFile, workingDirectory) => {
    const { files } = await checkout('/mine');
    expect(await locateRackFile(reference, { planFile, workingDirectory }, files)).toBe('/mine/rack.yaml');
  });
});
