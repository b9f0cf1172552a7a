import { type CheckResult, isBlocking } from '../../core/plan/check-result.ts';
import { gateNameOf } from '../../core/plan/gate-names.ts';
import {
  disksWritten,
  type MachineProof,
  type PlannedChange,
  type PlannedDisk,
  type PlannedMachine,
  type PlannedStep,
  type PlanView,
} from '../../core/plan/plan-view.ts';
import { plural } from '../../core/values/plural.ts';
import { anyMachine, withMachines } from '../run/group-by-machine.ts';
import { wrapText } from '../text/fit-text.ts';
import { printable } from '../text/printable.ts';
import { renderBytes } from '../text/render-bytes.ts';
import { groupSteps, type StepGroup } from './group-steps.ts';
import { isVersionChange, renderVersionChanges } from './render-version-changes.ts';

/** Fits an 80-column terminal with room for the cursor. */
const width = 79;
const ascii = { isUtf8: false };

/**
 * Renders a plan as plain ASCII of at most 79 columns: each machine with its target disks and their current contents,
 * then the steps in order, then the data loss again, next to the prompt. Serial numbers and addresses are never
 * truncated.
 */
export function renderPlan(plan: PlanView): string {
  return [
    `Plan ${plan.digest.slice(0, 12)} for ${clean(plan.rack)}`,
    '',
    ...plan.machines.flatMap((machine) => machineLines(machine, plan.checks ?? [])),
    ...versionLines(plan),
    ...rackCheckLines(plan),
    stepsTitle(plan),
    ...stepLines(plan.steps),
    ...gateLines(plan.steps),
    ...gateResultLines(plan),
    '',
    ...unverifiedLines(plan),
    ...summaryLines(plan),
  ].join('\n');
}

/** Returns the disks with existing data that the plan would destroy. */
const disksWithLoss = (plan: PlanView) =>
  plan.machines.flatMap((machine) =>
    disksWritten(machine)
      .filter(({ signatures }) => signatures.length > 0)
      .map((disk) => ({ name: machine.name, disk })),
  );

function machineLines(machine: PlannedMachine, checks: readonly CheckResult[]): string[] {
  if (changesOnlyVersions(machine) && !checks.some((check) => check.machine === machine.name)) return [];
  const known = [machine.uuid === undefined ? [] : [`uuid ${machine.uuid}`], machine.macs.map((mac) => `mac ${mac}`)];
  const move = machine.from === machine.address ? machine.address : `${machine.from} -> ${machine.address}`;
  return [
    ...wrapped(`${machine.name} (${machine.role}): ${move}`),
    ...wrapped(known.flat().join(', '), '    '),
    ...(machine.fingerprint === undefined ? [] : wrapped(`certificate ${machine.fingerprint}`, '    ')),
    ...(machine.known === undefined ? [] : wrapped(verificationLine(machine.known), '    ')),
    ...writeLines(machine),
    ...checkLines(checks.filter((check) => check.machine === machine.name)),
    ...changeLines(machine.changes),
    '',
  ];
}

const identifyingFields = ['name', 'role', 'from', 'address', 'uuid', 'macs'];

/** Such a machine needs no section of its own: `versionLines` names it. */
function changesOnlyVersions(machine: PlannedMachine): boolean {
  const { changes = [] } = machine;
  const hasMore = Object.keys(machine).some((field) => !identifyingFields.includes(field) && field !== 'changes');
  return changes.length > 0 && changes.every(isVersionChange) && machine.from === machine.address && !hasMore;
}

function versionLines({ machines }: PlanView): string[] {
  const lines = renderVersionChanges(machines).flatMap((line) => wrapped(line));
  return lines.length === 0 ? [] : [...lines, ''];
}

function verificationLine({ kind, because }: MachineProof): string {
  switch (kind) {
    case 'proven':
      return `verified: ${because}`;
    case 'compared':
      return `verified by you: ${because}`;
    case 'trusted':
      return `trusted network: ${because}`;
    case 'claimed':
      return `!! UNVERIFIED: ${because}; compare the certificate fingerprint with the one on its console`;
  }
}

function writeLines(machine: PlannedMachine): string[] {
  const disks = disksWritten(machine);
  if (disks.length > 0) return disks.flatMap(diskLines);
  const { blockedBy, wipesPartition } = machine;
  if (wipesPartition !== undefined)
    return [
      ...wrapped(`wipes partition ${wipesPartition.label}`, '    '),
      ...wrapped(`!! DESTROYS existing data: ${wipesPartition.contents}`, '    '),
    ];
  if (blockedBy === undefined) return ['    no disk is wiped: Talos is already installed'];
  return wrapped(`no disk is written: blocked by ${blockedBy.join(', ')}`, '    ');
}

/** Lists failed checks, overridden checks with their reason, and a summary of passed and unknown ones. */
function checkLines(checks: readonly CheckResult[]): string[] {
  if (checks.length === 0) return [];
  const unknown = checks.filter(({ status }) => status === 'unknown' || status === 'pending').map(({ check }) => check);
  const passed = checks.filter(({ status }) => status === 'pass').length;
  const counts = `checks: ${passed} passed${unknown.length === 0 ? '' : `; unknown: ${unknown.join(', ')}`}`;
  return [
    ...checks
      .filter(isBlocking)
      .flatMap(({ check, says, hint }) => [
        ...wrapped(`!! FAILED ${check}: ${says}`, '    '),
        ...(hint === undefined ? [] : wrapped(hint, '       ')),
      ]),
    ...checks.flatMap(({ check, says, override }) =>
      override === undefined ? [] : wrapped(`overridden ${check}: ${says} Reason: ${override}`, '    '),
    ),
    ...wrapped(counts, '    '),
  ];
}

/** The key values shown for an entirely new machine config. The plan file has the rest. */
const essentials =
  /^main (machine\.(type|install\.|network\.(hostname|interfaces)|kubelet\.image)|cluster\.(clusterName|controlPlane\.endpoint|network\.cni))|^(Hostname|Link|Bond|VLAN|DHCP|Layer2VIP|UnattendedInstall|Resolver|TimeSync)\w*Config/;
const maxChanges = 40;

function changeLines(changes: readonly PlannedChange[] | undefined): string[] {
  if (changes === undefined) return [];
  if (changes.length === 0) return ['    config: no change'];
  const isNew =
    changes.every(({ before }) => before === undefined) && changes.some(({ path }) => path === 'machine.type');
  const shown = changes
    .filter(({ document, path }) => !isNew || essentials.test(`${document} ${path}`))
    .filter(({ path }) => path !== 'apiVersion' && path !== 'kind')
    .slice(0, maxChanges);
  const rest = changes.length - shown.length;
  return [
    isNew ? '    new machine config:' : '    machine config changes:',
    ...shown.flatMap(({ document, path, before, after }) => {
      const where = document === 'main' ? path : `${document}: ${path}`;
      const what = [before === undefined ? [] : [`- ${before}`], after === undefined ? [] : [`+ ${after}`]].flat();
      return wrapped(`${where} ${isNew ? (after ?? '') : what.join(' ')}`, '      ');
    }),
    ...(rest === 0 ? [] : [`      and ${plural(rest, 'more value')} (see the plan file)`]),
  ];
}

function rackCheckLines({ checks = [] }: PlanView): string[] {
  const lines = checkLines(checks.filter(({ machine }) => machine === undefined));
  return lines.length === 0 ? [] : ['Rack-wide checks:', ...lines, ''];
}

function diskLines(disk: PlannedDisk): string[] {
  const size = Number(disk.sizeBytes);
  const about = [Number.isFinite(size) ? renderBytes(size) : `${disk.sizeBytes} bytes`, disk.model ?? ''];
  return [
    ...wrapped(`writes ${disk.path}, ${identityOf(disk)}, ${about.join(' ')}`, '    '),
    ...(disk.signatures.length === 0
      ? ['    no existing data detected']
      : wrapped(`!! DESTROYS existing data: ${disk.signatures.join(', ')}`, '    ')),
  ];
}

const stepsTitle = ({ estimatedMinutes = 0 }: PlanView): string =>
  estimatedMinutes === 0
    ? 'Steps (each starts when its dependencies are done):'
    : `Steps (each starts when its dependencies are done; estimate: ${plural(estimatedMinutes, 'minute')}):`;

function stepLines(steps: readonly PlannedStep[]): string[] {
  const groups = groupSteps(steps);
  const digits = String(groups.length).length + 1;
  return groups.flatMap((group, index) => {
    const head = `  ${`${index + 1}.`.padStart(digits)} `;
    const indent = ' '.repeat(head.length);
    const [title = '', ...below] = groupTitles(group);
    const lines = wrapText(clean(title), width, indent);
    return [
      ...lines.map((line, at) => (at === 0 ? head + line.trimStart() : line)),
      ...below.flatMap((one) => wrapped(one, `${indent}  `)),
    ];
  });
}

function groupTitles({ titles, machines, isSequential }: StepGroup): readonly string[] {
  if (machines.length === 0) return titles;
  const pace = isSequential ? ', one at a time' : '';
  const [only = '', ...more] = titles;
  if (more.length === 0) return [withMachines(only, machines) + pace];
  return [`For each ${anyMachine} of ${machines.join(', ')}${pace}:`, ...titles];
}

/** Lists each gate once, with the number of steps that it guards. */
function gateLines(steps: readonly PlannedStep[]): string[] {
  const titles = steps.flatMap(({ gates = [] }) =>
    gates.map(({ title, override }) => (override === undefined ? title : `${title}: OVERRIDDEN: ${override}`)),
  );
  if (titles.length === 0) return [];
  return [
    '',
    'Gates, evaluated again right before their steps:',
    ...[...new Set(titles)].flatMap((title) =>
      wrapped(`${title} (${plural(titles.filter((one) => one === title).length, 'step')})`, '  '),
    ),
  ];
}

const maxNames = 5;
const gateEffects = { stop: 'BLOCKS', wait: 'delays', pass: 'is overridden for' } as const;

/** Reports the gate results at planning time. */
function gateResultLines({ gates = [] }: PlanView): string[] {
  const open = gates.filter(({ status, says }) => status !== 'pass' || says !== undefined);
  if (open.length === 0)
    return gates.length === 0 ? [] : ['Gates passed (some can only be evaluated later, before their step).'];
  return [
    'Gates that do not pass now:',
    ...open.flatMap(({ gate, status, machines, says = '', hint }) => {
      const affected = machines.length > maxNames ? plural(machines.length, 'machine') : machines.join(', ');
      return [
        ...wrapped(`!! ${gateNameOf(gate)} ${gateEffects[status]} ${affected}: ${says}`, '  '),
        ...(hint === undefined ? [] : wrapped(hint, '     ')),
      ];
    }),
  ];
}

/** Repeats the unverified machines next to the prompt, because approving the plan also accepts their certificates. */
function unverifiedLines({ machines }: PlanView): string[] {
  const claimed = machines.filter(({ known, fingerprint }) => known?.kind === 'claimed' && fingerprint !== undefined);
  if (claimed.length === 0) return [];
  const names = claimed.map(({ name }) => name).join(', ');
  return wrapped(
    `!! UNVERIFIED: by approving, you confirm that the certificates of ${names} match those on their consoles.`,
  );
}

function summaryLines(plan: PlanView): string[] {
  const partitions = plan.machines.flatMap(({ name, wipesPartition }) =>
    wipesPartition === undefined ? [] : [`${name} ${wipesPartition.label}: ${wipesPartition.contents}`],
  );
  if (partitions.length === 0) return diskSummaryLines(plan);
  return [
    ...(plan.machines.flatMap(disksWritten).length === 0 ? [] : diskSummaryLines(plan)),
    `!! DATA WILL BE LOST on ${plural(partitions.length, 'partition')}:`,
    ...partitions.flatMap((line) => wrapped(line, '   ')),
  ];
}

function diskSummaryLines(plan: PlanView): string[] {
  const written = plan.machines.flatMap(disksWritten).length;
  const lossy = disksWithLoss(plan);
  if (written === 0) return ['No disk will be wiped.'];
  if (lossy.length === 0) return [`${plural(written, 'disk')} will be written; no existing data was found.`];
  return [
    `${plural(written, 'disk')} will be written.`,
    `!! DATA WILL BE LOST on ${plural(lossy.length, 'disk')}:`,
    ...lossy.flatMap(({ name, disk }) => wrapped(`${name} ${identityOf(disk)}: ${disk.signatures.join(', ')}`, '   ')),
  ];
}

function identityOf({ serial, wwid, path }: PlannedDisk): string {
  const names = [serial === undefined ? [] : [`serial ${serial}`], wwid === undefined ? [] : [`wwid ${wwid}`]].flat();
  return names.length === 0 ? `no serial and no wwid (${path})` : names.join(', ');
}

const clean = (text: string): string => printable(text, ascii);
const wrapped = (text: string, indent = ''): string[] =>
  wrapText(clean(text), width - 2, indent).map((line, index) => (index === 0 ? line : `  ${line}`));
