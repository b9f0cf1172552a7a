import { z } from 'zod';

/** How well a disk is, as it says itself. */
export interface DiskHealth {
  readonly path: string;
  /** Talos does not tell it of SATA and SAS disks. */
  readonly serial?: string;
  readonly model?: string;
  readonly temperatureCelsius?: number;
  /** What a disk says before it dies; none when all is well. */
  readonly troubles: readonly string[];
}

const count = z.number().default(0);

const answer = z.object({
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
type Smart = z.infer<typeof answer>;

/** One row a sign. What a disk of another kind counts is 0 here. */
const signs: readonly (readonly [sign: (said: Smart) => number, says: (value: number) => string])[] = [
  [({ smart_status: status }) => Number(status?.passed === false), () => 'says that it is failing'],
  [(said) => said.nvme_smart_health_information_log?.critical_warning ?? 0, (bits) => `gives the warning ${bits}`],
  [(said) => said.nvme_smart_health_information_log?.media_errors ?? 0, (errors) => `has lost data ${errors} times`],
  [wornOut, (percent) => `has used ${percent} % of what it is made for`],
  [attribute(5), (sectors) => `has replaced ${sectors} sectors`],
  [attribute(197), (sectors) => `cannot read ${sectors} sectors`],
  [attribute(198), (sectors) => `has given up ${sectors} sectors`],
  [({ scsi_grown_defect_list: defects }) => defects, (defects) => `has ${defects} grown defects`],
];

function wornOut({ nvme_smart_health_information_log: log }: Smart): number {
  const used = log?.percentage_used ?? 0;
  return used >= 90 ? used : 0;
}

function attribute(wanted: number): (said: Smart) => number {
  return ({ ata_smart_attributes: all }) => all?.table.find(({ id }) => id === wanted)?.raw.value ?? 0;
}

/** What `smartctl --json --all` says of a disk; one that does not answer has a trouble, too. */
export function parseSmart(path: string, output: string): DiskHealth {
  const said = answer.parse(output.trim() === '' ? {} : JSON.parse(output));
  const { serial_number: serial, temperature, model_name: model = said.scsi_model_name } = said;
  const troubles = signs.flatMap(([sign, says]) => (sign(said) > 0 ? [says(sign(said))] : []));
  return {
    path,
    ...(serial === undefined ? {} : { serial }),
    ...(model === undefined ? {} : { model }),
    // A disk without a thermometer says 0.
    ...(temperature === undefined || temperature.current === 0 ? {} : { temperatureCelsius: temperature.current }),
    troubles: model === undefined && serial === undefined ? ['does not answer'] : troubles,
  };
}
