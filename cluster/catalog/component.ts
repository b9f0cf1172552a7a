import type { PlatformSettings } from '../../core/rack-spec/keys/platform.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import type { PlatformFacts } from './platform-facts.ts';
import type { ReadyRule } from './ready-rule.ts';

/**
 * A platform component. Each has its own folder in `cluster/catalog`, which exports one of these. CONTRIBUTING.md
 * explains how to add one.
 */
export interface Component {
  /** The name of its folder, Kustomization and Helm release. */
  readonly id: string;
  readonly title: string;
  /** Its description in the table in docs/platform.md. */
  readonly purpose: string;
  /** SPDX identifier. Gates have none. */
  readonly license?: string;
  /** Set if the upstream project is no longer maintained. */
  readonly upstream?: 'archived' | 'dormant' | 'retired';
  /** The Kubernetes minor versions that upstream supports for this release. If it states none, Flux's range applies. */
  readonly kubernetes?: KubernetesRange;
  /** The last day of upstream support for this release, as `YYYY-MM-DD`, if one is published. */
  readonly endOfLife?: string;
  /** What else differs at a version from `platform.versions`, apart from its source and image tags. */
  readonly atVersion?: (version: string) => Partial<Component>;
  /** Anything else that an operator must know or do. */
  readonly note?: string;
  readonly chart?: Chart;
  readonly manifest?: Manifest;
  /** Its namespace. `privileged` means that its pods exceed `baseline`, the default Pod Security level of Talos. */
  readonly namespace?: { readonly name: string; readonly privileged?: true };
  /** Helm values that override the chart's defaults. */
  readonly values?: (facts: PlatformFacts) => HelmValues;
  /** Extra objects that are applied together with the chart and manifest. */
  readonly objects?: (facts: PlatformFacts) => readonly KubeObject[];
  /** Custom resources that are applied once the chart and manifest are ready, because those install the CRDs. */
  readonly config?: (facts: PlatformFacts) => readonly KubeObject[];
  /** Readiness rules for objects whose kind has no `Ready` condition. */
  readonly ready?: readonly ReadyRule[];
  /** Objects created by others that must also be ready. */
  readonly watches?: readonly ObjectReference[];
  /** Components that must be ready first. They are selected automatically. */
  readonly needs?: readonly string[];
  /** Components that must be ready first, but only if they are selected anyway. */
  readonly after?: readonly string[];
  /** A profile leaves it out if `platform.without` lists one of its `needs`, which is otherwise an error. */
  readonly isOptional?: true;
  /** The gate that stays closed until this component is ready. */
  readonly provides?: Gate;
  /** What it requires of the machines. These must be in place at install time. */
  readonly node?: NodeRequirements;
  /** A machine config patch for the control planes, if the settings call for one. */
  readonly controlPlaneConfig?: (settings: PlatformSettings) => Readonly<Record<string, unknown>> | undefined;
  /** Every known image that it runs, including those of its `config`. */
  readonly images: readonly string[];
  /** Files that its pods download: their upstream URLs, and their names under `platform.source.manifests`. */
  readonly files?: (facts: PlatformFacts) => readonly { readonly url: string; readonly name: string }[];
  /** Releases that its operator downloads itself, as `NAME:VERSION` in a mirror, with the URLs of their files by name. */
  readonly providers?: (
    facts: PlatformFacts,
  ) => readonly { readonly reference: string; readonly files: Readonly<Record<string, string>> }[];
  /**
   * Removing it would destroy data, VMs or the network, so Flux leaves it running when it is removed from the platform.
   */
  readonly isRetained?: true;
  /** Readiness timeout in minutes. Defaults to 10. */
  readonly minutes?: number;
}

/** Both bounds are inclusive, such as `1.33`. */
export interface KubernetesRange {
  readonly min: string;
  readonly max?: string;
}

/** A gate is a component that depends on all components that provide it. */
export type Gate = 'network' | 'storage';

export interface Chart {
  /** The `https://` URL of a Helm repository, or the `oci://` URL under which the chart is stored by name. */
  readonly repository: string;
  readonly name: string;
  readonly version: string;
  /** SHA-256 of the packaged chart, if its repository publishes one. */
  readonly digest?: string;
  /** Set for a git repository: the chart's folder at the tag `version`. */
  readonly folder?: string;
  /** The commit that the tag pointed to. Flux fetches this. */
  readonly commit?: string;
  /** The manifest installs the CRDs, not the chart. */
  readonly skipsDefinitions?: true;
}

/** Objects that a project publishes as a file, or as a kustomize folder in git. Git URLs are pinned to a commit. */
export interface Manifest {
  readonly url: string;
  readonly version: string;
  /** SHA-256 of the file. */
  readonly digest?: string;
  /** For a kustomize folder: the commit in `url`. */
  readonly commit?: string;
  /** Changes that kustomize applies to it. */
  readonly changes?: {
    readonly images?: readonly { readonly name: string; readonly newName?: string; readonly newTag: string }[];
    readonly patches?: (facts: PlatformFacts) => readonly ManifestPatch[];
  };
}

export interface ManifestPatch {
  readonly target: { readonly kind: string };
  readonly patch: string;
}

export type HelmValues = Readonly<Record<string, unknown>>;

export interface ObjectReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

export interface NodeRequirements {
  /** Image Factory extensions, such as `siderolabs/drbd`. */
  readonly extensions?: readonly string[];
  /** The longest allowed prefix of the pod subnet: 20 requires a /20 or larger. */
  readonly longestPodPrefix?: number;
  /** A subnet that the component reserves on every node. */
  readonly ownSubnet?: string;
  /** A machine config patch for every machine. */
  readonly config?: Readonly<Record<string, unknown>>;
}
