/**
 * Whether the serial that Talos reports names the disk with this plain serial. For the transport `ata`, Talos reports
 * udev's long form, `MODEL_SERIAL`, while LINSTOR and the kernel give the serial alone.
 */
export const isSameSerial = (fromTalos: string, plain: string | undefined): boolean =>
  plain !== undefined && plain !== '' && (fromTalos === plain || fromTalos.endsWith(`_${plain}`));
