import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { selectComponents } from './select-components.ts';

/**
 * Warns about recommended platform settings that the rack file omits. They are off by default because they restart
 * storage or change the machine config of a running cluster. An explicit `false` is not reported.
 */
export function settingWarnings({ platform, cluster }: RackSpec): readonly string[] {
  const ids = new Set(selectComponents(platform, cluster.cni).components.map(({ id }) => id));
  const warnings: string[] = [];
  if (ids.has('linstor') && platform?.linstorTls === undefined)
    warnings.push('LINSTOR satellites accept any client: set platform.linstorTls to true, or to false to accept this');
  if (ids.has('monitoring') && platform?.monitoring?.etcd === undefined)
    warnings.push('etcd is not scraped: set platform.monitoring.etcd to true, or to false to accept this');
  return warnings;
}
