import { safeJson } from '../../../core/values/safe-json.ts';
import { withStandardFields } from '../../../core/values/standard-fields.ts';
import { renderDocument, renderTable } from '../../../ui/index.ts';
import type { ListOutput } from '../parse-options.ts';
import type { World } from '../world.ts';
import { plainStyleOf } from './print-lines.ts';

/** A list in the form shared by all list commands. */
export interface Listing<Item> {
  /** The `kind` of the JSON or YAML document, such as `CertificateList`. */
  readonly kind: string;
  readonly items: readonly Item[];
  /** `-o name`: kind and name, as kubectl prints them. */
  readonly nameOf: (item: Item) => string;
  readonly columns: readonly Column<Item>[];
}

interface Column<Item> {
  readonly head: string;
  readonly cell: (item: Item) => string;
  readonly isWide?: true;
}

/** Prints the list to stdout in the requested format. */
export async function printListing<Item>(
  listing: Listing<Item>,
  output: ListOutput,
  world: Pick<World, 'out' | 'env'>,
): Promise<void> {
  const { kind, items } = listing;
  const document = { apiVersion: 'rackwright.dev/v1alpha1', kind, items };
  if (output === 'json' || output === 'yaml') world.out.write(await renderDocument(document, output));
  else for (const line of await renderListingParts(listing, output, world)) world.out.write(`${line}\n`);
}

/** Renders the list as separately printable parts: one line or document per item. */
export async function renderListingParts<Item>(
  { items, nameOf, columns }: Omit<Listing<Item>, 'kind'>,
  output: ListOutput,
  world: Pick<World, 'env'>,
): Promise<readonly string[]> {
  switch (output) {
    case 'json':
      return items.map((item) => safeJson(withStandardFields(item)));
    case 'yaml':
      return Promise.all(items.map(async (item) => `---\n${(await renderDocument(item, output)).trimEnd()}`));
    case 'name':
      return items.map(nameOf);
    case 'table':
    case 'wide': {
      const shown = columns.filter(({ isWide }) => output === 'wide' || isWide !== true);
      const rows = items.map((item) => shown.map(({ cell }) => cell(item)));
      const heads = shown.map(({ head }) => head);
      return renderTable(heads, rows, plainStyleOf(world));
    }
  }
}
