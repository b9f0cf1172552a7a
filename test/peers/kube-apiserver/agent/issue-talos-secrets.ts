import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { rackwrightNamespace } from '../../../../cluster/catalog/cluster-agent/names.ts';
import { dig, digList, type KubeClient } from '../../../../cluster/index.ts';
import { expectExit } from '../../../sim/harness/expect-exit.ts';
import type { TestRack } from '../../../sim/harness/start-test-rack.ts';

/**
 * Does the work of Talos' controller (kubeaccess/serviceaccount/crd_controller.go): each `talos.dev` ServiceAccount gets
 * a Secret of the same name, with a talosconfig for its roles whose only endpoint is a Service.
 */
export async function issueTalosSecrets(testRack: TestRack, kube: KubeClient): Promise<void> {
  for (const account of await kube.list('talos.dev/v1alpha1', 'ServiceAccount', rackwrightNamespace)) {
    const roles = digList(account, 'spec', 'roles').flatMap((role) => ['--role', String(role)]);
    expectExit(await testRack.run(['talosconfig', ...roles, '--file', 'issued'], { isPlain: true }), 0);
    const { ca, crt, key } = dig(parse((await testRack.file('issued')).text), 'contexts', 'demo') as Record<
      string,
      string
    >;
    await rm(join(testRack.folder, 'issued'));
    const config = { context: 'default', contexts: { default: { endpoints: ['talos.default'], ca, crt, key } } };
    await kube.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: account.metadata.name, namespace: rackwrightNamespace },
      data: { config: btoa(stringify(config, { indent: 4, lineWidth: 0 })) },
    });
  }
}
