export interface ServiceResponse {
  readonly status: number;
  readonly answer: object;
}

/** The program behind a Service. `path` has no leading slash. Returns `undefined` for an unknown path. */
export type ServiceProgram = (method: string, path: string, body: string) => ServiceResponse | undefined;

/** The observable behavior of the pods in a simulated cluster. */
export class Workloads {
  /** By Service name. */
  readonly programs = new Map<string, ServiceProgram>();
  /** Container logs by pod UID. */
  readonly printed = new Map<string, string>();
  /** File contents by PVC UID and path. */
  readonly volumes = new Map<string, Map<string, string>>();
}
