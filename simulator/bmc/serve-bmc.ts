import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import type { Identity } from '../sim-pki.ts';

/** The machine behind a management controller. */
export interface BmcMachine {
  readonly uuid: string;
  isOn(): boolean;
  on(): void;
  /** Resolves when nothing runs on it any more. */
  off(): Promise<void>;
  /** Its next boot is from the network. */
  netbootOnce(): void;
}

export interface BmcScenario {
  readonly port: number;
  readonly identity: Identity;
  readonly login: { readonly user: string; readonly password: string };
  /** Folder of the serial consoles. */
  readonly consoles: string;
}

const systemPath = '/redfish/v1/Systems/1';

/** Redfish of one board, as far as its power goes: a form that sushy-tools, the BMC of test/interop, answers in, too. */
export async function serveBmc(
  machine: BmcMachine,
  address: string,
  { port, identity, login }: BmcScenario,
): Promise<{ close(): Promise<void> }> {
  const boot: Record<string, unknown> = {
    BootSourceOverrideEnabled: 'Disabled',
    BootSourceOverrideTarget: 'None',
    'BootSourceOverrideTarget@Redfish.AllowableValues': ['None', 'Pxe', 'Hdd', 'BiosSetup'],
    BootSourceOverrideMode: 'UEFI',
  };
  let lamp = 'Off';
  const expected = `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;
  const system = () => ({
    '@odata.id': systemPath,
    UUID: machine.uuid.toUpperCase(),
    PowerState: machine.isOn() ? 'On' : 'Off',
    IndicatorLED: lamp,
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
  };
  const reset = (type: unknown) => {
    if (type === 'On') machine.on();
    // It says yes at once, and is off when it is.
    else void machine.off();
  };
  const change = ({ Boot, IndicatorLED }: { Boot?: Record<string, unknown>; IndicatorLED?: string }) => {
    Object.assign(boot, Boot);
    lamp = IndicatorLED ?? lamp;
    if (boot['BootSourceOverrideTarget'] === 'Pxe' && boot['BootSourceOverrideEnabled'] === 'Once')
      machine.netbootOnce();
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
    else reset(body['ResetType']);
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
