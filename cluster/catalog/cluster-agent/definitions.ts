import { windowPattern } from '../../../core/values/time-window.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { operationPhases } from './names.ts';

const text = { type: 'string' };
const flag = { type: 'boolean' };
const count = { type: 'integer' };
const object = (properties: object, more: object = {}) => ({ type: 'object', properties, ...more });
const listOf = (items: object) => ({ type: 'array', items });
/** The agent validates the other keys as it loads the rack, and reports problems in the Operation. */
const open = { 'x-kubernetes-preserve-unknown-fields': true };
const rules = (...all: readonly (readonly [rule: string, message: string])[]) => ({
  'x-kubernetes-validations': all.map(([rule, message]) => ({ rule, message })),
});
const short = { type: 'string', maxLength: 256 };
const release = (pattern: string, example: string) =>
  object(
    { version: { ...short, ...rules([`self.matches(r'${pattern}')`, `must be a release such as ${example}`]) } },
    { required: ['version'], ...open },
  );

const rackSpec = object(
  {
    name: short,
    talos: release(String.raw`^v\d+\.\d+\.\d+(-[0-9a-z.]+)?$`, 'v1.13.9'),
    kubernetes: release(String.raw`^v\d+\.\d+\.\d+$`, 'v1.34.1'),
    clusterAgent: object(
      {
        level: { ...text, enum: ['watch', 'manage'] },
        approval: { ...text, enum: ['manual', 'automatic'] },
        window: {
          ...short,
          ...rules([`self.matches(r'${windowPattern.source}')`, 'must be a window such as Sat 22:00-04:00 UTC']),
        },
      },
      {
        ...open,
        ...rules([
          "!has(self.approval) || self.approval == 'manual' || (has(self.level) && self.level == 'manage')",
          'automatic approval needs level manage',
        ]),
      },
    ),
  },
  { required: ['name', 'talos', 'kubernetes', 'clusterAgent'], ...open },
);

const condition = object(
  { type: text, status: text, reason: text, message: text, lastTransitionTime: { ...text, format: 'date-time' } },
  { required: ['type', 'status'] },
);

const operationStatus = object({
  phase: { ...text, enum: operationPhases },
  message: text,
  planHash: text,
  changes: listOf(text),
  machines: count,
  desiredState: text,
  isApproved: flag,
  retrySteps: listOf(text),
  handledRetry: text,
  conditions: listOf(condition),
});

const machineStatus = object({
  role: text,
  talosVersion: text,
  reachable: flag,
  ready: flag,
  cordoned: flag,
  locked: flag,
  upgradeFailed: flag,
  drifted: flag,
});

type Column = readonly [name: string, jsonPath: string, type?: string];

const definition = (kind: string, schema: object, columns: readonly Column[]): KubeObject => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${kind.toLowerCase()}s.rackwright.dev` },
  spec: {
    group: 'rackwright.dev',
    scope: 'Namespaced',
    names: { kind, plural: `${kind.toLowerCase()}s`, singular: kind.toLowerCase(), categories: ['rackwright'] },
    versions: [
      {
        name: 'v1alpha1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: schema },
        additionalPrinterColumns: columns.map(([name, jsonPath, type = 'string']) => ({ name, jsonPath, type })),
      },
    ],
  },
});

/** A Rack has no status, so Flux takes it as ready at once and does not wait for a rollout of hours. */
export const definitions: readonly KubeObject[] = [
  definition(
    'Rack',
    object(
      { spec: rackSpec },
      {
        required: ['spec'],
        ...rules(['self.metadata.name == self.spec.name', 'spec.name must be the name of the object']),
      },
    ),
    [
      ['Talos', '.spec.talos.version'],
      ['Kubernetes', '.spec.kubernetes.version'],
      ['Level', '.spec.clusterAgent.level'],
      ['Approval', '.spec.clusterAgent.approval'],
      ['Window', '.spec.clusterAgent.window'],
    ],
  ),
  definition('Operation', object({ status: operationStatus }), [
    ['Phase', '.status.phase'],
    ['Plan', '.status.planHash'],
    ['Machines', '.status.machines', 'integer'],
    ['Message', '.status.message'],
  ]),
  definition('RackMachine', object({ status: machineStatus }), [
    ['Role', '.status.role'],
    ['Talos', '.status.talosVersion'],
    ['Reachable', '.status.reachable', 'boolean'],
    ['Ready', '.status.ready', 'boolean'],
    ['Cordoned', '.status.cordoned', 'boolean'],
    ['Locked', '.status.locked', 'boolean'],
    ['Drifted', '.status.drifted', 'boolean'],
    ['Failed', '.status.upgradeFailed', 'boolean'],
  ]),
];
