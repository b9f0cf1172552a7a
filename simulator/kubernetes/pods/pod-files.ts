import { digList, digText, type KubeObject } from '../../../cluster/kube/kube-object.ts';
import type { KubeStore } from '../objects/kube-store.ts';

interface ProgramEnd {
  readonly exitCode: number;
  readonly printed: string;
}

/** Simulates `cp FROM TO` and `cat FILE` in a pod, for files on PVCs or from the downward API. */
export function runOnFiles(store: KubeStore, pod: KubeObject, command: readonly string[]): ProgramEnd {
  const [program = '', from = '', to = ''] = command;
  const text = readFile(store, pod, from);
  if (text === undefined) return { exitCode: 1, printed: `${program}: ${from}: No such file or directory\n` };
  if (program === 'cat') return { exitCode: 0, printed: text };
  const target = program === 'cp' ? volumeAt(store, pod, to) : undefined;
  target?.set(to, text);
  return target === undefined ? { exitCode: 127, printed: `${program} ${to}` } : { exitCode: 0, printed: '' };
}

function readFile(store: KubeStore, pod: KubeObject, path: string): string | undefined {
  const downwardItems = digList(mountedAt(pod, path), 'downwardAPI', 'items').find((item) =>
    path.endsWith(`/${digText(item, 'path') ?? ''}`),
  );
  if (digText(downwardItems, 'fieldRef', 'fieldPath') === 'metadata.uid') return pod.metadata.uid;
  return volumeAt(store, pod, path)?.get(path);
}

/** The files of the PVC mounted at a path. They outlive the pod. */
function volumeAt(store: KubeStore, pod: KubeObject, path: string): Map<string, string> | undefined {
  const name = digText(mountedAt(pod, path), 'persistentVolumeClaim', 'claimName') ?? '';
  const { uid } = store.find('v1', 'PersistentVolumeClaim', name, pod.metadata.namespace)?.metadata ?? {};
  if (uid === undefined) return undefined;
  const { volumes } = store.workloads;
  const content = volumes.get(uid) ?? new Map<string, string>();
  volumes.set(uid, content);
  return content;
}

function mountedAt(pod: KubeObject, path: string): unknown {
  const [container] = digList(pod, 'spec', 'containers');
  const mount = digList(container, 'volumeMounts').find((one) =>
    path.startsWith(`${digText(one, 'mountPath') ?? '?'}/`),
  );
  return digList(pod, 'spec', 'volumes').find((volume) => digText(volume, 'name') === digText(mount, 'name'));
}
