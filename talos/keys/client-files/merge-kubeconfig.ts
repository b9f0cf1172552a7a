import { isMap, isSeq, parse, parseDocument, type YAMLMap } from 'yaml';
import { defineFault } from '../../../core/fault.ts';

const kubeconfigInvalid = defineFault<{ reason: string }>('talos/kubeconfig-unreadable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ reason }) => `Cannot parse the kubeconfig: ${reason}`,
  state: () => 'The file was not changed.',
  remedy: () => 'Fix the file, or write to a separate one with --file.',
});

interface Kubeconfig {
  readonly clusters: readonly { readonly name: string; readonly cluster: Record<string, unknown> }[];
  readonly users: readonly { readonly name: string; readonly user: unknown }[];
  readonly contexts: readonly { readonly name: string; readonly context: Record<string, unknown> }[];
}

/**
 * Merges one cluster, user and context into an existing kubeconfig and makes that context current. Other entries and
 * comments are preserved. Entries with the same name are replaced if they have the same CA; otherwise the new ones get
 * a numeric suffix. Throws `talos/kubeconfig-unreadable`.
 */
export function mergeKubeconfig(existing: string, ours: string): { text: string; context: string } {
  const { clusters, users, contexts } = parse(ours) as Kubeconfig;
  const [cluster, user, context] = [clusters[0], users[0], contexts[0]];
  if (cluster === undefined || user === undefined || context === undefined)
    throw new Error('the kubeconfig to merge must have a cluster, a user and a context');
  if (existing.trim() === '') return { text: ours, context: context.name };

  const document = parseDocument(existing, { logLevel: 'error' });
  const [problem] = document.errors;
  if (problem !== undefined) throw kubeconfigInvalid({ reason: problem.message.split('\n')[0] ?? '' });
  if (!isMap(document.contents)) throw kubeconfigInvalid({ reason: 'it is not a mapping' });

  const authority = 'certificate-authority-data';
  const entriesOf = (key: string): readonly YAMLMap[] => {
    const list = document.get(key);
    return isSeq(list) ? list.items.filter(isMap) : [];
  };
  const isFree = (name: string) =>
    entriesOf('clusters').every(
      (one) => one.get('name') !== name || one.getIn(['cluster', authority]) === cluster.cluster[authority],
    );
  let suffix = '';
  for (let number = 1; !isFree(`${cluster.name}${suffix}`); number += 1) suffix = `-${number}`;

  const put = (key: string, entry: { readonly name: string; readonly [key: string]: unknown }) => {
    if (!isSeq(document.get(key))) document.set(key, document.createNode([]));
    const at = entriesOf(key).findIndex((one) => one.get('name') === entry.name);
    if (at < 0) document.addIn([key], document.createNode(entry));
    else document.setIn([key, at], document.createNode(entry));
  };
  const names = { cluster: `${cluster.name}${suffix}`, user: `${user.name}${suffix}` };
  const name = `${context.name}${suffix}`;
  put('clusters', { ...cluster, name: names.cluster });
  put('users', { ...user, name: names.user });
  put('contexts', { name, context: { ...context.context, ...names } });
  document.set('current-context', name);
  return { text: document.toString({ lineWidth: 0 }), context: name };
}
