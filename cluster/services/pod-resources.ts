import { unquoted } from './chart/template-text.ts';

/** The resources of a service pod. The memory limit equals the request, so that the tenant's quota holds. */
export const podResources = ({ cpu, memory }: Readonly<Record<'cpu' | 'memory', string>>) => ({
  requests: { cpu, memory },
  limits: { memory },
});

/** Anti-affinity: pods with these labels never share a node. */
export const onePodPerNode = (matchLabels: Readonly<Record<string, string>>) => ({
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels } },
    ],
  },
});

/** A template expression: whether there is more than one replica. */
export const hasMultipleReplicas = unquoted('{{ gt (int .Values.replicas) 1 }}');

export const claimOf = (storage: string, storageClassName: string) => ({
  accessModes: ['ReadWriteOnce'],
  storageClassName,
  resources: { requests: { storage } },
});
