import { expect, it, onTestFinished } from 'vitest';
import { platformSettings } from '../../core/rack-spec/keys/platform.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../core/values/millis.ts';
import { InstallableRack } from '../../test/fakes/cluster/installable-rack.ts';
import { healthySpec } from '../preflight/testing/healthy-rack.ts';

const five = ['cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'];
const withFlux = { what: 'Flux', keys: {}, object: 'Kustomization flux-system/flux-system 1' };
/** Without a source, Rackwright applies the layers of the platform itself. */
const withPlatform = {
  what: 'a platform',
  keys: {
    cluster: { ...healthySpec.cluster, cni: 'none' },
    flux: { manifest: 'install.yaml' },
    platform: platformSettings.parse({ profile: 'minimal' }),
  } as Partial<RackSpec>,
  object: 'HelmRelease flux-system/cilium 1',
};

it.each([
  { names: ['cp-1'], pause: 0, ...withFlux },
  { names: five, pause: 0, ...withFlux },
  { names: five, pause: 45, ...withFlux },
  { names: five, pause: 600, ...withFlux },
  { names: ['cp-1'], pause: 0, ...withPlatform },
])(
  'resumes an install of $names.length machines and $what $pause s after a crash at every journal record',
  async ({ names, pause, keys, object }) => {
    const startRack = () => {
      const rack = new InstallableRack(names, keys);
      onTestFinished(() => rack.kubernetes.stop());
      return rack;
    };
    const uninterrupted = startRack();
    expect(await uninterrupted.install()).toMatchObject({ failed: [], held: [] });
    uninterrupted.kubernetes.stop();
    const objects = uninterrupted.kubernetes.objects();
    expect(objects).toContain(object);
    expect(uninterrupted.records).toEqual(
      expect.arrayContaining([
        ...names.map((name) => `install/${name}`),
        'bootstrap-etcd',
        'nodes',
        'flux/controllers',
      ]),
    );

    for (let records = 1; records <= uninterrupted.records.length; records++) {
      const rack = startRack();
      expect(await rack.install(records)).toBeUndefined();
      await rack.clock.sleep(seconds(pause));
      const { failed, held } = (await rack.install()) ?? {};
      const { length: applies } = rack.kubernetes.applies;
      await rack.install();
      rack.kubernetes.stop();
      expect({
        records,
        failed,
        held,
        effects: rack.effects.map(({ what }) => what).toSorted(),
        modes: [await rack.files.mode('/talosconfig'), await rack.files.mode('/kubeconfig')],
        objects: rack.kubernetes.objects(),
        appliedByNextRun: rack.kubernetes.applies.slice(applies),
      }).toEqual({
        records,
        failed: [],
        held: [],
        effects: ['bootstrap cp-1', ...names.map((name) => `config ${name}`), 'secrets'],
        modes: [0o600, 0o600],
        objects,
        appliedByNextRun: [],
      });
    }
  },
);
