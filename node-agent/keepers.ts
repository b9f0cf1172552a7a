/** The programs that make volumes on a node: a word of their command line, and what is said when none has it. */
export const keepers = {
  linstor: { word: 'com.linbit.linstor.core.Satellite', absent: 'no satellite of LINSTOR runs here' },
  // Its controller is the same program, without this argument.
  openebs: { word: 'lvm-driver\0--nodeid', absent: 'no LVM driver of OpenEBS runs here' },
} as const;
