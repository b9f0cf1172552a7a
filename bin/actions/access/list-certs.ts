import { dirname, resolve } from 'node:path';
import { type ExitCode, Fault } from '../../../core/fault.ts';
import { accessFilesOf, type CertificateReport, checkCertificates, noSecrets } from '../../../rack/index.ts';
import { printable, renderFault } from '../../../ui/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { findName } from '../../session/paths/find-state.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { identityPathOf, stateDirectoryOf } from '../../session/paths/state-paths.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { type Listing, printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface CertsFlags {
  readonly state?: string;
  readonly warnDays: number;
  readonly output: ListOutput;
}

export const listCerts = (rackPath: string, flags: CertsFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const name = await findName(rackPath, flags, world);
    const { env, workingDirectory } = world;
    const accessFiles = accessFilesOf({ name }, dirname(resolve(workingDirectory, rackPath)));
    const stateDirectory = resolve(workingDirectory, flags.state ?? stateDirectoryOf(name, env));
    // Certificates can be listed while other keys of the rack file are invalid.
    const place = await loadRack(rackPath, flags, world).catch((thrown: unknown) => {
      if (thrown instanceof Fault && thrown.code === 'installer/other-cluster') throw thrown;
      return undefined;
    });
    const { sharedSecrets } = place ?? {};
    const secrets = secretsAt({ stateDirectory, identityPath: identityPathOf(env), sharedSecrets }, world);
    const job = { secrets, accessFiles, warnDays: flags.warnDays };
    const report = await checkCertificates(job, world);
    // An empty report does not mean that the certificates are valid.
    if (report.certificates.length + report.problems.length === 0)
      throw noSecrets({ rack: name, path: job.secrets.path });
    await printReport(report, flags.output, world);
    const needsAttention = report.problems.length > 0 || report.certificates.some(({ verdict }) => verdict !== 'good');
    return needsAttention ? 2 : 0;
  });

async function printReport(report: CertificateReport, output: ListOutput, world: World): Promise<void> {
  const items = report.certificates.map(({ name, subject, notAfter, daysLeft, verdict }) => ({
    name,
    subject,
    notAfter: notAfter.toISOString(),
    daysLeft,
    verdict,
  }));
  const listing: Listing<(typeof items)[number]> = {
    kind: 'CertificateList',
    items,
    nameOf: ({ name }) => `certificate/${name}`,
    columns: [
      { head: 'CERTIFICATE', cell: ({ name }) => name },
      { head: 'SUBJECT', cell: ({ subject }) => subject, isWide: true },
      { head: 'EXPIRES', cell: ({ notAfter }) => notAfter.slice(0, 10) },
      { head: 'DAYS LEFT', cell: ({ daysLeft }) => String(daysLeft) },
      { head: 'STATUS', cell: ({ verdict }) => verdict },
    ],
  };
  await printListing(listing, output, world);
  const { isUtf8 } = plainStyleOf(world);
  for (const problem of report.problems)
    for (const line of renderFault(problem)) world.err.write(`${printable(line, { isUtf8 })}\n`);
}
