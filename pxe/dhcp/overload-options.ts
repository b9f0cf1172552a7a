import { dhcpOption } from './dhcp-option.ts';
import type { DhcpOptions } from './dhcp-options.ts';

/** The encoded option fields, each with an end option. A field that is absent here keeps its normal content. */
export interface OverloadedOptions {
  readonly main: Uint8Array;
  readonly file?: Uint8Array;
  readonly sname?: Uint8Array;
}

interface FieldSizes {
  readonly main: number;
  readonly file?: number;
  readonly sname?: number;
}

/** One option field. Readers concatenate the fields in a fixed order (RFC 3396 section 5). */
class Field {
  readonly parts: number[] = [];
  readonly #roomBytes: number;

  /** One octet is reserved for the end option. */
  constructor(capacityBytes: number) {
    this.#roomBytes = capacityBytes - 1;
  }

  take(code: number, value: Uint8Array): boolean {
    if (this.parts.length + 2 + value.length > this.#roomBytes) return false;
    this.parts.push(code, value.length, ...value);
    return true;
  }

  get bytes(): Uint8Array {
    return Uint8Array.from([...this.parts, dhcpOption.end]);
  }
}

/**
 * Distributes options over the options field, `file` and `sname` (option 52). Each goes unsplit into the first field
 * with space, so that readers without RFC 3396 understand it; only options over 255 bytes are split. Option 82 stays
 * last in the options field, where relays expect it. `undefined` if they do not fit.
 */
export function overloadOptions(options: DhcpOptions, sizes: FieldSizes): OverloadedOptions | undefined {
  const relayInformation = options.get(dhcpOption.relayAgentInformation);
  const relayBytes = relayInformation === undefined ? 0 : 2 + relayInformation.length;
  if (relayBytes > 257) return undefined;
  const overloadBytes = 3;
  const main = new Field(sizes.main - relayBytes - overloadBytes);
  const file = sizes.file === undefined ? undefined : new Field(sizes.file);
  const sname = sizes.sname === undefined ? undefined : new Field(sizes.sname);
  const fields = [main, file, sname].filter((field) => field !== undefined);

  for (const [code, value] of options) {
    if (code === dhcpOption.relayAgentInformation) continue;
    let from = 0;
    for (let at = 0; at === 0 || at < value.length; at += 255) {
      const part = value.subarray(at, at + 255);
      const fieldIndex = fields.findIndex((field, index) => index >= from && field.take(code, part));
      if (fieldIndex < 0) return undefined;
      from = fieldIndex;
    }
  }
  const used = (field: Field | undefined) => (field?.parts.length ? field.bytes : undefined);
  const [inFile, inSname] = [used(file), used(sname)];
  const overload = (inFile ? 1 : 0) + (inSname ? 2 : 0);
  const tail =
    relayInformation === undefined
      ? []
      : [dhcpOption.relayAgentInformation, relayInformation.length, ...relayInformation];
  return {
    main: Uint8Array.from([...main.parts, dhcpOption.overload, 1, overload, ...tail, dhcpOption.end]),
    ...(inFile === undefined ? {} : { file: inFile }),
    ...(inSname === undefined ? {} : { sname: inSname }),
  };
}
