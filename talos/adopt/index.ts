export { nodeNameOf } from '../config/minimal/owned-values.ts';
export { layerPatches } from './layer-patches.ts';
export { type ConfigFacts, readConfigFacts } from './read-config-facts.ts';
export { renderPatch, type Variables } from './render-patch.ts';
export { repositoryOf, residualPatch } from './residual-patch.ts';
export { secretsFromConfig } from './secrets-from-config.ts';
