import { agentOrder, layers, mayImport } from './layers.mjs';

const unitTest = '\\.(test|fixture)\\.tsx?$';

const layerRules = Object.entries(mayImport).map(([layer, allowed]) => ({
  name: `${layer}-imports-only-${allowed.join('-') || 'itself'}`,
  severity: 'error',
  from: { path: `^${layer}/`, pathNot: unitTest },
  to: { path: `^(${layers.filter((other) => other !== layer && !allowed.includes(other)).join('|')})/` },
}));

const agentRules = agentOrder.slice(0, -1).map((folder, index) => ({
  name: `agent-${folder}-imports-only-earlier-folders`,
  severity: 'error',
  from: { path: `^agent/${folder}/`, pathNot: unitTest },
  to: { path: `^agent/(${agentOrder.slice(index + 1).join('|')})/` },
}));

const onlyIn = (name, packages, places) => ({
  name,
  severity: 'error',
  from: { path: `^(${layers.join('|')})/`, pathNot: [`^(${places.join('|')})(/|$)`, '^(test|simulator)/', unitTest] },
  to: { path: packages },
});

export default {
  forbidden: [
    ...layerRules,
    ...agentRules,
    onlyIn('ink-and-react-only-in-ui', 'node_modules/(ink|react|@inkjs)/', ['ui']),
    onlyIn('grpc-only-in-talos', 'node_modules/@grpc/', ['talos']),
    onlyIn('kubernetes-client-only-in-cluster', 'node_modules/@kubernetes/', ['cluster']),
    onlyIn('sockets-files-and-processes-only-in-adapters', '^(node:)?(dgram|fs|fs/promises|child_process)$', [
      'bin/adapters',
      'bin/demo',
    ]),
    {
      name: 'cluster-agent-never-wipes-restores-or-rotates',
      severity: 'error',
      from: { path: '^agent/daemon/in-cluster/run-cluster-agent\\.ts$' },
      to: { path: '^agent/(node|recover|rotate)/|^agent/storage/.*/run-|^installer/run-', reachable: true },
    },
    { name: 'no-cycles', severity: 'error', from: { pathNot: '^talos/gen/' }, to: { circular: true } },
    {
      name: 'core-imports-zod-only',
      severity: 'error',
      from: { path: '^core/', pathNot: unitTest },
      to: { path: 'node_modules/', pathNot: 'node_modules/zod/' },
    },
  ],
  options: {
    // TypeScript 7 has no API that it could read files with.
    parser: 'swc',
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: { conditionNames: ['import', 'node', 'default'], exportsFields: ['exports'] },
    exclude: { path: 'dist/' },
  },
};
