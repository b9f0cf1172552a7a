import type { PageName, PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';

/** What an action is for. */
export interface Target {
  readonly machines: readonly string[];
  readonly rackFile: string;
  /** Where the cursor stands. */
  readonly row?: PageRow | undefined;
}

/** Something that an operator can do from a page: always a command that he could have typed. */
export interface Action {
  readonly key: string;
  readonly on: readonly PageName[];
  readonly title: string;
  /**
   * `rack`: for the whole rack. `machine`: one at a time. `many`: all that are marked. `stranger`: one that the rack file does not have.
   * `override`: what the cursor stands on, and what can be overridden. `retry`: likewise, what has failed.
   */
  readonly takes: 'rack' | 'machine' | 'many' | 'stranger' | 'override' | 'retry';
  /** What comes behind `rackwright`. */
  readonly words: (target: Target) => readonly string[];
  /** It changes nothing: it is begun at once, and whoever only looks on has it, too. */
  readonly onlyReads?: true;
  /** The command wants a reason, with which its last word goes on: that is asked for. */
  readonly wantsReason?: true;
}

const machinePages = ['racks', 'machines', 'machine', 'run', 'storage', 'boot'] as const satisfies readonly PageName[];
const rackPages = ['racks', 'machines', 'run', 'checks'] as const satisfies readonly PageName[];

type Told = Pick<Action, 'on' | 'takes' | 'words'>;

/** `backup etcd rack.yaml` */
const forRack = (...words: readonly string[]): Told => ({
  on: rackPages,
  takes: 'rack',
  words: ({ rackFile }) => [...words, rackFile],
});

/** `node replace cp-2 rack.yaml` */
const forMachine = (...words: readonly string[]): Told => ({
  on: machinePages,
  takes: 'machine',
  words: ({ machines, rackFile }) => [...words, ...machines, rackFile],
});

/** `power on cp-2 cp-3 rack.yaml` */
const forEach = (...words: readonly string[]): Told => ({ ...forMachine(...words), takes: 'many' });

/** Changes nothing, whatever it is for. */
const reading = (told: Told): Told & Pick<Action, 'onlyReads'> => ({ ...told, onlyReads: true });

/** `upgrade rack.yaml --machine cp-2 --machine cp-3` */
const forMany = (...words: readonly string[]): Told => ({
  on: ['racks', 'machines', 'machine', 'run'],
  takes: 'many',
  words: ({ machines, rackFile }) => [...words, rackFile, ...machines.flatMap((name) => ['--machine', name])],
});

/** `lock cp-2 rack.yaml --reason …` */
const forReason = (...words: readonly string[]): Told & Pick<Action, 'wantsReason'> => {
  const told = forMachine(...words);
  return { ...told, words: (target) => [...told.words(target), '--reason', ''], wantsReason: true };
};

/** Every action. Each command shows its plan and asks by itself: a key never writes on a machine. */
export const actions: readonly Action[] = [
  { key: 'i', title: 'install what is not installed', ...forRack('up') },
  { key: 'u', title: 'bring it to what the rack file says of it', ...forMany('upgrade') },
  { key: 'U', title: 'the same for the whole rack', ...forRack('upgrade') },
  { key: 'c', title: 'whether machines may go down now', ...reading(forRack('check', 'upgrade')) },
  { key: 'D', title: 'what runs otherwise than the rack file wants', ...reading(forRack('diff')) },
  { key: 'a', title: 'let new machines of the rack file join', ...forRack('node', 'add') },
  { key: 'r', title: 'find out what is broken, and mend it', ...forRack('recover') },
  { key: 'B', title: 'back up etcd', ...forRack('backup', 'etcd') },
  { key: 'z', title: 'pause the run before its next machine', ...forRack('pause') },
  { key: 'Z', title: 'let a paused run go on', ...forRack('resume') },
  { key: 'A', title: 'end the run at its next safe point', ...forRack('abort') },
  { key: 'l', title: 'its log, as it comes; Ctrl-C leaves it', ...reading(forMachine('logs', '--follow')) },
  {
    key: 'y',
    title: 'all that is known of it, as YAML',
    on: machinePages,
    takes: 'machine',
    words: ({ machines, rackFile }) => ['describe', 'machine', ...machines, rackFile, '-o', 'yaml'],
    onlyReads: true,
  },
  { key: 'L', title: 'hold it: no operation touches it until it is unlocked', ...forReason('lock') },
  { key: 'K', title: 'unlock it', ...forMachine('unlock') },
  { key: 'P', title: 'replace it: it is dead, and another one has its place', ...forMachine('node', 'replace') },
  { key: 'X', title: 'remove it from everything that knows it, and wipe it', ...forMachine('node', 'remove') },
  { key: 'h', title: 'release it, when it is frozen: it may boot again', ...forReason('node', 'release') },
  { key: 'b', title: 'let it boot from the network once', ...forMachine('netboot', 'once') },
  { key: 'o', title: 'whether it has power', ...reading(forEach('power', 'status')) },
  { key: 'O', title: 'switch it on', ...forEach('power', 'on') },
  { key: 'F', title: 'switch it off', ...forEach('power', 'off') },
  { key: 'C', title: 'switch it off and on again', ...forEach('power', 'cycle') },
  { key: 'I', title: 'let its lamp blink', ...forEach('power', 'identify') },
  {
    key: 'e',
    title: 'enter a machine into the rack file that it does not have yet',
    on: ['racks', 'machines', 'machine', 'run', 'boot'],
    takes: 'stranger',
    words: ({ row, rackFile }) => ['node', 'accept', row?.stranger ?? '', rackFile],
  },
  {
    key: 'v',
    title: 'override what the cursor stands on, with a reason',
    on: ['checks'],
    takes: 'override',
    words: ({ row }) => row?.override ?? [],
    wantsReason: true,
  },
  {
    key: 't',
    title: 'try again what has failed in this lane',
    on: ['run'],
    takes: 'retry',
    words: ({ row }) => row?.retry?.words ?? [],
  },
  { key: 'R', title: 'mend copies of volumes', ...forRack('storage', 'repair'), on: ['storage'] },
  {
    key: 'p',
    title: 'make pools of the disks that the rack file names',
    ...forRack('storage', 'apply'),
    on: ['storage'],
  },
];

/** Whoever only looks on has what changes nothing, where there is a rack file to do it with. */
export const isOffered = ({ onlyReads }: Action, { isReadOnly, rackFile }: RackFacts): boolean =>
  !isReadOnly || (onlyReads === true && rackFile !== undefined);
