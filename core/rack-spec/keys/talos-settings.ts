import { z } from 'zod';
import { isFactoryInstaller, plainInstaller } from './installer-source.ts';

const texts = z.array(z.string().min(1)).optional();

/** An Image Factory schematic. The keys and their order match the factory's. */
const schematic = z.strictObject({
  overlay: z
    .strictObject({
      image: z.string().min(1).describe('Overlay image, such as siderolabs/sbc-raspberrypi.'),
      name: z.string().min(1).describe('Overlay name within the image, such as rpi_generic.'),
      options: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).optional(),
    })
    .optional()
    .describe('Overlay for boards that need their own boot loader.'),
  customization: z
    .strictObject({
      extraKernelArgs: texts.describe('Extra kernel arguments. A leading - removes a default argument.'),
      meta: z
        .array(z.strictObject({ key: z.int().min(0).max(255), value: z.string() }))
        .optional()
        .describe('Initial values of META keys.'),
      systemExtensions: z
        .strictObject({
          officialExtensions: texts.describe('Extensions such as siderolabs/drbd. The order is significant.'),
        })
        .optional(),
      bootloader: z.enum(['dual-boot', 'sd-boot', 'grub']).optional(),
      secureboot: z
        .strictObject({ enrollKeys: z.string().optional(), includeWellKnownCertificates: z.boolean().optional() })
        .optional(),
      diskImage: z.strictObject({ sectorSize: z.int().optional() }).optional(),
    })
    .optional(),
});

const schematicOrId = z.union([
  z
    .string()
    .regex(/^[0-9a-f]{64}$/, { error: 'must be a schematic id (64 hexadecimal digits) or an inline schematic' }),
  schematic,
]);

/** The installer image of a machine or class. Its version and factory are the rack's. */
export const machineImage = z
  .strictObject({
    schematic: schematicOrId.optional().describe("Image Factory schematic, inline or by id. It replaces the rack's."),
    installer: z.string().min(1).optional().describe('Installer image without a tag.'),
    secureBoot: z.boolean().optional().describe('Use the Secure Boot variant of the installer. Requires a schematic.'),
  })
  .refine((one) => one.installer === undefined || one.schematic === undefined, {
    error: 'has both installer and schematic; allowed: one of the two, because a schematic determines the installer',
    path: ['installer'],
  });

export const talosSettings = z
  .strictObject({
    version: z
      .string()
      .regex(/^v\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?$/, { error: 'must be a release such as v1.13.9' })
      .describe('Talos version to install: v1.11 to v1.15.'),
    installer: z
      .string()
      .min(1)
      .optional()
      .describe(
        `Installer image without a tag; the version is used as the tag. Defaults to ${plainInstaller} up to v1.13, and to the Image Factory installer without extensions from v1.14 on.`,
      ),
    factory: z
      .string()
      .min(1)
      .optional()
      .describe('Host of the Image Factory or of a registry that mirrors it. Defaults to factory.talos.dev.'),
    schematic: schematicOrId
      .optional()
      .describe('Image Factory schematic, inline or by id. It determines the installer image.'),
    secureBoot: z.boolean().optional().describe('Use the Secure Boot variant of the installer. Requires a schematic.'),
    dropExtensions: texts.describe(
      'Extensions that machines run and that an upgrade may remove, such as siderolabs/iscsi-tools.',
    ),
  })
  .refine(({ installer, schematic: built }) => installer === undefined || built === undefined, {
    error: 'has both installer and schematic; allowed: one of the two, because a schematic determines the installer',
    path: ['installer'],
  })
  .refine((talos) => !talos.secureBoot || isFactoryInstaller(talos), {
    error: 'requires a schematic: only an Image Factory has Secure Boot installers',
    path: ['secureBoot'],
  });

export type TalosSettings = z.output<typeof talosSettings>;
