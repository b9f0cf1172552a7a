import { get, type RequestOptions } from 'node:https';
import { createInterface } from 'node:readline';
import { KubeConfig, type V1Pod } from '@kubernetes/client-node';

const serves = ({ metadata, status }: V1Pod) =>
  metadata?.deletionTimestamp === undefined &&
  (status?.conditions ?? []).some((one) => one.type === 'Ready' && one.status === 'True');
const appOf = ({ metadata }: V1Pod) => metadata?.labels?.['app'] ?? '';

/** Observes every pod change on the watch stream of an API server, without using Rackwright's code. */
export class PodWatcher {
  /** The lowest number of ready pods of each app, sampled whenever one of them stopped being ready. */
  readonly fewest = new Map<string, number>();
  /** The stream has ended, so later changes were missed. */
  isCutOff = false;
  #version = '0';
  readonly #pods = new Map<string | undefined, V1Pod>();

  async watch(kubeconfig: string): Promise<void> {
    const config = new KubeConfig();
    config.loadFromString(kubeconfig);
    const options: RequestOptions = {};
    await config.applyToHTTPSOptions(options);
    const cutOff = () => {
      this.isCutOff = true;
    };
    // The API server closes the watch of a slow reader. Resuming from the last resourceVersion misses nothing.
    const follow = () =>
      get(
        `${config.getCurrentCluster()?.server ?? ''}/api/v1/pods?watch=1&resourceVersion=${this.#version}`,
        options,
        (stream) => {
          createInterface(stream)
            .on('line', (line) => this.#note(JSON.parse(line) as { type: string; object: V1Pod }))
            .on('error', cutOff)
            .on('close', () => this.isCutOff || follow());
        },
      ).on('error', cutOff);
    follow();
  }

  /** The number of ready pods, of one app or of all. */
  serving(app?: string): number {
    return [...this.#pods.values()].filter((pod) => (app === undefined || appOf(pod) === app) && serves(pod)).length;
  }

  /** The apps of the pods on a node, including terminating pods. */
  appsOn(node: string): readonly string[] {
    return [...this.#pods.values()].filter(({ spec }) => spec?.nodeName === node).map(appOf);
  }

  #note({ type, object: pod }: { readonly type: string; readonly object: V1Pod }): void {
    if (type === 'ERROR') this.isCutOff = true;
    this.#version = pod.metadata?.resourceVersion ?? this.#version;
    const [uid, app] = [pod.metadata?.uid, appOf(pod)];
    const before = this.#pods.get(uid);
    if (type === 'DELETED') this.#pods.delete(uid);
    else this.#pods.set(uid, pod);
    if (before !== undefined && serves(before) && (type === 'DELETED' || !serves(pod)))
      this.fewest.set(app, Math.min(this.fewest.get(app) ?? Infinity, this.serving(app)));
  }
}
