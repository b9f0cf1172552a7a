import { dirname } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { defineFault, Fault } from '../../../core/fault.ts';
import type { SystemInfo } from '../../../core/machines/system-info.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../../core/values/millis.ts';
import {
  describeReply,
  evaluateHost,
  evaluateReplies,
  type Finding,
  parseReply,
  probeDhcpServers,
  type ServerReply,
} from '../../../pxe/index.ts';
import { renderDocument, renderTable } from '../../../ui/index.ts';
import { assetCacheOf } from '../../session/paths/cache-paths.ts';
import { stateDirectoryOf } from '../../session/paths/state-paths.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { readHostFacts } from '../../session/read-host-facts.ts';
import type { World } from '../../session/world.ts';

export interface DoctorFlags {
  readonly interface?: string;
  readonly state?: string;
  readonly output: 'table' | 'json' | 'yaml';
}

const noInterface = defineFault('bin/no-interface', {
  kind: 'operator',
  exitCode: 4,
  title: () => 'No network interface specified',
  state: () => 'No checks were run.',
  remedy: () => 'Pass a rack file, or name the provisioning interface with --interface.',
});

/** EDK2 collects offers for about 3.5 s. A DHCP server that pings an address before offering it uses some of that. */
const waitTimeout = seconds(4);

export const doctorBoot = (rackPath: string | undefined, flags: DoctorFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = rackPath === undefined ? undefined : await loadRack(rackPath, flags, world);
    const spec = place?.rackFile.spec;
    const name = flags.interface ?? spec?.network.interface;
    if (name === undefined) throw noInterface(undefined);
    const link = world.network.interfaces().find((one) => one.name === name);
    const ours = world.network.interfaces().flatMap(({ ipv4 }) => ipv4.map(({ address }) => address));
    const stateDirectory = place?.stateDirectory ?? dirname(stateDirectoryOf('any', world.env));
    const facts = await readHostFacts(
      { spec, link, stateDirectory, directory: place?.directory ?? '.', cacheDirectory: assetCacheOf(world.env) },
      world,
    );
    const probe = await probeDhcp(link?.ipv4[0]?.address, world);
    const findings = [
      ...probe.findings,
      ...evaluateProbe(probe.answers, ours, spec?.boot.dhcp),
      ...evaluateHost(facts),
    ];
    await printDiagnosis(
      { answers: probe.answers ?? [], findings, host: await world.host.systemInfo() },
      flags.output,
      world,
    );
    return findings.some(({ verdict }) => verdict === 'fail') ? 2 : 0;
  });

const evaluateProbe = (
  answers: readonly ServerReply[] | undefined,
  ...of: [ours: readonly string[], dhcp: RackSpec['boot']['dhcp'] | undefined]
) => (answers === undefined ? [] : evaluateReplies(answers, ...of));

/** Probes for DHCP servers. This needs a privileged port; if it cannot be opened, the result is reported as unknown. */
async function probeDhcp(
  address: string | undefined,
  world: World,
): Promise<{ readonly answers?: readonly ServerReply[]; readonly findings: readonly Finding[] }> {
  if (address === undefined) return { findings: [] };
  try {
    return { answers: await probeDhcpServers({ ...world, address, waitTimeout }), findings: [] };
  } catch (thrown) {
    if (!(thrown instanceof Fault)) throw thrown;
    const { message, remedy } = thrown;
    return {
      findings: [
        { id: 'boot/dhcp-server', verdict: 'unknown', says: `Cannot probe for DHCP servers: ${message}`, remedy },
      ],
    };
  }
}

async function printDiagnosis(
  { answers, findings, host }: { answers: readonly ServerReply[]; findings: readonly Finding[]; host: SystemInfo },
  output: DoctorFlags['output'],
  { out, env }: World,
): Promise<void> {
  const style = plainStyleOf({ env });
  const rows = answers.map((one) => ({ ...parseReply(one), askedAs: one.asker.name, firmware: describeReply(one) }));
  const document = { apiVersion: 'rackwright.dev/v1alpha1', kind: 'BootDiagnosis', host, answers: rows, findings };
  if (output === 'json' || output === 'yaml') out.write(await renderDocument(document, output));
  else {
    const cells = rows.map((row) => [
      row.server,
      row.askedAs,
      row.offeredAddress ?? '-',
      row.bootFile ?? '-',
      row.firmware,
    ]);
    if (cells.length > 0) {
      const head = ['SERVER', 'CLIENT TYPE', 'ADDRESS', 'BOOT FILE', 'FIRMWARE BEHAVIOR'];
      out.write(`${renderTable(head, cells, style).join('\n')}\n\n`);
    }
    const lines = findings.map(({ id, verdict, says: message }) => [verdict, id, message]);
    out.write(`${renderTable(['STATUS', 'CHECK', 'MESSAGE'], lines, style).join('\n')}\n`);
    const remedies = findings.flatMap(({ id, remedy }) => (remedy === undefined ? [] : [[id, remedy]]));
    if (remedies.length > 0) out.write(`\n${renderTable(['CHECK', 'REMEDY'], remedies, style).join('\n')}\n`);
  }
}
