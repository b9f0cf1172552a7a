import { z } from 'zod';
import { caSecret } from './flux-source.ts';
import { addressRange, dnsLabel } from './scalars.ts';

const component = dnsLabel.describe('A component listed in docs/platform.md.');

export const pinnedDigests = z.record(z.string(), z.string().regex(/^sha256:[0-9a-f]{64}$/));

/** The layers above Kubernetes. The catalog defines the components, so `rack/file` validates their names. */
export const platformSettings = z.strictObject({
  profile: z
    .enum(['full', 'distro', 'minimal', 'cozystack', 'none'])
    .describe(
      'minimal: CNI, storage, certificates and load balancer. distro: adds database and metrics operators. full: adds virtual machines, tenant clusters and buckets. cozystack: whatever the Cozystack installer deploys, instead of the above. none: nothing.',
    ),
  with: z.array(component).default([]).describe('Components to add to the profile. Their dependencies are included.'),
  without: z.array(component).default([]).describe('Components to exclude from the profile.'),
  values: z
    .record(dnsLabel, z.union([z.string().min(1), z.record(z.string(), z.unknown())]))
    .default({})
    .describe(
      'Helm values per component, inline or as a file relative to the rack file. They override the built-in values.',
    ),
  versions: z
    .record(
      dnsLabel,
      z.string().regex(/^v?\d+\.\d+\.\d+([-+][\w.+-]+)?$/, { error: 'must be a version such as 1.19.5' }),
    )
    .optional()
    .describe(
      'Chart or manifest version per component. It overrides the version that this release of Rackwright selects.',
    ),
  linstorTls: z
    .boolean()
    .optional()
    .describe('Use mutual TLS between the LINSTOR controller and its satellites. Off if omitted.'),
  monitoring: z
    .strictObject({
      etcd: z
        .boolean()
        .optional()
        .describe('Scrape etcd. This changes the machine config of the control planes. Off if omitted.'),
      agent: z
        .string()
        .regex(/^([\w.-]+|\[[\da-f:]+\]):\d{1,5}$/, { error: 'must be HOST:PORT, such as 10.0.0.1:9464' })
        .optional()
        .describe('Address at which the cluster reaches `rackwright agent --metrics`.'),
      oncallPlugin: z
        .string()
        .regex(/^https?:\/\/[^@\s]+$/, { error: 'must be a URL such as https://files.example/oncall.zip' })
        .optional()
        .describe('URL of the zip file of the OnCall plugin for Grafana, instead of grafana.com.'),
    })
    .optional()
    .describe('Settings of the `monitoring` and `oncall` components.'),
  serviceAddresses: z
    .array(addressRange)
    .default([])
    .describe('Addresses in network.subnet for Services of type LoadBalancer, such as 10.0.0.200-10.0.0.220.'),
  pins: z
    .strictObject({
      file: z.string().min(1).describe('File written by `rackwright platform pin`, relative to the rack file.'),
      digests: pinnedDigests.default({}).describe('Additional digests by reference. They override those in the file.'),
    })
    .optional()
    .describe('Pin charts and images to digests instead of tags.'),
  source: z
    .strictObject({
      charts: z
        .string()
        .regex(/^oci:\/\/[^@]+[^/]$/, { error: 'must be a registry such as oci://registry.example/charts' })
        .describe('Registry with all charts, under the names listed by `rackwright platform images`.'),
      manifests: z
        .string()
        .regex(/^https?:\/\/[^@]+[^/]$/, { error: 'must be a URL such as https://files.example/platform' })
        .optional()
        .describe('Base URL of the manifests that are not charts.'),
      insecure: z.boolean().default(false).describe('Use plain HTTP for the registry.'),
      secret: dnsLabel.optional().describe('Name of a Secret in flux-system with the registry credentials.'),
      caSecret,
    })
    .optional()
    .describe('Mirror for charts and manifests. By default each is fetched from its upstream source.'),
});

export type PlatformSettings = z.output<typeof platformSettings>;
