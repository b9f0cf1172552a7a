/** Talos API client roles. `os:meta:writer` was added in Talos 1.13. */
export const talosRoles = ['os:admin', 'os:operator', 'os:reader', 'os:etcd:backup', 'os:meta:writer'] as const;
export type TalosRole = (typeof talosRoles)[number];
