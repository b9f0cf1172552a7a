import { expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { exampleSpec } from '../../testing/example-request.ts';
import { checkPatches } from './check-patches.ts';

it('rejects a patch that replaces the etcd CA, including through the EtcdCAConfig of Talos 1.15', () => {
  const patch = 'apiVersion: v1alpha1\nkind: EtcdCAConfig\nissuingCA: {cert: canary, key: canary}\n';
  const withoutSection = 'cluster: {etcd: {$patch: delete}}\n';
  for (const inline of [patch, `${withoutSection}---\n${patch}`]) {
    const spec = exampleSpec({ talos: 'v1.15.0', rack: { patches: { controlplane: [{ inline }] } } });
    const refused = checkPatches(spec, spec.machines[0]!).refused;
    expect(refused).toMatchObject([{ message: mentioning('EtcdCAConfig', 'rackwright secrets import') }]);
    expect(JSON.stringify(refused)).not.toContain('canary');
  }
});
