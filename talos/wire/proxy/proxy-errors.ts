import { type ServiceError, status } from '@grpc/grpc-js';

type Failure = Pick<ServiceError, 'code' | 'details'>;

/** Whether a proxied call failed on one of its two connections, rather than being answered by the machine. */
export const isPathFailure = ({ code, details }: Failure): boolean =>
  code === status.UNAVAILABLE ||
  code === status.CANCELLED ||
  (code === status.INTERNAL && /RST_STREAM|^failed proxying/.test(details)) ||
  (code === status.PERMISSION_DENIED && details === 'no request forwarding');

/**
 * Whether apid reports that it could not connect to the machine, so that the call was not sent. apid passes on the
 * error of grpc-go. "Network is unreachable" is left out: it describes the proxy, as when that is shutting down.
 */
export const isDialFailure = ({ code, details }: Failure): boolean =>
  code === status.UNAVAILABLE &&
  /transport: (Error while dialing|authentication handshake failed)/.test(details) &&
  !/network is (unreachable|down)/.test(details);
