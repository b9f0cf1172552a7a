import { defineFault } from '../../core/fault.ts';
import type { Random } from '../../core/ports.ts';
import type { MachineConfigRequest } from '../config/machine-config-request.ts';
import { fitToLive, hasComponent } from '../config/minimal/fit-to-live.ts';
import { hostnamePlaces, readTexts } from '../config/patches/read-settings.ts';
import { placeholderDisk } from '../config/placeholder-request.ts';
import { buildMachineConfig } from '../config/render-machine-config.ts';
import { type ConfigChange, diffConfigs } from '../diff/diff-configs.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { contractOf, type TalosContract } from '../document/talos-contract.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import { type ComponentImages, imagesOf, versionOfImage } from './component-images.ts';
import { preserveLiveValues } from './preserved-values.ts';

/** The desired config of an installed machine, according to the rack file. */
export interface DesiredConfig {
  readonly config: string;
  /** Differences from the live config, with secrets redacted. Empty if there is no drift. */
  readonly changes: readonly ConfigChange[];
  /** Version changes that are left to a Kubernetes upgrade; `config` keeps the running versions. */
  readonly kubernetes: readonly KubernetesChange[];
  /** The desired images of all Kubernetes components. */
  readonly images: ComponentImages;
}

/** A Kubernetes component whose running version differs from the rack file. */
export interface KubernetesChange {
  readonly component: string;
  readonly runs: string;
  readonly wanted: string;
}

const machineUnread = defineFault<{ name: string }>('talos/machine-unread', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) =>
    `The rack file lacks the settings of ${name}, which was unreachable when the cluster was adopted`,
  state: ({ name }) => `The machine config of ${name} was not changed.`,
  remedy: ({ name }) =>
    `Run rackwright adopt again into another directory, and take the entry and patches of ${name} from there. If ${name} was replaced, remove its unread key.`,
});

/** Document kinds that identify a config's contract, newest first. Talos 1.13 uses the same layout as 1.12. */
const contractMarkers: readonly { readonly kind: string; readonly form: TalosContract }[] = [
  { kind: 'DiskSMARTConfig', form: 'v1.15' },
  { kind: 'KubeClusterConfig', form: 'v1.14' },
  { kind: 'HostnameConfig', form: 'v1.12' },
];

/**
 * Renders the desired config of an installed machine. It keeps the document layout of the Talos version that the
 * machine was installed with, even after upgrades, and the live values that only an install or upgrade changes. Throws
 * the faults of `renderMachineConfig`, `talos/config-unreadable` and `talos/machine-unread`.
 */
export function renderDesiredConfig(
  running: string,
  request: Omit<MachineConfigRequest, 'installDisk' | 'form'>,
  random: Random,
): DesiredConfig {
  if (request.machine.unread) throw machineUnread({ name: request.machine.name });
  const now = parseDocuments(running).documents;
  const isMinimal = request.spec.configBase === 'minimal';
  const keepsHostname = isMinimal && readTexts(now, hostnamePlaces).length === 0;
  const form = contractMarkers.find(({ kind }) => now.some((document) => document.kind === kind))?.form ?? 'v1.11';
  // The placeholder disk is replaced by the live install settings below.
  const documents = buildMachineConfig({ ...request, form, keepsHostname, installDisk: placeholderDisk });
  const before = imagesOf(now);
  const images = Object.fromEntries(
    Object.entries(imagesOf(documents)).filter(([part]) => !isMinimal || hasComponent(now, part)),
  );
  const preserved = preserveLiveValues(now, documents);
  const config = renderDocuments(isMinimal ? fitToLive(now, preserved) : preserved);
  const minor = contractOf(request.spec.talos.version);
  const changes = config === running ? [] : diffConfigs(running, config, { minor, random });
  return { config, changes, images, kubernetes: compareImages(before, images) };
}

const compareImages = (before: ComponentImages, after: ComponentImages): readonly KubernetesChange[] =>
  Object.entries(after).flatMap(([component, image]) => {
    const [runs, wanted] = [versionOfImage(before[component] ?? ''), versionOfImage(image)];
    return runs === undefined || wanted === undefined || runs === wanted ? [] : [{ component, runs, wanted }];
  });
