import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import { type ComponentImages, componentImagesIn, componentOptionsIn } from '../../../talos/index.ts';
import { minorNumber } from '../talos/release/talos-version.ts';
import { type KubernetesComponent, releaseOf } from './kubernetes-component.ts';
import { removedOptions } from './removed-options.ts';

const removedFlagsSet = defineFault<{ uses: readonly string[] }>('agent/removed-flags', {
  kind: 'operator',
  exitCode: 3,
  title: ({ uses }) =>
    `The machine config sets options that the new Kubernetes version has removed: ${uses.join('; ')}`,
  state: () => 'No component was changed, because it would not start with these options.',
  remedy: () =>
    "Remove them from the rack file's patches and run rackwright upgrade --only config. Then run this command again.",
});

/** Describes each option in a machine config that keeps a component from starting with its `wanted` image. */
export function removedOptionsIn(config: string, wanted: ComponentImages): readonly string[] {
  const running = componentImagesIn(config);
  return Object.entries(wanted).flatMap(([component, image]) => {
    // Without an image in the config the running version is unknown, so every removal counts.
    const [from, to] = [minorNumber(releaseOf(running[component] ?? '')) || 0, minorNumber(releaseOf(image))];
    const removals = removedOptions.filter(({ minor }) => minor > from && minor <= to);
    if (removals.length === 0) return [];
    const set = componentOptionsIn(config, component);
    return removals.flatMap(({ minor, flags, featureGates, admissionPlugins = [] }) =>
      [
        ...set.flags
          .filter((one) => flags?.[component as KubernetesComponent]?.includes(one))
          .map((one) => `flag --${one}`),
        ...set.featureGates.filter((one) => featureGates.includes(one)).map((one) => `feature gate ${one}`),
        ...set.admissionPlugins.filter((one) => admissionPlugins.includes(one)).map((one) => `admission plugin ${one}`),
      ].map((option) => `${component} ${option} (removed in 1.${minor})`),
    );
  });
}

/** Requires that no machine of the upgrade sets a removed option, so that the upgrade does not stop halfway. */
export function removedFlagsGate(
  machines: readonly { readonly name: string; readonly config: string; readonly images: ComponentImages }[],
): Gate {
  const found = machines.flatMap(({ name, config, images }) =>
    removedOptionsIn(config, images).map((use) => ({ name, use })),
  );
  const uses = [...Map.groupBy(found, ({ use }) => use)].map(
    ([use, on]) => `${use} on ${on.map(({ name }) => name).join(', ')}`,
  );
  return {
    id: 'removed-flags',
    title: 'No flag or feature gate that the new Kubernetes version removes is set',
    check: async () => (uses.length === 0 ? pass : stop(removedFlagsSet({ uses }))),
  };
}
