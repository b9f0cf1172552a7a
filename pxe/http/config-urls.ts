import { maintenanceConfigName } from '../../core/boots/boot-timeline.ts';
import type { Emit } from '../../core/event.ts';
import type { Clock, HttpRequest, HttpResponse, Random } from '../../core/ports.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import type { Millis } from '../../core/values/millis.ts';

const folder = '/config/';
/** 192 bits of entropy. */
const secretBytes = 24;

export interface ConfigOffer {
  /** The only machine that may download it. */
  readonly mac: MacAddress;
  readonly config: string;
  /** The address that requested the offer. */
  readonly to: string;
  readonly validFor: Millis;
}

export interface ConfigRequestDeps {
  readonly emit: Emit;
  /** Returns a machine's current address. */
  readonly addressOf: (mac: MacAddress) => string | undefined;
}

interface PendingConfig extends ConfigOffer {
  readonly until: Millis;
  isLeaving: boolean;
}

/**
 * Serves configs at unguessable one-time URLs, each for one machine. The machine's address is looked up at request
 * time, because firmware and Talos may have different ones. A URL is consumed when its last byte is sent, so an
 * interrupted download can be retried. A new offer replaces the old one only for the same machine and address, so a
 * spoofed request from elsewhere cannot invalidate it. An invalid request gets a 404, on which Talos continues without
 * a config. Events and faults never show the secret part of a URL. HTTP is unencrypted, so configs with secrets must
 * not be offered here.
 */
export class ConfigUrls {
  readonly #held = new Map<string, PendingConfig>();
  readonly #random: Random;
  readonly #clock: Pick<Clock, 'monotonic'>;

  constructor({ random, clock }: { random: Random; clock: Pick<Clock, 'monotonic'> }) {
    this.#random = random;
    this.#clock = clock;
  }

  /** Returns a one-time path for this config, such as `/config/8Pq…`, to append to the boot server's origin. */
  offer(offer: ConfigOffer): string {
    const now = this.#clock.monotonic();
    for (const [path, held] of this.#held) {
      if (held.until <= now || (isSameClient(held, offer) && !held.isLeaving)) this.#held.delete(path);
    }
    const path = `${folder}${Buffer.from(this.#random.bytes(secretBytes)).toString('base64url')}`;
    this.#held.set(path, { ...offer, until: (now + offer.validFor) as Millis, isLeaving: false });
    return path;
  }

  /** Handles a request under `/config/`. Returns `undefined` for other paths. */
  answer(request: HttpRequest, { emit, addressOf }: ConfigRequestDeps): HttpResponse | undefined {
    if (!request.path.startsWith(folder)) return undefined;
    const held = this.#held.get(request.path);
    const refuse = (reason: string): HttpResponse => {
      emit({ type: 'packet.dropped', from: request.remoteAddress, reason });
      return { status: 404, headers: { 'Content-Length': '0' } };
    };
    if (held === undefined) return refuse('config requested at an unknown or already used URL');
    if (held.until <= this.#clock.monotonic()) {
      this.#held.delete(request.path);
      return refuse('config requested at an expired URL');
    }
    if (request.remoteAddress !== addressOf(held.mac)) {
      return refuse(`the config of ${held.mac} was requested from another address`);
    }
    if (held.isLeaving) return refuse(`the config of ${held.mac} is already being downloaded`);
    const body = new TextEncoder().encode(held.config);
    const headers = {
      'Content-Type': 'application/yaml',
      'Content-Length': String(body.length),
      'Cache-Control': 'no-store',
    };
    if (request.method === 'HEAD') return { status: 200, headers };
    if (request.method !== 'GET') return { status: 405, headers: { Allow: 'GET, HEAD', 'Content-Length': '0' } };
    held.isLeaving = true;
    return {
      status: 200,
      headers,
      body,
      onFinished: (sentBytes) => {
        held.isLeaving = false;
        const complete = sentBytes === body.length;
        if (complete) this.#held.delete(request.path);
        emit({
          type: 'file.served',
          address: request.remoteAddress,
          file: maintenanceConfigName,
          protocol: 'http',
          bytes: sentBytes,
          complete,
        });
      },
    };
  }
}

const isSameClient = (one: ConfigOffer, other: ConfigOffer): boolean => one.mac === other.mac && one.to === other.to;
