/** Standard names for gates whose released id misleads. The id stays in JSON and the journal; flags accept both. */
export const gateNames: ReadonlyMap<string, string> = new Map([
  ['api-survives', 'api-available'],
  ['backup-whole', 'backup-intact'],
  ['cluster-claim', 'cluster-lock'],
  ['etcd-bears', 'etcd-quorum-remains'],
  ['etcd-majority', 'etcd-quorum'],
  ['machine-well', 'machine-healthy'],
  ['neighbours', 'nodes-ready'],
  ['orders', 'pause-and-lock'],
  ['others-well', 'etcd-members-healthy'],
  ['predecessor-silent', 'predecessor-unreachable'],
  ['silent', 'unreachable'],
  ['still-silent', 'still-unreachable'],
  ['volumes-whole', 'volumes-in-sync'],
  ['whole-elsewhere', 'replicas-elsewhere'],
]);

/** The name under which a gate is shown. */
export const gateNameOf = (id: string): string => gateNames.get(id) ?? id;

/** The id of the gate with this name or id. */
export const gateIdOf = (typed: string): string => gateNames.entries().find(([, name]) => name === typed)?.[0] ?? typed;
