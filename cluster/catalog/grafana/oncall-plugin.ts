import { stringify } from 'yaml';
import type { KubeObject } from '../../kube/kube-object.ts';
import { oncallPluginId as id, oncallPluginFile, oncallVersion as version } from '../oncall/oncall-release.ts';
import type { PlatformFacts } from '../platform-facts.ts';

const name = 'oncall-plugin';

/** Grafana settings that let the plugin create its own service account. */
export const oncallSettings = {
  feature_toggles: { enable: 'externalServiceAccounts' },
  auth: { managed_service_accounts_enabled: 'true' },
};

/** Enables the plugin and points it at the engine. Self-hosted OnCall always has these two ids. */
export const oncallProvisioning = (namespace: string, { dnsDomain }: PlatformFacts): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data: {
    'oncall.yaml': stringify({
      apiVersion: 1,
      apps: [
        {
          type: id,
          jsonData: {
            stackId: 5,
            orgId: 100,
            onCallApiUrl: `http://oncall-engine.oncall.svc.${dnsDomain}:8080`,
            grafanaUrl: `http://grafana-service.${namespace}.svc.${dnsDomain}:3000`,
          },
        },
      ],
    }),
  },
});

export const oncallVolume = { name, configMap: { name } };

/** The containers that install each version of the plugin once into Grafana's data volume, and mount its provisioning file. */
export function oncallContainers(image: string, { monitoring, mirror }: PlatformFacts): object {
  const plugins = '/var/lib/grafana/plugins';
  const url = monitoring.oncallPlugin ?? (mirror && `${mirror.manifests ?? ''}/${oncallPluginFile.name}`);
  const source = url === undefined ? [] : ['--pluginUrl', url];
  const install = ['grafana', 'cli', '--pluginsDir', plugins, ...source, 'plugins', 'install', id, version];
  return {
    initContainers: [
      {
        name,
        image,
        command: ['sh', '-c', `grep -qsF '${version}"' "$0" || exec "$@"`, `${plugins}/${id}/plugin.json`, ...install],
        securityContext: { runAsNonRoot: true, runAsUser: 10_001, runAsGroup: 10_001, allowPrivilegeEscalation: false },
        volumeMounts: [{ name: 'grafana-data', mountPath: '/var/lib/grafana' }],
      },
    ],
    containers: [{ name: 'grafana', volumeMounts: [{ name, mountPath: '/etc/grafana/provisioning/plugins' }] }],
  };
}
