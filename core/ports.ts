import type { Millis } from './values/millis.ts';

/** The I/O interfaces that the packages depend on. A function takes only the ports that it uses. */

export interface Clock {
  /** Wall-clock time, for timestamps. */
  now(): Date;
  /** Monotonic time, for measuring durations. */
  monotonic(): Millis;
  /** Resolves after `span`, or as soon as `signal` aborts. Never rejects. */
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
  /**
   * The socket is bound to one interface: it receives all traffic there, including broadcasts, and none from others.
   */
  readonly isOfInterface?: boolean;
  /** `bytes` must not be modified until they are sent. */
  send(bytes: Uint8Array, to: Endpoint): void;
  /**
   * Sends `bytes` as consecutive datagrams of `segmentBytes`; the last may be shorter. The buffer may be reused
   * afterwards.
   */
  sendSegments(bytes: Uint8Array, segmentBytes: number, to: Endpoint): void;
  /** Resolves when the port is free again. */
  close(): Promise<void>;
}

export interface UdpOptions {
  readonly address: string;
  /** 0 lets the system choose. */
  readonly port: number;
  /** Lets another process, such as a DHCP server on this host, bind the same port. */
  readonly shared?: boolean;
  readonly broadcast?: boolean;
  /** The interface to serve. A socket that a service manager opened for this interface and port is adopted. */
  readonly interface?: string;
  /** Binds the socket to the interface if the system permits it; see `isOfInterface`. */
  readonly onlyInterface?: boolean;
  /** Expect bursts of requests: datagrams are received and sent in batches where the system supports it. */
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
  /** The body is sent at lower priority than those of other responses. */
  readonly isPatient?: boolean;
  /** Called once with the number of bytes sent, when the response finishes or the client disconnects. */
  onFinished?(sentBytes: number): void;
}

export interface Listener {
  readonly local: Endpoint;
  close(): Promise<void>;
}

export interface NetworkInterface {
  readonly name: string;
  /** Absent if the system does not report it. */
  readonly mtuBytes?: number;
  readonly isWireless?: boolean;
  readonly hasDefaultRoute?: boolean;
  /** It is down or has no carrier. Its addresses are then unknown, and `ipv4` is empty. */
  readonly isDown?: boolean;
  readonly ipv4: readonly { readonly address: string; readonly prefixLength: number }[];
}

export interface Network {
  interfaces(): readonly NetworkInterface[];
  /**
   * Faults: `platform/port-taken` names the process that holds the port; `platform/port-forbidden` names the missing
   * privilege.
   */
  openUdp(options: UdpOptions): Promise<UdpSocket>;
  /** `interface`: as for UDP. */
  serveHttp(
    at: Endpoint & { readonly interface?: string },
    answer: (request: HttpRequest) => Promise<HttpResponse>,
  ): Promise<Listener>;
}

export interface ReadableFile {
  readonly sizeBytes: number;
  /** Changes whenever the content changes; absent if there is no backing file. */
  readonly revision?: string;
  read(offsetBytes: number, lengthBytes: number): Promise<Uint8Array>;
  /**
   * Chunks of the half-open byte range [start, end). With `reused`, a chunk may be a view of that buffer, and is valid
   * only until the next one is requested.
   */
  stream(startBytes: number, endBytes: number, reused?: Uint8Array): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

export interface AppendableFile {
  /** Resolves once the file is flushed to disk. */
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
  /**
   * Throws `platform/folder-open` if another local user could replace files in the directory. A missing directory is
   * accepted.
   */
  ensureOwn(directory: string): Promise<void>;
  /** Resolves once the text is appended and flushed to disk. */
  appendDurably(path: string, text: string): Promise<void>;
  /** Keeps the file open, for frequent appends. */
  openAppend(path: string): Promise<AppendableFile>;
  /** The file has either its old or its new content at all times, even after a power failure. */
  writeAtomically(path: string, content: string | Uint8Array, mode: number): Promise<void>;
  truncate(path: string, sizeBytes: number): Promise<void>;
}

export interface HttpCall {
  readonly method: 'GET' | 'HEAD';
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Skips TLS verification. Only for an HTTPS GET that sends nothing sensitive; redirects are not followed. */
  readonly anyCertificate?: true;
}

export interface HttpResult {
  readonly status: number;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** At most a megabyte; empty for HEAD. */
  readonly text: string;
}

/** Makes an HTTP request for a small response. Rejects with `platform/http-unanswered` after a short timeout. */
export type FetchHttp = (call: HttpCall, signal: AbortSignal) => Promise<HttpResult>;

/** A request to a server identified by a pinned certificate, such as a BMC. */
export interface PinnedCall {
  readonly method: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  /** HTTPS. */
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** SHA-256 fingerprint in upper-case hex with colons. If absent, the certificate must be trusted by the system. */
  readonly certificate?: string | undefined;
}

/**
 * Makes an HTTPS request, sending nothing (not even headers) until the certificate is verified. Does not follow
 * redirects. Faults: `platform/certificate-unknown`, which names the presented certificate, and
 * `platform/http-unanswered`.
 */
export type FetchPinned = (call: PinnedCall, signal: AbortSignal) => Promise<HttpResult>;

/**
 * Probes a closed UDP port with a datagram of this size. `refused`: the host rejected it, which proves that it arrived.
 * `silent`: no response. Never rejects.
 */
export type ProbeUdp = (to: Endpoint, sizeBytes: number, signal: AbortSignal) => Promise<'refused' | 'silent'>;

/** A request whose body or response is too large for memory. */
export interface HttpDownloadCall {
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Sent instead of `body`. */
  readonly bytes?: Uint8Array<ArrayBuffer>;
  /** The caller retries by itself. Otherwise an idempotent request is retried with backoff. */
  readonly isSingleAttempt?: true;
  /** For a machine of the rack: one attempt, with no proxy and no redirects. */
  readonly isDirect?: true;
}

export interface HttpDownload {
  readonly status: number;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** Rejects with `platform/http-unanswered` if the connection is lost. */
  readonly body: AsyncIterable<Uint8Array>;
}

/**
 * Makes a streaming HTTP request. Follows redirects and does not decompress. Rejects with `platform/http-unanswered` if
 * there is no response.
 */
export type OpenHttp = (call: HttpDownloadCall, signal: AbortSignal) => Promise<HttpDownload>;

export interface ProgramCall {
  /** The program, as a path or a name on PATH, and its arguments. No shell is involved. */
  readonly argv: readonly string[];
  readonly directory?: string;
  /** Standard input. If omitted, standard input stays open and empty. */
  readonly input?: string;
  /** Additional environment variables. Pass secrets here, never in `argv`, which all users can see. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * Receives standard output in chunks, so that `output` holds only standard error. `answer` writes to standard input.
   */
  readonly onOutput?: (text: string, answer: (text: string) => void) => void;
}

/**
 * Runs a program to completion. If it was killed by a signal or could not start, `exitCode` is absent and `output` says
 * why.
 */
export type RunProgram = (
  call: ProgramCall,
  signal: AbortSignal,
) => Promise<{ readonly exitCode?: number | undefined; readonly output: string }>;

/** A file that is written by appending chunks. */
export interface GrowingFile {
  readonly sizeBytes: number;
  write(bytes: Uint8Array): Promise<void>;
  /** Resolves once the file is flushed to disk. */
  close(): Promise<void>;
}

/** Files that are too large for memory. */
export interface LargeFiles {
  /** Creates a missing file with `mode` (default 0644). The directory must exist. */
  append(path: string, mode?: number): Promise<GrowingFile>;
  /** Replaces any existing file, durably. */
  rename(from: string, to: string): Promise<void>;
  /** Succeeds if the file does not exist. */
  remove(path: string): Promise<void>;
  /** Names of the files in a directory; empty if it does not exist. */
  list(folder: string): Promise<readonly string[]>;
  /**
   * Spools `content` to an unlinked file on the directory's filesystem, encrypted with a key that exists only in
   * memory. It disappears when closed or when this process exits.
   */
  scratch(folder: string, content: AsyncIterable<Uint8Array>): Promise<ReadableFile>;
}

/**
 * Runs `use` in an empty private directory, in memory if the system supports it, and removes the directory afterwards.
 * After SIGKILL, an in-memory directory remains until the next boot.
 */
export type InScratchFolder = <Result>(use: (folder: string) => Promise<Result>) => Promise<Result>;

/** Processes on this host. */
export interface Processes {
  /** A globally unique id of this process; `undefined` if the system provides none. */
  own(): Promise<string | undefined>;
  /** Whether that process ran on this host and has exited. Also `false` if that cannot be determined here. */
  hasEnded(name: string): Promise<boolean>;
}

export interface HostClock {
  /** The host name. */
  readonly name?: string;
  readonly processes?: Processes;
  /** Whether the system reports its clock as synchronized; `undefined` if unknown. */
  isClockSynchronized(): Promise<boolean | undefined>;
}

export interface AwsCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

/** Finds credentials where the AWS CLI does. Rejects with the reason when there are none. */
export type FindAwsCredentials = () => Promise<AwsCredentials>;
