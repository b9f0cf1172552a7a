import { describe, expect, it } from 'vitest';
import type { FetchPinned } from '../../../core/ports.ts';
import { redfishPower } from './redfish-power.ts';

const { signal } = new AbortController();
const url = 'http://10.0.1.2:8081/talos-1.iso';
type Body = Record<string, unknown>;

interface Vendor {
  readonly manufacturer?: string;
  readonly slotsUnder?: 'system' | 'manager';
  readonly hasActions?: boolean;
  readonly targets?: readonly string[];
  /** Returns the error for an insert that this BMC refuses. */
  readonly refuse?: (body: Body, slot: string) => string | undefined;
  readonly status?: number;
  readonly mediaTypes?: readonly string[];
}

/** A BMC with a floppy drive and two CD drives. Like iLO, it refuses an eject without a body or of an empty drive. */
function bmc(vendor: Vendor = {}) {
  const { slotsUnder = 'manager', hasActions = true, targets = ['Pxe', 'Cd'], mediaTypes = ['CD', 'DVD'] } = vendor;
  const images: Record<string, unknown> = { floppy: null, cd1: null, cd2: null };
  const boot: Body = { 'BootSourceOverrideTarget@Redfish.AllowableValues': targets };
  const attributes: Body = {};
  const media = (owner: string) => (slotsUnder === owner ? { VirtualMedia: { '@odata.id': '/media' } } : {});
  const slot = (name: string) => ({
    '@odata.etag': '"1"',
    MediaTypes: name === 'floppy' ? ['Floppy', 'USBStick'] : mediaTypes,
    Image: images[name],
    Inserted: images[name] !== null,
    ...(hasActions && {
      Actions: {
        '#VirtualMedia.InsertMedia': { target: `/media/${name}/insert` },
        '#VirtualMedia.EjectMedia': { target: `/media/${name}/eject` },
      },
    }),
  });
  const documents: Record<string, () => object> = {
    '/redfish/v1/': () => ({}),
    '/redfish/v1/Systems': () => ({ Members: [{ '@odata.id': '/system' }] }),
    '/system': () => ({
      Manufacturer: vendor.manufacturer,
      Boot: boot,
      Links: { ManagedBy: [{ '@odata.id': '/manager' }] },
      ...media('system'),
    }),
    '/manager': () => media('manager'),
    '/manager/Attributes': () => attributes,
    '/media': () => ({ Members: Object.keys(images).map((name) => ({ '@odata.id': `/media/${name}` })) }),
    ...Object.fromEntries(Object.keys(images).map((name) => [`/media/${name}`, () => slot(name)])),
  };
  const fetchPinned: FetchPinned = async (call) => {
    const path = new URL(call.url).pathname;
    const answer = (status: number, content: object = {}) => ({ status, headers: {}, text: JSON.stringify(content) });
    if (call.method === 'GET') return answer(200, documents[path]?.());
    if (!call.body) return answer(415);
    const body = JSON.parse(call.body) as Body;
    const [, , name = '', action] = path.split('/');
    if (path === '/system') Object.assign(boot, body['Boot']);
    else if (path === '/manager/Attributes') Object.assign(attributes, body['Attributes']);
    else if (call.method === 'PATCH') {
      if (call.headers?.['if-match'] !== '"1"') return answer(428);
      images[name] = body['Inserted'] === true ? body['Image'] : null;
    } else if (action === 'eject') {
      if (images[name] === null) return answer(400);
      images[name] = null;
    } else {
      const error = images[name] === null ? vendor.refuse?.(body, name) : 'The drive is in use';
      if (error !== undefined)
        return answer(vendor.status ?? 400, { error: { '@Message.ExtendedInfo': [{ Message: error }] } });
      images[name] = body['Image'];
    }
    return answer(204);
  };
  const target = { address: '10.0.1.11', port: 443, certificate: undefined, login: { user: 'a', password: 'b' } };
  return {
    images,
    boot,
    attributes,
    drive: redfishPower({ ...target, by: 'BMC', uuid: undefined }, fetchPinned).media!,
  };
}

const demands =
  (...names: string[]) =>
  (body: Body) => {
    const missing = names.find((name) => !(name in body));
    return missing && `The action requires the parameter ${missing}`;
  };

describe('Redfish virtual media', () => {
  it.each<[string, Vendor, string]>([
    ['drives under the manager', {}, 'Cd'],
    ['Dell from iDRAC 6', { manufacturer: 'Dell Inc.', slotsUnder: 'system' }, 'Cd'],
    [
      'Supermicro',
      {
        manufacturer: 'Supermicro',
        targets: ['Cd', 'UsbCd'],
        refuse: (body) => (Object.keys(body).length > 1 ? 'Unknown property Inserted' : undefined),
      },
      'UsbCd',
    ],
    ['Supermicro without UsbCd', { manufacturer: 'Supermicro' }, 'Cd'],
    ['Lenovo without actions', { hasActions: false }, 'Cd'],
    ['Nokia', { refuse: demands('TransferProtocolType') }, 'Cd'],
    ['NVIDIA DGX', { refuse: demands('UserName', 'Password', 'TransferMethod', 'TransferProtocolType') }, 'Cd'],
    [
      'a first drive that refuses',
      { refuse: (_, slot) => (slot === 'cd1' ? 'Reserved for the console' : undefined) },
      'Cd',
    ],
  ])('attaches, selects and ejects the ISO: %s', async (_, vendor, target) => {
    const { drive, images, boot } = bmc(vendor);
    await drive.insert(url, { mayReplace: true }, signal);
    await drive.bootOnce(signal);
    expect([images['floppy'], Object.values(images).filter(Boolean)]).toEqual([null, [url]]);
    expect(boot).toMatchObject({ BootSourceOverrideTarget: target, BootSourceOverrideEnabled: 'Once' });
    expect(await drive.isInserted('talos-1.iso', signal)).toBe(true);
    await drive.eject('talos-1.iso', signal);
    await drive.eject('talos-1.iso', signal);
    expect([await drive.isInserted('talos-1.iso', signal), Object.values(images).filter(Boolean)]).toEqual([false, []]);
  });

  it('does not select Cd, the physical drive, on older Dell firmware', async () => {
    const { drive, boot, attributes } = bmc({ manufacturer: 'Dell Inc.' });
    await drive.bootOnce(signal);
    expect(boot).not.toHaveProperty('BootSourceOverrideTarget');
    expect(attributes).toEqual({ 'ServerBoot.1.BootOnce': 'Enabled', 'ServerBoot.1.FirstBootDevice': 'VCD-DVD' });
  });

  it('ejects another image only when it may replace it', async () => {
    const { drive, images } = bmc();
    Object.assign(images, { cd1: 'http://a/other.iso', cd2: 'http://a/drivers.iso' });
    await drive.eject('talos-1.iso', signal);
    await expect(drive.insert(url, { mayReplace: false }, signal)).rejects.toMatchObject({
      code: 'pxe/virtual-media-unavailable',
    });
    expect(images).toMatchObject({ cd1: 'http://a/other.iso', cd2: 'http://a/drivers.iso' });
    await drive.insert(url, { mayReplace: true }, signal);
    expect(images).toMatchObject({ cd1: url, cd2: null });
  });

  it.each<[Vendor, string, string]>([
    [{ status: 403, refuse: () => 'SFT-DCMS-SINGLE licence required' }, 'pxe/power-forbidden', 'SFT-DCMS-SINGLE'],
    [{ refuse: () => 'Bad TransferProtocolType' }, 'pxe/power-refused', 'Bad TransferProtocolType'],
    [{ mediaTypes: ['USBStick'] }, 'pxe/virtual-media-unavailable', 'BMC'],
  ])("reports the BMC's refusal (%#)", async (vendor, code, named) => {
    await expect(bmc(vendor).drive.insert(url, { mayReplace: true }, signal)).rejects.toMatchObject({
      code,
      message: expect.stringContaining(named) as unknown,
    });
  });
});
