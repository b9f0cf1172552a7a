import { talosOf } from '../../core/rack-spec/talos-of.ts';
import { installerExtensions, installerSchematic, kernelModules } from '../../talos/index.ts';
import { fail, type MachineCheck, notReachableYet, pass, unknown } from './check.ts';

/** Preflight checks that the installed image will have what the booted image, which is known to work, has. */
export const imageChecks: readonly MachineCheck[] = [
  {
    id: 'schematic',
    title: 'the installed image has the extensions of the booted one',
    evaluate: ({ spec, entry, talos }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      if (talos.image === undefined) {
        const why = talos.unknown?.find(({ fact }) => fact === 'image')?.why ?? 'Talos does not report them';
        return unknown(`The extensions of the booted Talos are unknown: ${why}.`, compareHint);
      }
      const { schematic: booted, extensions } = talos.image;
      const wanted = installerSchematic(talosOf(spec, entry));
      const toInstall = wanted === undefined ? 'the default installer' : `the schematic ${wanted}`;
      if (wanted !== undefined && booted === wanted) return pass(`It booted ${toInstall}, which will be installed.`);
      if (extensions.length === 0) return pass(`It booted without extensions; ${toInstall} will be installed.`);
      const has = `It booted with ${extensions.join(', ')}${booted === undefined ? '' : ` (schematic ${booted})`}`;
      const known = installerExtensions(talosOf(spec, entry));
      if (known !== undefined) {
        const missing = extensions.filter((name) => !known.includes(name));
        if (missing.length === 0) return pass(`${has}; ${toInstall} includes them.`);
        return fail(`${has}; ${toInstall} lacks ${missing.join(', ')}.`, `${addExtensionsHint} ${overrideHint}`);
      }
      if (wanted !== undefined)
        return fail(`${has}; ${toInstall} is different.`, `${addExtensionsHint} ${overrideHint}`);
      return unknown(`${has}; the name of talos.installer does not show whether it includes them.`, compareHint);
    },
  },
  {
    id: 'drbd-transport',
    title: 'DRBD will be able to connect to its peers',
    evaluate: ({ spec, entry, talos }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const { version } = spec.talos;
      if (!loadsNothingOnDemand.test(version)) return pass(`Talos ${version} loads the DRBD modules on demand.`);
      const extensions = installerExtensions(talosOf(spec, entry)) ?? talos.image?.extensions;
      if (extensions === undefined) {
        return unknown(
          `It is unknown whether the image includes DRBD, and Talos ${version} would not load all of its modules.`,
          upgradeHint,
        );
      }
      if (!extensions.includes('drbd')) return pass('The image does not include DRBD.');
      if (kernelModules(spec, entry).includes(transport)) return pass(`Its machine config loads ${transport}.`);
      return fail(
        `DRBD could not connect to its peers: Talos ${version} does not load ${transport} automatically.`,
        upgradeHint,
      );
    },
  },
];

const transport = 'drbd_transport_tcp';
/** The versions that load no kernel modules on demand. Fixed in Talos 1.14.5 (see its release notes). */
const loadsNothingOnDemand = /^v1\.14\.[0-4]($|-)/;
const upgradeHint = `Install Talos v1.14.5 or later, or load ${transport} with a KernelModuleConfig patch.`;

const compareHint = 'Compare with the schematic that the installer was built from, or continue without this check.';
const addExtensionsHint =
  'Boot the machine from the UKI of the schematic in talos.schematic, or add the booted extensions to talos.schematic.';
const overrideHint = 'If the installed machine does not need them, use --override.';
