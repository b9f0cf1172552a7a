/**
 * The only parts of the client library in use. Re-exporting them keeps its typed API, 90% of its size, out of the
 * bundle.
 */
export { Exec, KubeConfig } from '@kubernetes/client-node';
