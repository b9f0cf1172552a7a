import { gateNameOf } from '../../../core/plan/gate-names.ts';
import type { GateResult } from '../../../core/plan/preview-gates.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import type { Tone } from '../../run/machine-state.ts';
import type { FailedCheck, RunView } from '../../run/run-view.ts';
import { subcommandOf } from '../../run/subcommand-of.ts';
import { stripApprovals } from '../keys/strip-approvals.ts';
import type { Page, PageRow } from '../page.ts';
import { type RackFacts, staleWarning } from '../rack-facts.ts';

/** Every status that a row can have, most severe first. */
const tones = {
  critical: 'bad',
  failed: 'bad',
  stop: 'bad',
  warning: 'loud',
  wait: 'loud',
  overridden: 'loud',
  notice: 'quiet',
  ok: 'good',
  pass: 'good',
} as const satisfies Record<string, Tone>;
type Verdict = keyof typeof tones;

const order = Object.keys(tones);

/**
 * Shows `rackwright status`, the last run's failed checks and the upgrade gates. Enter proposes a row's next command.
 */
export const checksPage: Page = {
  name: 'checks',
  key: '4',
  about: 'cluster health, failed checks and gates, most severe first, with suggested commands',
  content: (facts) => {
    const { checks, gates } = facts;
    const rows = checkRows(facts);
    return {
      heads: ['SEVERITY', 'COMPONENT', 'MESSAGE', 'NEXT'],
      spare: ['NEXT'],
      detailColumn: 'MESSAGE',
      rows,
      caveat: staleWarning(checks, gates) ?? (rows.length === 0 ? undefined : missingDataWarning(facts)),
      empty: checks.problem ?? 'Querying machines...',
    };
  },
};

/** Warns while data is missing, so that a page without failures is not mistaken for a healthy cluster. */
function missingDataWarning({ checks, gates, rackFile }: RackFacts): string | undefined {
  if (rackFile === undefined) return undefined;
  if (checks.value === undefined) return `Cluster status is not available yet: ${checks.problem ?? 'loading...'}`;
  return gates.value === undefined ? `Gate results are not available yet: ${gates.problem ?? 'loading...'}` : undefined;
}

/** Returns the rows, most severe first. With `about`, only those for that machine. */
export function checkRows({ checks, gates, run, rackFile }: RackFacts, about?: string): readonly PageRow[] {
  const isMeant = (names: readonly (string | undefined)[]) => about === undefined || names.includes(about);
  return [
    ...(checks.value ?? []).filter(({ machines = [] }) => isMeant(machines)).map(lineOfStatus),
    ...run.failedChecks.filter(({ machine }) => isMeant([machine])).map((one) => lineOfCheck(one, run, rackFile)),
    ...(gates.value ?? [])
      .filter(({ machines, status }) => about === undefined || (status !== 'pass' && isMeant(machines)))
      .map((gate) => lineOfGate(gate, rackFile)),
  ]
    .toSorted((one, other) => order.indexOf(one.verdict) - order.indexOf(other.verdict))
    .map(({ verdict, cells, ...row }) => ({ ...row, cells: [{ text: verdict, tone: tones[verdict] }, ...cells] }));
}

type Line = PageRow & { readonly verdict: Verdict };

const lineOfStatus = ({ severity, part, kind, says, next }: StatusLine, at: number): Line => ({
  id: `${part}/${kind}/${at}`,
  verdict: severity,
  cells: [part, says, next ?? ''],
  ...(next === undefined ? {} : { next }),
});

/** The commands that run preflight checks. For any other command, such as `apply`, the override goes to `up`. */
const preflightCommands = /^(up|plan install|node add|node replace( \S+)?|recover)$/;

function lineOfCheck(failed: FailedCheck, run: RunView, rackFile = ''): Line {
  const { check, machine, says, hint = '', override, isFinal = false } = failed;
  // Keep the original flags, so that a second override is added to the first.
  const command = (preflightCommands.test(subcommandOf(run.command)) ? stripApprovals(run.command) : undefined) ?? [
    'up',
    rackFile,
  ];
  const which = machine === undefined ? check : `${check}@${machine}`;
  return {
    id: `check/${which}`,
    verdict: override === undefined ? 'failed' : 'overridden',
    cells: [check, machine === undefined ? says : `${machine}: ${says}`, override ?? hint],
    ...(machine === undefined ? {} : { machine }),
    ...(override === undefined && !isFinal ? { override: [...command, '--override', `${which}=`] } : {}),
  };
}

const formatMachines = (machines: readonly string[]): string =>
  machines.length > 3 ? `${machines.length} machines` : machines.join(', ');

const lineOfGate = ({ gate, title, status, machines, says, hint, isFinal }: GateResult, rackFile = ''): Line => ({
  id: `gate/${gate}/${machines[0] ?? ''}`,
  verdict: status,
  cells: [gateNameOf(gate), says === undefined ? title : `${says} (${formatMachines(machines)})`, hint ?? ''],
  ...(isFinal || status === 'pass' ? {} : { override: ['upgrade', rackFile, '--override', `${gateNameOf(gate)}=`] }),
});
