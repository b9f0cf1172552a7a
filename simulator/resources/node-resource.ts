/** One COSI resource of a node. */
export interface NodeResource {
  readonly namespace: string;
  readonly type: string;
  readonly id: string;
  /** Keys are spelled as in the YAML that Talos sends. */
  readonly spec: object | string;
}

export function resource(namespace: string, type: string, id: string, spec: object | string): NodeResource {
  return { namespace, type, id, spec };
}
