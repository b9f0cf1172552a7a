import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseRackFile } from './parse-rack-file.ts';

const folder = join(import.meta.dirname, '../..', 'examples', 'three-nodes');

describe('examples/three-nodes', () => {
  it('is a valid rack file', () => {
    const { spec } = parseRackFile('rack.yaml', readFileSync(join(folder, 'rack.yaml'), 'utf8'));
    expect(spec.machines.filter((machine) => machine.role === 'controlplane')).toHaveLength(3);
  });

  it('lists the files that it needs next to it', () => {
    const { spec } = parseRackFile('rack.yaml', readFileSync(join(folder, 'rack.yaml'), 'utf8'));
    const readme = readFileSync(join(folder, 'README.md'), 'utf8');
    expect(readme).toContain(spec.boot.uki.amd64!.replace(/^.*\//, ''));
    expect(readme).toContain(spec.flux?.manifest.replace(/^.*\//, ''));
  });
});
