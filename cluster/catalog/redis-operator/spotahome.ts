import type { Component } from '../component.ts';

/** The operator from which the current one was forked. `platform.versions` selects it as 3.3.0. */
export const spotahome = {
  title: 'Redis operator (Spotahome)',
  upstream: 'dormant',
  chart: {
    repository: 'https://spotahome.github.io/redis-operator',
    name: 'redis-operator',
    version: '3.3.0',
    digest: 'dabb00778eae3b28286cb58b83195ac594e42fb57fbbf2999e4e7c87d4f45558',
    skipsDefinitions: true,
  },
  // The CRD in the chart is a template that Helm never renders.
  manifest: {
    url: 'https://raw.githubusercontent.com/spotahome/redis-operator/9d40a78205784bc6fe0a004881b620c74bcf053f/manifests/databases.spotahome.com_redisfailovers.yaml',
    version: 'v1.3.0-rc1',
    digest: '3ec4302d23fb8a7000cdbe4fe6baa98957d776b2e773bc540359c861a12d5ee7',
  },
  // The chart's default image was never released.
  values: () => ({ image: { tag: 'v1.3.0-rc1' } }),
  images: ['quay.io/spotahome/redis-operator:v1.3.0-rc1'],
} satisfies Partial<Component>;
