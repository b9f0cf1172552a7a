import type { Component } from './component.ts';

/** Whether a component consists of just one chart from a Helm repository or registry, so that a version identifies it. */
export const acceptsChartVersion = ({ chart, manifest }: Component): boolean =>
  chart !== undefined && chart.folder === undefined && manifest === undefined;

/** The component with another chart version. The catalog's digest does not apply to that version. */
export function withChartVersion(component: Component, version: string | undefined): Component {
  if (version === undefined || component.chart === undefined || component.chart.version === version) return component;
  const { digest: _, ...chart } = component.chart;
  return { ...component, chart: { ...chart, version } };
}
