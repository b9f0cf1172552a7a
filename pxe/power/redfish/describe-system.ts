import { faultFrom } from '../../../core/fault.ts';
import { type BmcReport, summariseHealth } from '../../../core/machines/bmc-report.ts';
import { linkIn, linksIn, type RedfishSystem, relatedTo } from './find-system.ts';
import type { RedfishCalls, RedfishObject } from './redfish-calls.ts';

/** Reads the firmware versions, and the health of the system, its storage, fans, temperatures and power supplies. */
export async function describeSystem(
  system: RedfishSystem,
  calls: Pick<RedfishCalls, 'get'>,
  signal: AbortSignal,
): Promise<BmcReport> {
  const unread: string[] = [];
  // One request at a time: a BMC has few connections.
  const readAll = async (paths: readonly string[]) => {
    const read: RedfishObject[] = [];
    for (const path of paths) {
      try {
        read.push(await calls.get(path, signal));
      } catch (thrown) {
        if (faultFrom(thrown).kind === 'bug') throw thrown;
        unread.push(faultFrom(thrown).message);
      }
    }
    return read;
  };
  const { content } = system;
  const [manager] = await readAll(relatedTo(system, 'ManagedBy').slice(0, 1));
  const chassis = await readAll(relatedTo(system, 'Chassis'));
  const sensors = await readAll(chassis.flatMap((one) => linksIn([one['Thermal'], one['Power']])));
  const subsystems = await readAll(
    chassis.flatMap((one) => (linkIn(one['Thermal']) ? [] : linksIn([one['ThermalSubsystem'], one['PowerSubsystem']]))),
  );
  const [storage] = await readAll(linksIn(content['Storage']));
  const controllers = await readAll(linksIn(storage?.['Members']));
  const parts = sensors.flatMap((one) => [one['Fans'], one['Temperatures'], one['PowerSupplies']].flat());
  const components = [
    componentOf(content, 'System'),
    componentOf(content['ProcessorSummary'], 'Processors'),
    componentOf(content['MemorySummary'], 'Memory'),
    componentOf(manager, 'BMC'),
    ...[...chassis, ...subsystems, ...controllers, ...parts].map((one) => componentOf(one)),
  ];
  const [biosVersion, firmwareVersion] = [content['BiosVersion'], manager?.['FirmwareVersion']];
  return {
    ...(typeof biosVersion === 'string' && { biosVersion }),
    ...(typeof firmwareVersion === 'string' && { firmwareVersion }),
    ...summariseHealth(components, unread),
  };
}

interface Part {
  readonly Name?: unknown;
  readonly FanName?: unknown;
  readonly Status?: { readonly State?: unknown; readonly Health?: unknown; readonly HealthRollup?: unknown };
}

/** An empty bay has no health, whatever the BMC says. */
function componentOf(value: unknown, name?: string): { readonly component: string; readonly health: unknown } {
  const { Name, FanName, Status } = (value ?? {}) as Part;
  const levels = Status?.State === 'Absent' ? [] : [Status?.HealthRollup, Status?.Health];
  const own = [Name, FanName].find((one) => typeof one === 'string');
  return {
    component: name ?? own ?? 'unnamed component',
    health: ['Critical', 'Warning', 'OK'].find((level) => levels.includes(level)),
  };
}
