/** An Image Factory schematic. Absent and empty values are equivalent, and list order matters. */
export interface Schematic {
  /** Only for enterprise factories. */
  readonly owner?: string;
  /** For boards that need their own bootloader. */
  readonly overlay?: SchematicOverlay;
  readonly customization?: SchematicCustomization;
}

export interface SchematicOverlay {
  readonly image: string;
  readonly name: string;
  readonly options?: Readonly<Record<string, string | number | boolean>>;
}

export interface SchematicCustomization {
  /** A complete machine config. */
  readonly embeddedMachineConfiguration?: string;
  /** An argument that starts with `-` removes a default one. */
  readonly extraKernelArgs?: readonly string[];
  /** Initial values of META keys, 0 to 255. */
  readonly meta?: readonly { readonly key: number; readonly value: string }[];
  readonly systemExtensions?: { readonly officialExtensions?: readonly string[] };
  readonly bootloader?: 'dual-boot' | 'sd-boot' | 'grub';
  readonly secureboot?: { readonly enrollKeys?: string; readonly includeWellKnownCertificates?: boolean };
  readonly diskImage?: { readonly sectorSize?: number };
}
