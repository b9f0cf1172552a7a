import { z } from 'zod';

/** A part of a volume group on one disk or partition. */
export interface PhysicalVolume {
  readonly path: string;
  /** Empty for one that is in no group. */
  readonly group: string;
  readonly groupId: string;
  /** LVM remembers it, and does not find it. */
  readonly isMissing: boolean;
  /** No volume lies on it. */
  readonly isUnused?: boolean;
}

export interface LogicalVolume {
  readonly name: string;
  readonly groupId: string;
  readonly sizeBytes: number;
  /** Of a thin pool. What is full stops whoever writes. */
  readonly usedPercent?: number;
  readonly metadataPercent?: number;
  /** Such as `out_of_data`; empty when all is well. */
  readonly health: string;
}

/** The device mapper's own things and DRBD's replicas hold volume groups of others: of virtual machines, say. */
export const lvmConfig =
  'devices { use_devicesfile=0 global_filter=["r|^/dev/drbd.*|","r|^/dev/zd.*|"] } backup { backup=0 archive=0 } activation { monitoring=0 }';

const report = ['--reportformat', 'json', '--units', 'b', '--nosuffix', '--config', lvmConfig, '--options'];

export const pvsArguments = ['--all', ...report, 'pv_name,vg_name,vg_uuid,pv_uuid,pv_missing,pv_used'];
export const lvsArguments = [...report, 'lv_name,vg_uuid,lv_size,data_percent,metadata_percent,lv_health_status'];

const volume = z.object({
  pv_name: z.string(),
  vg_name: z.string(),
  vg_uuid: z.string(),
  pv_uuid: z.string(),
  pv_missing: z.string(),
  pv_used: z.string().optional(),
});
const logical = z.object({
  lv_name: z.string(),
  vg_uuid: z.string(),
  lv_size: z.string(),
  data_percent: z.string(),
  metadata_percent: z.string(),
  lv_health_status: z.string(),
});

/** What `pvs` with these arguments says; every value of it is a string. */
export const parsePvs = (output: string): readonly PhysicalVolume[] =>
  rowsOf(output, 'pv', volume)
    // With --all it lists disks, too, that LVM has never seen.
    .filter(({ pv_uuid: id }) => id !== '')
    .map((row) => ({
      ...{ path: row.pv_name, group: row.vg_name, groupId: row.vg_uuid },
      isMissing: row.pv_missing !== '',
      ...(row.pv_used === '0' && { isUnused: true }),
    }));

export const parseLvs = (output: string): readonly LogicalVolume[] =>
  rowsOf(output, 'lv', logical).map((row) => ({
    ...{ name: row.lv_name, groupId: row.vg_uuid, sizeBytes: Number(row.lv_size), health: row.lv_health_status },
    ...(row.data_percent === '' ? {} : { usedPercent: Number(row.data_percent) }),
    ...(row.metadata_percent === '' ? {} : { metadataPercent: Number(row.metadata_percent) }),
  }));

function rowsOf<Row>(output: string, of: 'pv' | 'lv', row: z.ZodType<Row>): readonly Row[] {
  const said = z.object({ report: z.array(z.record(z.string(), z.unknown())) }).parse(JSON.parse(output));
  return said.report.flatMap((part) => z.array(row).parse(part[of] ?? []));
}
