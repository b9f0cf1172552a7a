import { z } from 'zod';

/** An LVM physical volume: a disk or partition. */
export interface PhysicalVolume {
  readonly path: string;
  /** Empty if it is in no volume group. */
  readonly group: string;
  readonly groupId: string;
  /** Listed in the LVM metadata, but the device was not found. */
  readonly isMissing: boolean;
  /** No extents are allocated on it. */
  readonly isUnused?: boolean;
}

export interface LogicalVolume {
  readonly name: string;
  readonly groupId: string;
  readonly sizeBytes: number;
  /** Thin pools only. A full pool blocks all writes. */
  readonly usedPercent?: number;
  readonly metadataPercent?: number;
  /** For example `out_of_data`. Empty when healthy. */
  readonly health: string;
}

/**
 * Filters out DRBD devices and ZFS volumes, which may contain foreign volume groups, such as those of virtual machines.
 */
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

/** Parses the output of `pvs` with `pvsArguments`. Every value in it is a string. */
export const parsePvs = (output: string): readonly PhysicalVolume[] =>
  rowsOf(output, 'pv', volume)
    // With --all, pvs also lists disks that are not physical volumes.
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
  const parsed = z.object({ report: z.array(z.record(z.string(), z.unknown())) }).parse(JSON.parse(output));
  return parsed.report.flatMap((part) => z.array(row).parse(part[of] ?? []));
}
