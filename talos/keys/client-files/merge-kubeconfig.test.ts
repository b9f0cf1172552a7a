import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { mentions } from '../../../test/fakes/mentions.ts';
import { mergeKubeconfig } from './merge-kubeconfig.ts';

const kubeconfig = (cluster: string, authority: string, key = 'K1') =>
  stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      { name: cluster, cluster: { server: 'https://10.0.0.10:6443', 'certificate-authority-data': authority } },
    ],
    users: [{ name: `admin@${cluster}`, user: { 'client-key-data': key } }],
    contexts: [{ name: `admin@${cluster}`, context: { cluster, namespace: 'default', user: `admin@${cluster}` } }],
    'current-context': `admin@${cluster}`,
  });

interface Entries {
  readonly clusters: readonly { readonly name: string }[];
  readonly users: readonly { readonly name: string; readonly user: unknown }[];
  readonly contexts: readonly { readonly name: string; readonly context: unknown }[];
}
const read = (text: string) => parse(text) as Entries;

describe('merging into an existing kubeconfig', () => {
  it('preserves other clusters and comments', () => {
    const { text, context } = mergeKubeconfig(`# mine\n${kubeconfig('home', 'CA1')}`, kubeconfig('rack-7', 'CA2'));
    expect(text).toMatch(/^# mine\n/);
    expect(context).toBe('admin@rack-7');
    expect(read(text)).toMatchObject({
      clusters: [{ name: 'home' }, { name: 'rack-7' }],
      contexts: [{ name: 'admin@home' }, { name: 'admin@rack-7' }],
      'current-context': 'admin@rack-7',
    });
  });

  it('replaces the old credentials of the same cluster', () => {
    const { text } = mergeKubeconfig(kubeconfig('rack-7', 'CA', 'old'), kubeconfig('rack-7', 'CA', 'new'));
    expect(read(text).users).toEqual([{ name: 'admin@rack-7', user: { 'client-key-data': 'new' } }]);
    expect(read(text).clusters).toHaveLength(1);
  });

  it('adds a numeric suffix if another cluster has the same name', () => {
    const { text, context } = mergeKubeconfig(
      kubeconfig('rack-7', 'CA1', 'theirs'),
      kubeconfig('rack-7', 'CA2', 'ours'),
    );
    expect(context).toBe('admin@rack-7-1');
    expect(read(text).users).toEqual([
      { name: 'admin@rack-7', user: { 'client-key-data': 'theirs' } },
      { name: 'admin@rack-7-1', user: { 'client-key-data': 'ours' } },
    ]);
    expect(read(text).contexts[1]?.context).toMatchObject({ cluster: 'rack-7-1', user: 'admin@rack-7-1' });
  });

  it.each(['clusters: [', 'just words'])('rejects a file that cannot be parsed: %s', (broken) => {
    expect(() => mergeKubeconfig(broken, kubeconfig('rack-7', 'CA'))).toThrow(mentions('kubeconfig'));
  });
});
