/** Which test files a changed source path calls for. Every matching row counts. */
const rules: readonly (readonly [source: RegExp, tests: RegExp])[] = [
  [
    /^(pxe|rack\/boots|bin\/adapters\/sockets)\//,
    /^test\/(firmware\/|interop\/(boot|dhcp|doctor|proxy)|attack\/floods)/,
  ],
  [/^(pxe\/power|rack\/power|agent\/power)\//, /^test\/.*(bmc|power)/],
  [/^(node-agent|packaging\/node-image)\//, /^test\/kernel\//],
  [/^(packaging|bin\/demo)\/|^bin\/rackwright\.ts$|push-image|node-agent-push/, /^test\/packages\//],
  [/^talos\//, /^test\/(attack\/|peers\/([^/]*(config|oracle|talos|validation|document|schematic)[^/]*)$)/],
  [/^(ui|bin\/tui)\//, /^test\/terminal\//],
  [/^bin\/(commands|completion)\//, /^test\/(interop\/completion|terminal\/first-rack)/],
  [/^(installer\/bundle|bin\/actions\/bundle|simulator\/images)\//, /^test\/.*(bundle\.|air-gap)/],
  [/^installer\//, /^test\/(sim\/install|peers\/(install-path|flux-hand-off)|interop\/install)/],
  [/^cluster\/(kube|flux)\//, /^test\/peers\/(kube-apiserver|flux|kwok)/],
  [/^cluster\/(catalog|charts|cozystack|delivery|services|tenants)\//, /^test\/.*(platform|services)/],
  [/^(cluster\/linstor|agent\/storage)\//, /^test\/.*(linstor|storage)/],
  [/^(cluster\/etcd-snapshot|agent\/etcd)\//, /^test\/.*(etcd|backup)/],
  [/^agent\/(disruption|upgrade)\//, /^test\/(sim\/upgrade\/|peers\/kwok\/upgrade)/],
  [/^agent\/(recover|node)\//, /^test\/(sim\/recover\/|peers\/kwok\/restore|sim\/.*(reset|wipe))/],
  [/^agent\/(status|daemon)\//, /^test\/sim\/.*(status|agent|diff)/],
  [/cluster-agent|^(agent\/daemon|rack\/shared)\//, /^test\/.*(cluster-agent|agent-permissions|team)/],
  [/^bin\/adapters\/sockets\/http\//, /^test\/.*(backup-bucket|platform\/(pin|push))/],
  [/^rack\/file\//, /^test\/(peers\/sops|sim\/install\/site-examples)/],
  [/^(rack|talos)\/adopt\/|^talos\/config\/minimal\//, /^test\/peers\/adopt/],
  [/^agent\/rotate\//, /^test\/sim\/.*rotate/],
  [/^docs\/runbooks\//, /^test\/sim\/recover\//],
];

/** Paths that only the static checks and the unit tests, which always run, can be affected by. */
const coveredByUnitTests = /\.md$|^docs\/|^(?!test\/).*\.test\.tsx?$|^test\/(bench|runner|compatibility|docs|talos)\//;

export interface Affected {
  readonly files: ReadonlySet<string>;
  /** A path that no rule names has changed, such as `core/` or the lock file. It calls for one file of each suite. */
  readonly hasSharedChange: boolean;
}

/** Finds the test files that the changed paths call for. A changed test file calls for itself. */
export function affectedTests(changedPaths: readonly string[], testFiles: readonly string[]): Affected {
  const files = new Set<string>();
  let hasSharedChange = false;
  for (const path of changedPaths) {
    if (testFiles.includes(path)) {
      files.add(path);
      continue;
    }
    const matching = /\.test\.tsx?$/.test(path) ? [] : rules.filter(([source]) => source.test(path));
    for (const file of testFiles) if (matching.some(([, tests]) => tests.test(file))) files.add(file);
    if (matching.length === 0 && !coveredByUnitTests.test(path)) hasSharedChange = true;
  }
  return { files, hasSharedChange };
}
