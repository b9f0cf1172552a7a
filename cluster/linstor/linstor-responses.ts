import { z } from 'zod';

/** Schemas for the responses of LINSTOR REST API 1.x, which omits empty lists and unknown states. */

const flags = z.array(z.string()).default([]);

export const nodesResponse = z.array(z.object({ name: z.string(), connection_status: z.string().optional(), flags }));

export const poolsResponse = z.array(
  z.object({
    storage_pool_name: z.string(),
    node_name: z.string(),
    provider_kind: z.string(),
    props: z.record(z.string(), z.string()).default({}),
    /** KiB. */
    free_capacity: z.number().optional(),
    total_capacity: z.number().optional(),
    reports: z.array(z.object({ message: z.string().optional() })).default([]),
  }),
);

const drbd = z.object({
  drbd_volumes: z
    .array(
      z.object({
        drbd_volume_definition: z.object({ minor_number: z.number().optional() }).optional(),
        usable_size_kib: z.number().optional(),
      }),
    )
    .default([]),
  promotion_score: z.number().optional(),
  connections: z.record(z.string(), z.object({ connected: z.boolean(), message: z.string().optional() })).default({}),
});

/** The layer stack: DRBD, encryption, caches and storage. */
const layer = z.object({
  type: z.string(),
  drbd: drbd.optional(),
  get children(): z.ZodOptional<z.ZodArray<typeof layer>> {
    return z.array(layer).optional();
  },
});
export type LayerResponse = z.infer<typeof layer>;

export const resourcesResponse = z.array(
  z.object({
    name: z.string(),
    node_name: z.string(),
    flags,
    state: z.object({ in_use: z.boolean().optional() }).optional(),
    layer_object: layer,
    volumes: z
      .array(
        z.object({
          volume_number: z.number(),
          storage_pool_name: z.string().optional(),
          allocated_size_kib: z.number().optional(),
          state: z
            .object({
              disk_state: z.string().optional(),
              replication_states: z
                .record(z.string(), z.object({ replication_state: z.string().optional() }))
                .default({}),
            })
            .optional(),
        }),
      )
      .default([]),
  }),
);
