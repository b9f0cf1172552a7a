export interface ServiceAnswer {
  readonly status: number;
  readonly answer: object;
}

/** The program behind a Service; `path` is without its first slash. `undefined`: it has nothing there. */
export type ServiceProgram = (method: string, path: string, body: string) => ServiceAnswer | undefined;

/** What runs in the pods of a simulated cluster, as far as somebody hears of it. */
export class Workloads {
  /** By the name of the Service. */
  readonly programs = new Map<string, ServiceProgram>();
  /** What the container of a pod has printed, by the UID of the pod. */
  readonly printed = new Map<string, string>();
  /** Text by path, by the UID of the claim. */
  readonly volumes = new Map<string, Map<string, string>>();
}
