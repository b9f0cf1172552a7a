import type { Millis } from './values/millis.ts';

/** The world as the rooms see it. A function asks for the ports that it uses, never for all. */

export interface Clock {
  /** Wall-clock time, for records that people read. */
  now(): Date;
  /** Time that only goes forward, for measuring spans. */
  monotonic(): Millis;
  /** Resolves after the span, or as soon as `signal` aborts; never rejects. */
  sleep(span: Millis, signal?: AbortSignal): Promise<void>;
}

export interface Random {
  bytes(count: number): Uint8Array;
}

export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

export interface UdpSocket {
  readonly local: Endpoint;
  /** It hears all that reaches its interface, broadcasts too, and nothing of other interfaces. */
  readonly isOfInterface?: boolean;
  /** `bytes` stay as they are until they have left. */
  send(bytes: Uint8Array, to: Endpoint): void;
  /** Datagrams of `segmentBytes` each, the last may be shorter, one behind the other in `bytes`, which may change afterwards. */
  sendSegments(bytes: Uint8Array, segmentBytes: number, to: Endpoint): void;
  /** Resolves when the port is free again. */
  close(): Promise<void>;
}

export interface UdpOptions {
  readonly address: string;
  /** 0 lets the system choose. */
  readonly port: number;
  /** Lets another process hold the same port, as a DHCP server on the same host does. */
  readonly shared?: boolean;
  readonly broadcast?: boolean;
  /** Name of the interface that it serves: a socket that a service manager made for it and this port is taken over. */
  readonly interface?: string;
  /** Hear nothing of other interfaces, where the system lets this process ask for that; `isOfInterface` tells. */
  readonly onlyInterface?: boolean;
  /** Many datagrams come at the same time, and are answered: they are taken and sent together where the system can. */
  readonly inBursts?: boolean;
  onMessage(bytes: Uint8Array, from: Endpoint): void;
}

export interface HttpRequest {
  readonly method: string;
  /** The path as sent, with the query string. */
  readonly path: string;
  readonly remoteAddress: string;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array | AsyncIterable<Uint8Array>;
  /** Its body lets those of others go first. */
  readonly isPatient?: boolean;
  /** Called once: with the bytes that left, when the response is finished or the client went away. */
  onFinished?(sentBytes: number): void;
}

export interface Listener {
  readonly local: Endpoint;
  close(): Promise<void>;
}

export interface NetworkInterface {
  readonly name: string;
  /** The longest IP packet that leaves in one frame; absent where the system does not tell. */
  readonly mtuBytes?: number;
  readonly isWireless?: boolean;
  /** The way to everywhere else goes through it. */
  readonly hasDefaultRoute?: boolean;
  readonly ipv4: readonly { readonly address: string; readonly prefixLength: number }[];
}

export interface Network {
  interfaces(): readonly NetworkInterface[];
  /** Fault `platform/port-taken` names the holder; `platform/port-forbidden` names the privilege. */
  openUdp(options: UdpOptions): Promise<UdpSocket>;
  /** `interface`: as for UDP. */
  serveHttp(
    at: Endpoint & { readonly interface?: string },
    answer: (request: HttpRequest) => Promise<HttpResponse>,
  ): Promise<Listener>;
}

export interface ReadableFile {
  readonly sizeBytes: number;
  /** Another one when the content is another; absent for what has no file of its own. */
  readonly revision?: string;
  read(offsetBytes: number, lengthBytes: number): Promise<Uint8Array>;
  /** Chunks of the half-open byte range [start, end). */
  stream(startBytes: number, endBytes: number): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

export interface AppendableFile {
  /** On the disk when the promise resolves. */
  appendDurably(text: string): Promise<void>;
  close(): Promise<void>;
}

export interface Files {
  /** `undefined` when the file does not exist. */
  readText(path: string): Promise<string | undefined>;
  open(path: string): Promise<ReadableFile | undefined>;
  /** Unix permission bits, `undefined` when the file does not exist. */
  mode(path: string): Promise<number | undefined>;
  makeDirectory(path: string, mode: number): Promise<void>;
  /** Refuses a folder in which another user of this computer could exchange a file: fault `platform/folder-open`. Well when it is not there. */
  ensureOwn(directory: string): Promise<void>;
  /** Appended and on the disk when the promise resolves. */
  appendDurably(path: string, text: string): Promise<void>;
  /** The same for one who appends often: the file stays open. */
  openAppend(path: string): Promise<AppendableFile>;
  /** The file holds either its old or its new content at any moment, also after a power cut. */
  writeAtomically(path: string, content: string | Uint8Array, mode: number): Promise<void>;
  /** Cuts the file to this length; the rest is gone. */
  truncate(path: string, sizeBytes: number): Promise<void>;
}

export interface HttpCall {
  readonly method: 'GET' | 'HEAD';
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** GET over HTTPS of a server whose certificate nobody vouches for, and which is told nothing; without redirects. */
  readonly anyCertificate?: true;
}

export interface HttpAnswer {
  readonly status: number;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** At most a megabyte; empty for HEAD. */
  readonly text: string;
}

/** Asks a server for something small. Rejects with fault `platform/http-unanswered`, soon, when there is no answer. */
export type AskHttp = (call: HttpCall, signal: AbortSignal) => Promise<HttpAnswer>;

/** A request to a server that is known by its certificate alone, as management controllers are. */
export interface PinnedCall {
  readonly method: 'GET' | 'POST' | 'PATCH';
  /** HTTPS. */
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Its SHA-256 fingerprint: upper-case hex digits with colons. Without one, only a certificate that the system trusts will do. */
  readonly certificate?: string | undefined;
}

/**
 * Nothing is sent, no header either, before the certificate was seen to be the right one. Rejects with fault
 * `platform/certificate-unknown`, which names the one that is shown, or `platform/http-unanswered`. No redirects.
 */
export type AskPinned = (call: PinnedCall, signal: AbortSignal) => Promise<HttpAnswer>;

/**
 * Sends a datagram with so many bytes to where nobody should listen: `refused` when the system there says so, and it thereby
 * has come; `silent` when nothing is heard. Never rejects.
 */
export type KnockUdp = (to: Endpoint, sizeBytes: number, signal: AbortSignal) => Promise<'refused' | 'silent'>;

/** A request that is, or whose answer is, too big for the memory. */
export interface HttpDownloadCall {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Sent in place of `body`. */
  readonly bytes?: Uint8Array<ArrayBuffer>;
  /** Sent in place of `body`, with its length. */
  readonly file?: ReadableFile;
}

export interface HttpDownload {
  readonly status: number;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** Rejects with fault `platform/http-unanswered` when the connection is cut. */
  readonly body: AsyncIterable<Uint8Array>;
}

/** Redirects are followed, nothing is unpacked. Rejects with fault `platform/http-unanswered` when there is no answer. */
export type OpenHttp = (call: HttpDownloadCall, signal: AbortSignal) => Promise<HttpDownload>;

export interface ProgramCall {
  /** The program, as a path or as a name that is looked for where programs are, and its arguments; no shell reads them. */
  readonly argv: readonly string[];
  readonly directory?: string;
  /** What it gets on standard input; left out, that stays open and says nothing. */
  readonly input?: string;
  /** Beside what every program is given; a secret belongs here, and never into `argv`, which all users see. */
  readonly env?: Readonly<Record<string, string>>;
  /** Told what it prints on standard output, piece by piece; `output` has only its errors then. `answer` writes on its standard input. */
  readonly onOutput?: (text: string, answer: (text: string) => void) => void;
}

/** Runs a program to its end. `exitCode` is absent when a signal ended it, or it could not be started: then `output` says why. */
export type RunProgram = (
  call: ProgramCall,
  signal: AbortSignal,
) => Promise<{ readonly exitCode?: number | undefined; readonly output: string }>;

/** A file that is written piece by piece, at its end. */
export interface GrowingFile {
  readonly sizeBytes: number;
  write(bytes: Uint8Array): Promise<void>;
  /** On the disk when the promise resolves. */
  close(): Promise<void>;
}

/** Files that are too big for the memory. */
export interface LargeFiles {
  /** Made when it is not there, with these permission bits (else 0644); its folder has to be. */
  append(path: string, mode?: number): Promise<GrowingFile>;
  /** Takes the place of what has the name, and stays so after a power cut. */
  rename(from: string, to: string): Promise<void>;
  /** Well, too, when there is no such file. */
  remove(path: string): Promise<void>;
  /** Names of the files in a folder; none when it is not there. */
  list(folder: string): Promise<readonly string[]>;
  /** Keeps `content` on the disk of the folder, in a file without a name: gone when it is closed, or this process ends in any way. */
  scratch(folder: string, content: AsyncIterable<Uint8Array>): Promise<ReadableFile>;
}

/**
 * Lets `use` work in an empty folder that only this user may look into, in memory where the system has such a place. It is gone afterwards, but for SIGKILL:
 * then a folder in memory lasts until the next boot.
 */
export type InScratchFolder = <Result>(use: (folder: string) => Promise<Result>) => Promise<Result>;

/** Programs that run on this computer. */
export interface Processes {
  /** A name for this one that no other process of any computer has; `undefined` where the system does not tell. */
  own(): Promise<string | undefined>;
  /** Whether the process of that name ran here and runs no more: `false` also when that cannot be seen from here. */
  hasEnded(name: string): Promise<boolean>;
}

export interface HostClock {
  /** Of this computer, as others know it. */
  readonly name?: string;
  readonly processes?: Processes;
  /** What the system says of its clock; `undefined` when it does not tell. */
  isClockSynchronized(): Promise<boolean | undefined>;
}
