/** All that is used of the client library. Named here, so that its typed API, nine tenths of it, is left out of the command. */
export { Exec, KubeConfig } from '@kubernetes/client-node';
