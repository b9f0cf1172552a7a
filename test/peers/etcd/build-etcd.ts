import { buildGo } from '../build-go.ts';

/** The path of etcd in the release that Talos runs. Debian's is too old for the watch cache of an API server. */
export const buildEtcd = (): Promise<string> => buildGo('etcd', { program: 'go.etcd.io/etcd/server/v3' });

/** The path of the program by which etcd's makers read and restore its snapshots. */
export const buildEtcdutl = (): Promise<string> => buildGo('etcd', { program: 'go.etcd.io/etcd/etcdutl/v3' });
