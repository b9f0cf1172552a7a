import { type BoltFile, pageHeaderBytes, readBytes } from './bolt-file.ts';
import { type BoltEntry, type BoltPage, decodeBoltPage } from './bolt-page.ts';

/**
 * Iterates over every bucket in key order, one page of entries at a time. At most one page per tree level is in memory.
 * Throws `cluster/etcd-snapshot-damaged` for a page that does not fit its position in the tree.
 */
export async function* walkBuckets(bolt: BoltFile): AsyncGenerator<{ bucket: string; entries: readonly BoltEntry[] }> {
  // Each page occurs once in the tree, so visiting more pages than exist means that there is a cycle.
  const budget = { pages: bolt.pageCount };
  for await (const buckets of leavesOf(bolt, bolt.rootPage, budget)) {
    for (const { key, value, isBucket } of buckets) {
      const bucket = key.toString();
      const start = isBucket && value.length >= bucketHeaderBytes ? Number(value.readBigUInt64LE(0)) : undefined;
      if (start === undefined)
        throw bolt.damaged(bolt.rootPage * bolt.pageBytes, `${JSON.stringify(bucket)} is not a bucket`);
      if (start === 0) yield { bucket, entries: inlineEntries(bolt, value) };
      else for await (const entries of leavesOf(bolt, start, budget)) yield { bucket, entries };
    }
  }
}

/** Root page and sequence. An inline bucket has root 0, and its only page follows the header. */
const bucketHeaderBytes = 16;

function inlineEntries(bolt: BoltFile, value: Buffer): readonly BoltEntry[] {
  const page = decodeBoltPage(value.subarray(bucketHeaderBytes));
  if (page?.kind !== 'leaf') throw bolt.damaged(bolt.rootPage * bolt.pageBytes, 'an inline bucket cannot be read');
  return page.entries;
}

async function* leavesOf(
  bolt: BoltFile,
  start: number,
  budget: { pages: number },
): AsyncGenerator<readonly BoltEntry[]> {
  let last: Buffer | undefined;
  // A stack: the next page to visit is last.
  const ahead = [start];
  for (let number = ahead.pop(); number !== undefined; number = ahead.pop()) {
    const page = await readPage(bolt, number, budget);
    if (page.kind === 'branch') {
      for (const child of page.children.toReversed()) ahead.push(child);
      continue;
    }
    for (const { key } of page.entries) {
      if (last !== undefined && last.compare(key) >= 0)
        throw bolt.damaged(number * bolt.pageBytes, 'the keys are out of order');
      last = key;
    }
    yield page.entries;
  }
}

async function readPage(bolt: BoltFile, number: number, budget: { pages: number }): Promise<BoltPage> {
  const { file, pageBytes, pageCount, damaged } = bolt;
  const at = number * pageBytes;
  if (number >= pageCount) throw damaged(pageCount * pageBytes, `the file ends before page ${number}`);
  const header = await readBytes(file, at, pageBytes);
  if (header.length < pageHeaderBytes || Number(header.readBigUInt64LE(0)) !== number)
    throw damaged(at, `page ${number} was expected but not found`);
  // An entry that is longer than a page continues in overflow pages.
  const length = 1 + header.readUInt32LE(12);
  budget.pages -= length;
  if (budget.pages < 0 || number + length > pageCount) throw damaged(at, `page ${number} overlaps other pages`);
  const whole = length === 1 ? header : await readBytes(file, at, length * pageBytes);
  const page = decodeBoltPage(whole);
  if (page === undefined) throw damaged(at, `page ${number} cannot be decoded`);
  return page;
}
