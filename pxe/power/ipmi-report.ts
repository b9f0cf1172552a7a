import { faultFrom } from '../../core/fault.ts';
import { type BmcReport, type Health, summariseHealth } from '../../core/machines/bmc-report.ts';

/** The status column of `ipmitool sdr list`: non-critical, critical and non-recoverable. `ns` has no reading. */
const healthOf: Readonly<Record<string, Health>> = { ok: 'OK', nc: 'Warning', cr: 'Critical', nr: 'Critical' };

/** Reads firmware versions and sensor states. `run` returns the output of ipmitool. */
export async function describeOverIpmi(
  run: (args: readonly string[], what: string) => Promise<string>,
): Promise<BmcReport> {
  const [, firmwareVersion] =
    /^Firmware Revision\s*:\s*(\S+)/m.exec(await run(['mc', 'info'], 'report its version')) ?? [];
  const unread: string[] = [];
  const sensors = await run(['sdr', 'list'], 'list its sensors').catch((thrown: unknown) => {
    unread.push(faultFrom(thrown).message);
    return '';
  });
  // Optional in IPMI 2.0. Without it the version stays unknown.
  const bios = await run(['mc', 'getsysinfo', 'system_fw_version'], 'report the BIOS version').catch(() => '');
  const biosVersion = bios
    .split('\n')
    .findLast((line) => /\d/.test(line) && !/failed|error|unable/i.test(line))
    ?.trim();
  const components = sensors.split('\n').map((line) => {
    const [component = '', , status = ''] = line.split('|').map((cell) => cell.trim());
    return { component, health: healthOf[status] };
  });
  return {
    ...(biosVersion !== undefined && { biosVersion }),
    ...(firmwareVersion !== undefined && { firmwareVersion }),
    ...summariseHealth(components, unread),
  };
}
