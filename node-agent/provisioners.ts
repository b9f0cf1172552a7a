/**
 * The processes that provision volumes on a node: a substring of their command line, and the message if none is
 * running.
 */
export const provisioners = {
  linstor: { word: 'com.linbit.linstor.core.Satellite', absent: 'no LINSTOR satellite is running on this node' },
  // The OpenEBS controller is the same binary without this argument.
  openebs: { word: 'lvm-driver\0--nodeid', absent: 'no OpenEBS LVM driver is running on this node' },
} as const;
