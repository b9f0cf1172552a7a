import { InvalidArgumentError, Option } from 'commander';
import type { UpgradePace } from '../../../agent/index.ts';
import { parseWindow, type TimeWindow, windowExample } from '../../../core/values/time-window.ts';
import { collect, collectGate, parseCount, parseMinutes, parseReason } from '../../session/parse-options.ts';

/** Options that accept downtime while a machine is down. Each takes a reason, which is recorded in the journal. */
export const downtimeOptions = (): readonly Option[] => [
  new Option(
    '--outage <reason>',
    'accept Kubernetes API downtime while the only control plane reboots; pods on other nodes keep running',
  ).argParser(parseReason),
  new Option(
    '--offline-volumes <reason>',
    'accept that a volume is unavailable while the machine with its only replica is down',
  ).argParser(parseReason),
];

/** All options of `rackwright upgrade`, in help order. */
export const upgradeOptions = (): readonly Option[] => [
  new Option(
    '--only <part>',
    'os: Talos version and schematic; kubernetes: control plane, then nodes; config: the rest of the machine config',
  ).choices(['os', 'kubernetes', 'config']),
  new Option('--machine <name>', 'limit to this machine (repeatable)').argParser(collect),
  new Option('--canary <machine>', 'upgrade this machine first, on its own'),
  new Option(
    '--workers <number>',
    'number or percentage of workers to upgrade in parallel, e.g. 10% (default: 1)',
  ).argParser(parseWorkerCount),
  new Option('--soak <minutes>', 'how long upgraded machines must stay healthy before the next ones start').argParser(
    parseMinutes,
  ),
  new Option(
    '--window <times>',
    'maintenance window, e.g. 22:00-04:00 (local time) or "Mon-Fri 22:00-04:00 Europe/Berlin"; no machine is started outside it',
  ).argParser(parseWindowOption),
  new Option('--stage', 'only pre-pull the installer image on every machine').default(false),
  new Option(
    '--through [releases]',
    'upgrade all machines through each intermediate minor release in turn, e.g. v1.13.10,v1.14.8',
  )
    .preset('')
    .argParser(parseReleases),
  new Option('--dry-run', 'show the plan without running it; exits with 2 if there are changes').default(false),
  new Option('-y, --yes', 'skip the confirmation prompt').default(false),
  new Option(
    '--retry <step>',
    'retry the upgrade of a machine that fell back to its previous version (repeatable)',
  ).argParser(collect),
  new Option(
    '--override <gate=reason>',
    'override a gate listed by rackwright check upgrade, with a reason (repeatable)',
  ).argParser(collectGate),
  ...downtimeOptions(),
  new Option(
    '--overwrite-edits <reason>',
    'overwrite machine config changes made directly on a machine (see rackwright diff)',
  ).argParser(parseReason),
  new Option(
    '--deprecated-apis <reason>',
    'upgrade Kubernetes even if clients have used APIs that the new release removes',
  ).argParser(parseReason),
  new Option('--wait <minutes>', 'how long to wait for machines to report their version (default: 5)').argParser(
    parseMinutes,
  ),
  new Option('--interface <name>', 'provisioning network interface (default: from the rack file)'),
  new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'),
  new Option('--no-tui', 'print plain lines instead of the TUI'),
  new Option('--state <directory>', 'state directory (journal and encrypted secrets)'),
];

function parseWindowOption(text: string): TimeWindow {
  const window = parseWindow(text);
  if (window === undefined) throw new InvalidArgumentError(`must be a time range such as ${windowExample}`);
  return window;
}

function parseWorkerCount(text: string): UpgradePace['workers'] {
  const [, percent] = /^(\d+)%$/.exec(text) ?? [];
  if (percent === undefined) return { count: parseCount(text) };
  if (Number(percent) < 1 || Number(percent) > 100) throw new InvalidArgumentError('must be between 1% and 100%');
  return { percent: Number(percent) };
}

function parseReleases(text: string): readonly string[] {
  const releases = text.split(',').filter((one) => one !== '');
  if (!releases.every((one) => /^v1\.\d+\.\d+$/.test(one))) {
    throw new InvalidArgumentError(
      'must be empty or a list of releases such as v1.13.10,v1.14.8; put the rack file before this flag',
    );
  }
  return releases;
}
