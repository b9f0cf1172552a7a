import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { InstanceProblem } from './invalid-instance.ts';
import { platformLayers } from './layers.ts';

/** Finds the layers that mark these components as ready, and reports components that the platform lacks. */
export function requiredLayers(components: readonly string[], spec: RackSpec) {
  const layers = platformLayers(spec);
  const found = components.map((id) => ({ id, layer: layers.findLast(({ component }) => component.id === id)?.id }));
  return {
    needs: found.flatMap(({ layer }) => layer ?? []),
    problems: found
      .filter(({ layer }) => layer === undefined)
      .map(
        ({ id }): InstanceProblem => ({
          at: 'platform',
          message: `does not include ${id}; allowed: ${id} under platform.with`,
        }),
      ),
  };
}
