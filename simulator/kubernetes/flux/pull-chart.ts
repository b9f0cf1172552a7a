import { dig, digText, type KubeObject } from '../../../cluster/kube/kube-object.ts';
import type { KubeStore } from '../objects/kube-store.ts';
import type { Outcome } from './flux-reconcile.ts';

/** Reconciles a HelmChart without fetching anything: it is ready once its repository has an artifact. */
export function pullChart(chart: KubeObject, store: KubeStore): Outcome {
  const of = (...path: string[]) => digText(chart, 'spec', ...path) ?? '';
  const [kind, name] = [of('sourceRef', 'kind'), of('sourceRef', 'name')];
  const artifact = dig(store.find(chart.apiVersion, kind, name, chart.metadata.namespace), 'status', 'artifact');
  if (artifact === undefined) {
    const message = `no artifact available for ${kind} source '${name}'`;
    return {
      ready: false,
      status: {},
      conditions: [{ type: 'Ready', status: 'False', reason: 'NoSourceArtifact', message }],
    };
  }
  const message = `pulled '${of('chart')}' chart with version '${of('version')}'`;
  return {
    ready: true,
    status: { artifact: { ...artifact, revision: of('version') } },
    conditions: [{ type: 'Ready', status: 'True', reason: 'ChartPullSucceeded', message }],
    inProgress: [{ type: 'Ready', status: 'Unknown', reason: 'Progressing', message: 'building artifact' }],
  };
}
