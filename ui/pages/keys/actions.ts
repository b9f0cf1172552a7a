import type { PageName, PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';

/** What an action applies to. */
export interface Target {
  readonly machines: readonly string[];
  readonly rackFile: string;
  /** The selected row. */
  readonly row?: PageRow | undefined;
}

/** An action available on a page. It always runs a command that the operator could have typed. */
export interface Action {
  readonly key: string;
  readonly on: readonly PageName[];
  readonly title: string;
  /**
   * What the action applies to:
   * - `rack`: the whole rack
   * - `machine`: one machine
   * - `many`: all marked machines
   * - `stranger`: a machine that is not in the rack file
   * - `override`: the selected row, if it can be overridden
   * - `retry`: the selected row, if its step failed
   */
  readonly takes: 'rack' | 'machine' | 'many' | 'stranger' | 'override' | 'retry';
  /** The arguments after `rackwright`. */
  readonly words: (target: Target) => readonly string[];
  /** The action is read-only: it runs without confirmation and is available in read-only mode. */
  readonly onlyReads?: true;
  /** Prompts for a reason, which is appended to the last argument. */
  readonly wantsReason?: true;
}

const machinePages = ['racks', 'machines', 'machine', 'run', 'storage', 'boot'] as const satisfies readonly PageName[];
const rackPages = ['racks', 'machines', 'run', 'checks'] as const satisfies readonly PageName[];

type ActionCommand = Pick<Action, 'on' | 'takes' | 'words'>;

/** `backup etcd rack.yaml` */
const forRack = (...words: readonly string[]): ActionCommand => ({
  on: rackPages,
  takes: 'rack',
  words: ({ rackFile }) => [...words, rackFile],
});

/** `node replace cp-2 rack.yaml` */
const forMachine = (...words: readonly string[]): ActionCommand => ({
  on: machinePages,
  takes: 'machine',
  words: ({ machines, rackFile }) => [...words, ...machines, rackFile],
});

/** `power on cp-2 cp-3 rack.yaml` */
const forEach = (...words: readonly string[]): ActionCommand => ({ ...forMachine(...words), takes: 'many' });

/** Marks an action as read-only. */
const readOnly = (command: ActionCommand): ActionCommand & Pick<Action, 'onlyReads'> => ({
  ...command,
  onlyReads: true,
});

/** `upgrade rack.yaml --machine cp-2 --machine cp-3` */
const forMany = (...words: readonly string[]): ActionCommand => ({
  on: ['racks', 'machines', 'machine', 'run'],
  takes: 'many',
  words: ({ machines, rackFile }) => [...words, rackFile, ...machines.flatMap((name) => ['--machine', name])],
});

/** `lock cp-2 rack.yaml --reason …` */
const forReason = (...words: readonly string[]): ActionCommand & Pick<Action, 'wantsReason'> => {
  const command = forMachine(...words);
  return { ...command, words: (target) => [...command.words(target), '--reason', ''], wantsReason: true };
};

/** All actions. Each command shows its own plan and prompts, so a key press alone never changes a machine. */
export const actions: readonly Action[] = [
  { key: 'i', title: 'install machines that are not installed', ...forRack('up') },
  { key: 'u', title: 'upgrade the machine to match the rack file', ...forMany('upgrade') },
  { key: 'U', title: 'upgrade the whole rack', ...forRack('upgrade') },
  { key: 'c', title: 'evaluate the upgrade gates', ...readOnly(forRack('check', 'upgrade')) },
  { key: 'D', title: 'show drift from the rack file', ...readOnly(forRack('diff')) },
  { key: 'a', title: 'add new machines from the rack file', ...forRack('node', 'add') },
  { key: 'r', title: 'diagnose and recover the cluster', ...forRack('recover') },
  { key: 'B', title: 'back up etcd', ...forRack('backup', 'etcd') },
  { key: 'z', title: 'pause the run before its next machine', ...forRack('pause') },
  { key: 'Z', title: 'resume a paused run', ...forRack('resume') },
  { key: 'A', title: 'abort the run at its next safe point', ...forRack('abort') },
  { key: 'l', title: 'follow the machine log (Ctrl-C to stop)', ...readOnly(forMachine('logs', '--follow')) },
  {
    key: 'y',
    title: 'describe the machine as YAML',
    on: machinePages,
    takes: 'machine',
    words: ({ machines, rackFile }) => ['describe', 'machine', ...machines, rackFile, '-o', 'yaml'],
    onlyReads: true,
  },
  { key: 'L', title: 'lock the machine against all operations', ...forReason('lock') },
  { key: 'K', title: 'unlock the machine', ...forMachine('unlock') },
  { key: 'P', title: 'replace a dead machine', ...forMachine('node', 'replace') },
  { key: 'X', title: 'remove the node from the cluster and wipe it', ...forMachine('node', 'remove') },
  { key: 'h', title: 'release a frozen machine so that it can boot', ...forReason('node', 'release') },
  { key: 'b', title: 'boot from the network once', ...forMachine('netboot', 'once') },
  { key: 'o', title: 'show power status', ...readOnly(forEach('power', 'status')) },
  { key: 'O', title: 'power on', ...forEach('power', 'on') },
  { key: 'F', title: 'power off', ...forEach('power', 'off') },
  { key: 'C', title: 'power cycle', ...forEach('power', 'cycle') },
  { key: 'I', title: 'blink the identify LED', ...forEach('power', 'identify') },
  {
    key: 'e',
    title: 'add a discovered machine to the rack file',
    on: ['racks', 'machines', 'machine', 'run', 'boot'],
    takes: 'stranger',
    words: ({ row, rackFile }) => ['node', 'accept', row?.stranger ?? '', rackFile],
  },
  {
    key: 'v',
    title: 'override the selected check or gate, with a reason',
    on: ['checks'],
    takes: 'override',
    words: ({ row }) => row?.override ?? [],
    wantsReason: true,
  },
  {
    key: 't',
    title: 'retry the failed step',
    on: ['run'],
    takes: 'retry',
    words: ({ row }) => row?.retry?.words ?? [],
  },
  { key: 'R', title: 'repair volume replicas', ...forRack('storage', 'repair'), on: ['storage'] },
  {
    key: 'p',
    title: 'create the storage pools defined in the rack file',
    ...forRack('storage', 'apply'),
    on: ['storage'],
  },
];

/** In read-only mode only read-only actions are offered, and only if there is a rack file. */
export const isOffered = ({ onlyReads }: Action, { isReadOnly, rackFile }: RackFacts): boolean =>
  !isReadOnly || (onlyReads === true && rackFile !== undefined);
