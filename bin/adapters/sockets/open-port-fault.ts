import { addressMissing, type PortDetails, portForbidden, portTaken } from '../platform-faults.ts';
import { errorCodeOf } from '../system-error.ts';
import { portHolder } from './port-holder.ts';

/** Converts a bind error to a fault with a remedy. Returns other errors unchanged. */
export async function openPortFault(cause: unknown, details: PortDetails): Promise<unknown> {
  switch (errorCodeOf(cause)) {
    case 'EADDRINUSE': {
      const holder = await portHolder(details.protocol, details.port);
      return portTaken({ ...details, holder: holder && `${holder.program} (pid ${holder.pid})` }, { cause });
    }
    case 'EACCES':
      return portForbidden(details, { cause });
    case 'EADDRNOTAVAIL':
      return addressMissing(details, { cause });
    default:
      return cause;
  }
}
