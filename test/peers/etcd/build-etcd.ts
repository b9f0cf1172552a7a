import { buildGo } from '../build-go.ts';

/** Builds the etcd release that Talos runs. Debian's is too old for the API server's watch cache. */
export const buildEtcd = (): Promise<string> => buildGo('etcd', { program: 'go.etcd.io/etcd/server/v3' });

/** Builds etcdutl, the upstream tool that reads and restores snapshots. */
export const buildEtcdutl = (): Promise<string> => buildGo('etcd', { program: 'go.etcd.io/etcd/etcdutl/v3' });
