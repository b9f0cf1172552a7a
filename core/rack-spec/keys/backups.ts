import { z } from 'zod';

/** Backup retention. A backup is retained if either rule applies. With no rule, all are retained. */
export interface RetentionPolicy {
  /** Number of most recent backups to retain. */
  readonly count?: number | undefined;
  /** Maximum age in days. */
  readonly days?: number | undefined;
}

/** An S3-compatible bucket. */
const bucket = z.strictObject({
  endpoint: z
    .string()
    .regex(/^https?:\/\/[A-Za-z0-9.:[\]-]+$/, {
      error: 'must be a URL without a path, such as https://s3.example',
    })
    .describe('URL of the S3 endpoint.'),
  name: z
    .string()
    .regex(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/, { error: 'must be a bucket name: a-z, 0-9, . and -' })
    .describe('Bucket name. Several racks can share a bucket.'),
  region: z
    .string()
    .regex(/^[a-z0-9-]+$/, { error: 'must be a region such as eu-central-1' })
    .default('us-east-1')
    .describe('S3 region. Most servers other than AWS accept any value.'),
  addressing: z
    .enum(['path', 'virtual-hosted'])
    .optional()
    .describe('Whether the bucket name is part of the URL path (the default) or of the host name.'),
});

export type BucketSettings = z.output<typeof bucket>;

/** etcd backup settings; see docs/backups.md. */
export const backupSettings = z.strictObject({
  everyHours: z.number().min(0.25).default(6).describe('Hours between backups taken by rackwright agent.'),
  keep: z
    .strictObject({
      count: z.int().min(1).optional().describe('Retain this many of the most recent backups.'),
      days: z.number().positive().optional().describe('Retain backups up to this many days old.'),
    })
    .prefault({})
    .describe('Retention policy. A backup is retained if either rule applies. With no rule, all are retained.'),
  bucket: bucket.optional().describe('S3 bucket that each backup is copied to.'),
});
