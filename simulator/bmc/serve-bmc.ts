import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import type { Identity } from '../sim-pki.ts';
import type { VirtualDrive } from './virtual-drive.ts';

/** The machine that a BMC controls. */
export interface BmcMachine {
  readonly uuid: string;
  readonly drive: VirtualDrive;
  isOn(): boolean;
  on(): void;
  /** Resolves when the machine has stopped. */
  off(): Promise<void>;
  /** Sets a one-time network boot override. */
  netbootOnce(): void;
}

export interface BmcScenario {
  readonly port: number;
  readonly identity: Identity;
  readonly login: { readonly user: string; readonly password: string };
  /** Directory of the serial console files. */
  readonly consoles: string;
}

const systemPath = '/redfish/v1/Systems/1';
const managerPath = '/redfish/v1/Managers/1';
const drivePath = `${systemPath}/VirtualMedia/Cd`;

/** Serves the Redfish power, boot and virtual media API of one machine, in the same format as sushy-tools, which test/interop uses. */
export async function serveBmc(
  machine: BmcMachine,
  address: string,
  { port, identity, login }: BmcScenario,
): Promise<{ close(): Promise<void> }> {
  const boot: Record<string, unknown> = {
    BootSourceOverrideEnabled: 'Disabled',
    BootSourceOverrideTarget: 'None',
    'BootSourceOverrideTarget@Redfish.AllowableValues': ['None', 'Pxe', 'Cd', 'Hdd', 'BiosSetup'],
    BootSourceOverrideMode: 'UEFI',
  };
  let lamp = 'Off';
  const expected = `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;
  const system = () => ({
    '@odata.id': systemPath,
    UUID: machine.uuid.toUpperCase(),
    PowerState: machine.isOn() ? 'On' : 'Off',
    IndicatorLED: lamp,
    BiosVersion: '2.1.4',
    Status: { State: 'Enabled', Health: 'OK', HealthRollup: 'OK' },
    Links: { ManagedBy: [{ '@odata.id': managerPath }] },
    VirtualMedia: { '@odata.id': `${systemPath}/VirtualMedia` },
    Boot: boot,
    Actions: {
      '#ComputerSystem.Reset': {
        target: `${systemPath}/Actions/ComputerSystem.Reset`,
        'ResetType@Redfish.AllowableValues': ['On', 'ForceOff', 'GracefulShutdown'],
      },
    },
  });
  const documents: Readonly<Record<string, () => object>> = {
    '/redfish/v1/': () => ({ RedfishVersion: '1.15.0', Systems: { '@odata.id': '/redfish/v1/Systems' } }),
    '/redfish/v1/Systems': () => ({ Members: [{ '@odata.id': systemPath }] }),
    [systemPath]: system,
    [managerPath]: () => ({ FirmwareVersion: '1.00' }),
    [`${systemPath}/VirtualMedia`]: () => ({ Members: [{ '@odata.id': drivePath }] }),
    [drivePath]: () => ({
      MediaTypes: ['CD', 'DVD'],
      Image: machine.drive.image ?? '',
      Inserted: machine.drive.image !== undefined,
      Actions: {
        '#VirtualMedia.InsertMedia': { target: `${drivePath}/Actions/VirtualMedia.InsertMedia` },
        '#VirtualMedia.EjectMedia': { target: `${drivePath}/Actions/VirtualMedia.EjectMedia` },
      },
    }),
  };
  const reset = (type: unknown) => {
    if (type === 'On') machine.on();
    // The request is acknowledged at once; the power-off completes later.
    else void machine.off();
  };
  const change = ({ Boot, IndicatorLED }: { Boot?: Record<string, unknown>; IndicatorLED?: string }) => {
    Object.assign(boot, Boot);
    lamp = IndicatorLED ?? lamp;
    if (boot['BootSourceOverrideTarget'] === 'Pxe' && boot['BootSourceOverrideEnabled'] === 'Once')
      machine.netbootOnce();
    if (Boot !== undefined) machine.drive.isNextBoot = Boot['BootSourceOverrideTarget'] === 'Cd';
  };
  const handle = async (request: IncomingMessage, response: ServerResponse) => {
    const { method, url = '', headers } = request;
    const answer = (status: number, content?: object) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(content && JSON.stringify(content));
    if (url !== '/redfish/v1/' && headers.authorization !== expected) return void answer(401, {});
    if (method === 'GET') {
      const content = documents[url]?.();
      return void answer(content === undefined ? 404 : 200, content ?? {});
    }
    const body = (await json(request)) as Record<string, unknown>;
    if (method === 'PATCH') change(body);
    else if (url.endsWith('EjectMedia')) machine.drive.image = undefined;
    else if (url.endsWith('InsertMedia')) {
      if (!(await machine.drive.insert(String(body['Image']))))
        return void answer(400, { error: { message: 'Cannot download virtual media' } });
    } else reset(body['ResetType']);
    answer(204);
  };
  const server = createServer({ key: identity.key, cert: identity.cert }, (request, response) => {
    void handle(request, response);
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, address, resolve);
  });
  return {
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
