import { buildGo } from './build-go.ts';
import { configOracle, oracleVersions } from './config-oracle.ts';
import { buildEtcdutl } from './etcd/build-etcd.ts';
import { buildFlux } from './flux-controllers/build-flux.ts';
import { buildControlPlane } from './kube-apiserver/build-control-plane.ts';
import { buildKwok } from './kwok/build-kwok.ts';
import { patchOracle, patchOracles } from './patch-oracle.ts';
import { pkiOracle, pkiOracleVersions } from './pki-oracle.ts';
import { buildTalosClient, talosClientReleases } from './start-talos-client.ts';

/**
 * Builds the peers before their suite comes: on a new machine that takes longer than the suite, and those before it leave the
 * processor alone for half of their time. What fails here is built again by the test that needs it, which says why.
 */
await buildControlPlane();
await buildEtcdutl();
await buildFlux();
await buildKwok();
await buildGo('talosctl');
await buildGo('talos-node');
for (const release of talosClientReleases) await buildTalosClient(release);
for (const release of oracleVersions) await configOracle(release);
for (const release of pkiOracleVersions) await pkiOracle(release);
for (const release of patchOracles) await patchOracle(release);
