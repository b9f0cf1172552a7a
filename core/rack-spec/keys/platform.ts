import { z } from 'zod';
import { caSecret } from './flux-source.ts';
import { addressRange, dnsLabel } from './text-forms.ts';

const component = dnsLabel.describe('A component, as docs/platform.md lists them.');

export const pinnedDigests = z.record(z.string(), z.string().regex(/^sha256:[0-9a-f]{64}$/));

/** The layers above Kubernetes. Which components there are is the catalog's to know: `rack/file` checks their names. */
export const platformSettings = z.strictObject({
  profile: z
    .enum(['full', 'distro', 'minimal', 'cozystack', 'none'])
    .describe(
      'minimal: network, storage, certificates, load balancer. distro: the operators of databases and metrics, too. full: virtual machines, further clusters and buckets as well. cozystack: what the installer of Cozystack brings, in place of all that. none: nothing.',
    ),
  with: z.array(component).default([]).describe('Components beside those of the profile; what they need comes along.'),
  without: z.array(component).default([]).describe('Components of the profile that are left out.'),
  values: z
    .record(dnsLabel, z.union([z.string().min(1), z.record(z.string(), z.unknown())]))
    .default({})
    .describe(
      'Helm values of your own by component, or a file with them, relative to the rack file. They win over ours.',
    ),
  serviceAddresses: z
    .array(addressRange)
    .default([])
    .describe('Addresses in network.subnet for Services of type LoadBalancer, such as 10.0.0.200-10.0.0.220.'),
  pins: z
    .strictObject({
      file: z.string().min(1).describe('What `rackwright platform pin` writes, relative to the rack file.'),
      digests: pinnedDigests
        .default({})
        .describe('Digests of your own, by reference. They win over those in the file.'),
    })
    .optional()
    .describe('Digests by which charts and images are fetched, in place of their tags.'),
  source: z
    .strictObject({
      charts: z
        .string()
        .regex(/^oci:\/\/[^@]+[^/]$/, { error: 'must be a registry such as oci://registry.example/charts' })
        .describe('Registry that holds all charts, as `rackwright platform images` names them.'),
      manifests: z
        .string()
        .regex(/^https?:\/\/[^@]+[^/]$/, { error: 'must be an address such as https://files.example/platform' })
        .optional()
        .describe('Where the manifests lie that are no charts.'),
      insecure: z.boolean().default(false).describe('The registry speaks HTTP without TLS.'),
      secret: dnsLabel.optional().describe('Name of a Secret in flux-system with the credentials of the registry.'),
      caSecret,
    })
    .optional()
    .describe('A mirror of charts and manifests; each is fetched from its own home when left out.'),
});

export type PlatformSettings = z.output<typeof platformSettings>;
