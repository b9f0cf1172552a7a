import { dig, type KubeObject } from '../../cluster/kube/kube-object.ts';

/** The status of an Established CustomResourceDefinition. */
export function establishedStatus(definition: KubeObject, now: string): object {
  const condition = (type: string, reason: string, message: string) => ({
    ...{ type, status: 'True', reason, message, lastTransitionTime: now },
  });
  return {
    acceptedNames: dig(definition, 'spec', 'names'),
    conditions: [
      condition('NamesAccepted', 'NoConflicts', 'no conflicts found'),
      condition('Established', 'InitialNamesAccepted', 'the initial names have been accepted'),
    ],
  };
}
