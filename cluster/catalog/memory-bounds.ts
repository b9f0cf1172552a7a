/**
 * Container resources with a small request and a generous memory limit. Under memory pressure Talos first kills pods
 * that have a container without a memory limit, whatever their priority class.
 */
export const memoryBounds = (request: string, limit: string): object => ({
  requests: { cpu: '10m', memory: request },
  limits: { memory: limit },
});
