import { z } from 'zod';
import { plural } from '../../core/values/plural.ts';

/** The health of a disk according to SMART. */
export interface DiskHealth {
  readonly path: string;
  /** Talos does not report the serial of SATA and SAS disks. */
  readonly serial?: string;
  readonly model?: string;
  readonly temperatureCelsius?: number;
  /** Signs of imminent failure. Empty for a healthy disk. */
  readonly troubles: readonly string[];
}

const count = z.number().default(0);

const smartReport = z.object({
  serial_number: z.string().optional(),
  model_name: z.string().optional(),
  scsi_model_name: z.string().optional(),
  smart_status: z.object({ passed: z.boolean() }).optional(),
  temperature: z.object({ current: z.number() }).optional(),
  nvme_smart_health_information_log: z
    .object({
      critical_warning: count,
      available_spare: count,
      available_spare_threshold: count,
      percentage_used: count,
      media_errors: count,
    })
    .optional(),
  ata_smart_attributes: z
    .object({ table: z.array(z.object({ id: z.number(), raw: z.object({ value: z.number() }) })) })
    .optional(),
  scsi_grown_defect_list: count,
});
type Smart = z.infer<typeof smartReport>;

/** One row per failure indicator. Counters that do not apply to a type of disk read as 0. */
const indicators: readonly (readonly [sign: (report: Smart) => number, says: (value: number) => string])[] = [
  [({ smart_status: status }) => Number(status?.passed === false), () => 'fails its SMART health check'],
  [
    (report) => report.nvme_smart_health_information_log?.critical_warning ?? 0,
    (bits) => `reports NVMe critical warning ${bits}`,
  ],
  [
    (report) => report.nvme_smart_health_information_log?.media_errors ?? 0,
    (errors) => `has ${plural(errors, 'media error')}`,
  ],
  [wornOut, (percent) => `has used ${percent}% of its rated endurance`],
  [attribute(5), (sectors) => `has ${plural(sectors, 'reallocated sector')}`],
  [attribute(197), (sectors) => `has ${plural(sectors, 'pending sector')}`],
  [attribute(198), (sectors) => `has ${plural(sectors, 'uncorrectable sector')}`],
  [({ scsi_grown_defect_list: defects }) => defects, (defects) => `has ${plural(defects, 'grown defect')}`],
];

function wornOut({ nvme_smart_health_information_log: log }: Smart): number {
  const used = log?.percentage_used ?? 0;
  return used >= 90 ? used : 0;
}

function attribute(wanted: number): (report: Smart) => number {
  return ({ ata_smart_attributes: all }) => all?.table.find(({ id }) => id === wanted)?.raw.value ?? 0;
}

/** Parses the output of `smartctl --json --all`. An unresponsive disk is reported as a problem. */
export function parseSmart(path: string, output: string): DiskHealth {
  const report = smartReport.parse(output.trim() === '' ? {} : JSON.parse(output));
  const { serial_number: serial, temperature, model_name: model = report.scsi_model_name } = report;
  const problems = indicators.flatMap(([indicator, describe]) =>
    indicator(report) > 0 ? [describe(indicator(report))] : [],
  );
  return {
    path,
    ...(serial === undefined ? {} : { serial }),
    ...(model === undefined ? {} : { model }),
    // A disk without a temperature sensor reports 0.
    ...(temperature === undefined || temperature.current === 0 ? {} : { temperatureCelsius: temperature.current }),
    troubles: model === undefined && serial === undefined ? ['is not responding'] : problems,
  };
}
