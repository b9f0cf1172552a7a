/** A time series panel: its title, its Grafana unit and its PromQL query. */
export type Panel = readonly [title: string, unit: string, query: string];

export interface Dashboard {
  readonly id: string;
  readonly title: string;
  readonly panels: readonly Panel[];
}

const datasource = { type: 'prometheus', uid: '${datasource}' };

const namespaceVariable = {
  name: 'namespace',
  type: 'query',
  datasource,
  query: 'label_values(kube_namespace_status_phase, namespace)',
  // Query again whenever the dashboard loads.
  refresh: 1,
  includeAll: true,
  allValue: '.*',
};

/** Renders a Grafana dashboard with two panels per row. It gets a namespace selector if a query uses one. */
export const dashboardJson = ({ id, title, panels }: Dashboard): string =>
  JSON.stringify({
    uid: `rackwright-${id}`,
    title,
    schemaVersion: 39,
    time: { from: 'now-6h', to: 'now' },
    templating: {
      list: [
        { name: 'datasource', type: 'datasource', query: 'prometheus' },
        ...(panels.some(([, , query]) => query.includes('$namespace')) ? [namespaceVariable] : []),
      ],
    },
    panels: panels.map(([name, unit, expr], at) => ({
      id: at + 1,
      type: 'timeseries',
      title: name,
      datasource,
      gridPos: { x: (at % 2) * 12, y: Math.floor(at / 2) * 8, w: 12, h: 8 },
      fieldConfig: { defaults: { unit } },
      targets: [{ refId: 'A', expr }],
    })),
  });
