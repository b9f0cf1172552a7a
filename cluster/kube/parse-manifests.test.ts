import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { parseManifests } from './parse-manifests.ts';

const faultOf = (text: string): Fault => {
  try {
    parseManifests(text, 'install.yaml');
  } catch (thrown) {
    if (thrown instanceof Fault) return thrown;
    throw thrown;
  }
  throw new Error('no fault');
};

const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;

describe('parseManifests', () => {
  it('returns the objects of all documents in order and skips empty ones', () => {
    const text = `# head\n---\n${configMap('a')}---\n---\n# only a comment\n---\n${configMap('b')}`;
    expect(parseManifests(text, 'f').map((object) => object.metadata.name)).toEqual(['a', 'b']);
  });

  it('returns the items of a List', () => {
    const list = JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }],
    });
    expect(parseManifests(list, 'f')).toEqual([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }]);
  });

  it('returns nothing for an empty file', () => {
    expect(parseManifests('', 'f')).toEqual([]);
  });

  it.each([
    ['just text', mentions('Kubernetes')],
    ['- a\n- b', mentions('Kubernetes')],
    ['kind: ConfigMap\nmetadata: {name: a}', mentions('apiVersion')],
    ['apiVersion: v1\nmetadata: {name: a}', mentions('kind')],
    ['apiVersion: v1\nkind: ConfigMap', mentions('ConfigMap', 'metadata.name')],
    ['apiVersion: v1\nkind: ConfigMap\nmetadata: {name: 7}', mentions('ConfigMap', 'metadata.name')],
    ['apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: []}', mentions('metadata.namespace')],
    ['a: [', mentions('BAD_INDENT')],
  ])('refuses %j and reports the position', (document, why) => {
    const fault = faultOf(`${configMap('a')}---\n${document}\n`);
    expect(fault.code).toBe('kube/not-a-manifest');
    expect(fault.message).toMatch(mentions('install.yaml', 2));
    expect(fault.message).toMatch(why);
    expect(fault.places[0]?.line).toBeGreaterThanOrEqual(6);
  });

  it('returns objects or its own fault for any text', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 60 }), (text) => {
        try {
          for (const object of parseManifests(text, 'f')) expect(object.metadata.name).not.toBe('');
        } catch (thrown) {
          expect(thrown).toBeInstanceOf(Fault);
        }
      }),
    );
  });
});
