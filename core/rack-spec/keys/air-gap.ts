import { z } from 'zod';
import { imageReference, ipv4, port } from './scalars.ts';

/** Settings of a rack that has no uplink. Its control planes run a registry, which is filled from a bundle. */
export const airGapSettings = z.strictObject({
  address: ipv4.describe('Address of the computer that serves bundles. The rack needs it only while one is loaded.'),
  port: port.optional().describe('Registry port, on that computer and on the control planes. The default is 5050.'),
  images: z.array(imageReference).optional().describe('Further images to bundle, such as those of your workloads.'),
  publicKey: z
    .string()
    .min(1)
    .optional()
    .describe('PEM public key that bundles must be signed with, relative to the rack file.'),
  registryImage: imageReference
    .optional()
    .describe('Image of the registry on the control planes. The default is the one in the first bundle.'),
});
