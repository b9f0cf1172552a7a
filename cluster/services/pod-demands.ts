import { unquoted } from './chart/template-text.ts';

/** What a pod of a service asks for; it never gets more memory than that, so that the quota of its tenant holds. */
export const demandsOf = ({ cpu, memory }: Readonly<Record<'cpu' | 'memory', string>>) => ({
  requests: { cpu, memory },
  limits: { memory },
});

/** Pods with these labels never share a node. */
export const oneANode = (matchLabels: Readonly<Record<string, string>>) => ({
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels } },
    ],
  },
});

/** In a template: whether it has more than one copy. */
export const hasCopies = unquoted('{{ gt (int .Values.replicas) 1 }}');

export const claimOf = (storage: string, storageClassName: string) => ({
  accessModes: ['ReadWriteOnce'],
  storageClassName,
  resources: { requests: { storage } },
});
