import { type Fault, faultFrom } from '../../../core/fault.ts';
import type { VirtualMedia } from '../machine-power.ts';
import { mediaUnavailable } from '../power-faults.ts';
import { overrideBoot } from './boot-override.ts';
import { linkIn, linksIn, type RedfishSystem, relatedTo } from './find-system.ts';
import type { RedfishCalls, RedfishObject } from './redfish-calls.ts';

export type OnSystem = <Result>(
  signal: AbortSignal,
  use: (system: RedfishSystem, calls: RedfishCalls) => Promise<Result>,
) => Promise<Result>;

/** A VirtualMedia resource. */
interface Slot {
  readonly path: string;
  readonly content: RedfishObject;
  /** The path of its manager, unless it is under the system. */
  readonly manager?: string;
}

/**
 * Parameters that some BMCs demand and others refuse, so each is sent only after an error that names it. Supermicro X11
 * and X12 refuse `Inserted` and `WriteProtected`, Nokia demands the protocol, and NVIDIA DGX a login that it never uses.
 */
const parametersOnDemand: readonly (readonly [named: RegExp, parameters: object])[] = [
  [/TransferProtocolType/, { TransferProtocolType: 'HTTP' }],
  [/TransferMethod/, { TransferMethod: 'Stream' }],
  [/UserName|Password/, { UserName: 'none', Password: 'none' }],
  [/\bInserted\b/, { Inserted: true }],
  [/WriteProtected/, { WriteProtected: true }],
];

function withDemandedParameters(errorText: string, body: object): object | undefined {
  const added = parametersOnDemand.find(
    ([named, parameters]) => named.test(errorText) && Object.keys(parameters).every((key) => !(key in body)),
  );
  return added && { ...body, ...added[1] };
}

/** The virtual CD drive of a Redfish system (DMTF DSP0268, VirtualMedia). Fault `pxe/virtual-media-unavailable`. */
export const redfishMedia = (onSystem: OnSystem, by: string): VirtualMedia => ({
  isInserted: (fileName, signal) =>
    onSystem(signal, async (system, calls) =>
      (await findSlots(system, calls, signal)).some(
        (slot) => holds(slot, fileName) && slot.content['Inserted'] !== false,
      ),
    ),
  insert: (url, { mayReplace }, signal) =>
    onSystem(signal, async (system, calls) => {
      const fileName = url.slice(url.lastIndexOf('/') + 1);
      const all = await findSlots(system, calls, signal);
      const slots = all.filter((slot) => mayReplace || isEmpty(slot) || holds(slot, fileName));
      if (slots.length === 0)
        throw mediaUnavailable({
          by,
          why: all.length === 0 ? 'it has no virtual CD drive' : 'another image is attached to the running machine',
        });
      // The firmware would boot whichever drive comes first.
      for (const slot of slots) if (!isEmpty(slot)) await eject(slot, calls, signal);
      const failures: Fault[] = [];
      for (const slot of slots) {
        try {
          await insert(slot, url, calls, signal);
        } catch (thrown) {
          if (signal.aborted || faultFrom(thrown).kind === 'bug') throw thrown;
          failures.push(faultFrom(thrown));
          continue;
        }
        if (holds({ ...slot, content: await calls.get(slot.path, signal) }, fileName)) return;
      }
      if (failures.length === slots.length && failures[0] !== undefined) throw failures[0];
    }),
  eject: (fileName, signal) =>
    onSystem(signal, async (system, calls) => {
      for (const slot of await findSlots(system, calls, signal))
        if (holds(slot, fileName)) await eject(slot, calls, signal);
    }),
  bootOnce: (signal) =>
    onSystem(signal, async (system, calls) => {
      const isDell = /\bdell\b/i.test(String(system.content['Manufacturer']));
      const manager = isDell ? (await findSlots(system, calls, signal))[0]?.manager : undefined;
      if (manager === undefined) return overrideBoot(calls, system, { by, device: 'virtual media' }, signal);
      // Before iDRAC 6.00.02, which moved the slots under the system, `Cd` is the physical drive.
      const attributes = { 'ServerBoot.1.BootOnce': 'Enabled', 'ServerBoot.1.FirstBootDevice': 'VCD-DVD' };
      return calls.patch(
        `${manager}/Attributes`,
        { Attributes: attributes },
        'set a one-time virtual media boot',
        signal,
      );
    }),
});

/** Lists the slots that take a CD or DVD: those of the system, or else those of its managers. */
async function findSlots(system: RedfishSystem, calls: RedfishCalls, signal: AbortSignal): Promise<readonly Slot[]> {
  const slotsOf = async (owner: RedfishObject, manager?: string) => {
    const collection = linkIn(owner['VirtualMedia']);
    const slots: Slot[] = [];
    for (const path of collection === undefined ? [] : linksIn((await calls.get(collection, signal))['Members'])) {
      const content = await calls.get(path, signal);
      const isOptical = [content['MediaTypes']].flat().some((type) => type === 'CD' || type === 'DVD');
      if (isOptical) slots.push({ path, content, ...(manager !== undefined && { manager }) });
    }
    return slots;
  };
  const slots = await slotsOf(system.content);
  if (slots.length > 0) return slots;
  for (const manager of relatedTo(system, 'ManagedBy'))
    slots.push(...(await slotsOf(await calls.get(manager, signal), manager)));
  return slots;
}

/** Some BMCs report only the file name, or rewrite the rest of the URL. */
const holds = ({ content }: Slot, fileName: string): boolean =>
  [content['Image'], content['ImageName']].some((name) => typeof name === 'string' && name.endsWith(fileName));

const isEmpty = ({ content }: Slot): boolean => content['Inserted'] !== true && !content['Image'];

const targetOf = ({ content }: Slot, action: string): string | undefined =>
  (content['Actions'] as Readonly<Record<string, { readonly target?: string }>> | undefined)?.[
    `#VirtualMedia.${action}`
  ]?.target;

/** Some Lenovo boards have no actions, and take a PATCH of the slot. */
function insert(slot: Slot, url: string, calls: RedfishCalls, signal: AbortSignal): Promise<void> {
  const [target, what] = [targetOf(slot, 'InsertMedia'), `attach the ISO from ${new URL(url).origin}`];
  return target === undefined
    ? calls.patch(slot.path, { Image: url, Inserted: true }, what, signal)
    : calls.post(target, { Image: url }, what, signal, withDemandedParameters);
}

/** HPE iLO refuses the action without a body. */
function eject(slot: Slot, calls: RedfishCalls, signal: AbortSignal): Promise<void> {
  const [target, what] = [targetOf(slot, 'EjectMedia'), 'eject the virtual media'];
  return target === undefined
    ? calls.patch(slot.path, { Image: null, Inserted: false }, what, signal)
    : calls.post(target, {}, what, signal);
}
