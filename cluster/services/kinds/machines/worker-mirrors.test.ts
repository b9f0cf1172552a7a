import { describe, expect, it } from 'vitest';
import { registries } from '../../../../core/rack-spec/keys/registries.ts';
import { allTemplateObjects } from '../../../../test/catalog/all-services.ts';
import { crdProblems } from '../../../../test/catalog/crd-problems.ts';
import { rackWith } from '../../../../test/catalog/rack-with.ts';
import { digList, digText } from '../../../kube/kube-object.ts';

function filesWith(mirrors: object): Record<string, string | undefined> {
  const spec = { ...rackWith({ profile: 'full' }), registries: registries.parse({ mirrors }) };
  const template = allTemplateObjects(spec).find(({ kind }) => kind === 'KubeadmConfigTemplate')!;
  expect(crdProblems(template)).toEqual([]);
  const files = digList(template, 'spec', 'template', 'spec', 'files');
  return Object.fromEntries(files.map((one) => [digText(one, 'path') ?? '', digText(one, 'content')]));
}

const pulls = 'capabilities = ["pull", "resolve"]';

describe('workers of a tenant cluster', () => {
  it('try the mirrors of the rack before the upstream registry', () => {
    expect(filesWith({ 'quay.io': { endpoints: ['https://a.lab'] } })).toEqual({
      '/etc/containerd/certs.d/quay.io/hosts.toml': `[host]\n[host."https://a.lab"]\n${pulls}\noverride_path = false\n`,
    });
  });

  it('do not fall back to the upstream registry if the machines do not', () => {
    const endpoints = ['https://a.lab/v2/all', 'https://b.lab/v2/all'];
    const settings = `${pulls}\noverride_path = true\n`;
    expect(filesWith({ '*': { endpoints, overridePath: true, fallback: false } })).toEqual({
      '/etc/containerd/certs.d/_default/hosts.toml': `server = "${endpoints[1]}"\n${settings}[host]\n[host."${endpoints[0]}"]\n${settings}`,
    });
  });

  it('do not use mirrors in the machine network, which they cannot reach', () => {
    const closed = 'http://10.0.0.1:5000';
    const files = filesWith({
      'quay.io': { endpoints: [closed] },
      'ghcr.io': { endpoints: [closed, 'http://10.9.0.1:5000'] },
    });
    expect(Object.values(files)).toEqual([
      expect.stringMatching(/^\[host]\n\[host\."http:\/\/10\.9\.0\.1:5000"][^0]*$/),
    ]);
  });
});
