import { stringify } from 'yaml';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { PlatformFacts } from '../platform-facts.ts';

const id = 'grafana-oncall-app';
/** The release of the OnCall engine in the catalog. */
const version = '1.16.5';
const name = 'oncall-plugin';

/** Whether Grafana gets OnCall's user interface. A rack with a mirror must not download it from grafana.com. */
export const hasOncallPlugin = ({ has, mirror, monitoring }: PlatformFacts): boolean =>
  has('oncall') && (mirror === undefined || monitoring.oncallPlugin !== undefined);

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

/** The containers that install the plugin once into Grafana's data volume, and mount its provisioning file. */
export function oncallContainers(image: string, { monitoring }: PlatformFacts): object {
  const plugins = '/var/lib/grafana/plugins';
  const source = monitoring.oncallPlugin === undefined ? [] : ['--pluginUrl', monitoring.oncallPlugin];
  const install = ['grafana', 'cli', '--pluginsDir', plugins, ...source, 'plugins', 'install', id, version];
  return {
    initContainers: [
      {
        name,
        image,
        command: ['sh', '-c', 'test -e "$0" || exec "$@"', `${plugins}/${id}/plugin.json`, ...install],
        securityContext: { runAsNonRoot: true, runAsUser: 10_001, runAsGroup: 10_001, allowPrivilegeEscalation: false },
        volumeMounts: [{ name: 'grafana-data', mountPath: '/var/lib/grafana' }],
      },
    ],
    containers: [{ name: 'grafana', volumeMounts: [{ name, mountPath: '/etc/grafana/provisioning/plugins' }] }],
  };
}
