/** The top-level folders, and which others each may import. `docs/architecture.md` says what each is for. */
const clients = ['core', 'pxe', 'talos', 'cluster'];
const product = [...clients, 'rack', 'installer', 'agent', 'node-agent', 'ui'];

export const mayImport = {
  core: [],
  pxe: ['core'],
  talos: ['core'],
  cluster: ['core'],
  rack: clients,
  installer: [...clients, 'rack'],
  agent: [...clients, 'rack', 'installer'],
  'node-agent': ['core'],
  ui: ['core'],
  simulator: product,
  bin: [...product, 'simulator'],
  test: [...product, 'simulator', 'bin'],
};

export const layers = Object.keys(mayImport);

/** The folders of `agent/`. Each imports only those before it. */
export const agentOrder = [
  'disruption',
  'etcd',
  'storage',
  'status',
  'node',
  'power',
  'upgrade',
  'rotate',
  'recover',
  'daemon',
];
