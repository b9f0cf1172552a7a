/** The last release of OnCall's engine and Grafana plugin. The chart's default lacks security fixes of Django. */
export const oncallVersion = '1.16.11';

export const oncallPluginId = 'grafana-oncall-app';

/** The plugin's zip file, for all architectures, and its name in a mirror. It needs Grafana 10.2.5 or later. */
export const oncallPluginFile = {
  url: `https://grafana.com/api/plugins/${oncallPluginId}/versions/${oncallVersion}/download`,
  name: `${oncallPluginId}-${oncallVersion}.zip`,
};
