import type { Component } from '../component.ts';

export const kafkaOperator: Component = {
  id: 'kafka-operator',
  title: 'Kafka (Strimzi)',
  purpose: 'operator for Kafka clusters',
  license: 'Apache-2.0',
  kubernetes: { min: '1.30' },
  chart: {
    repository: 'oci://quay.io/strimzi-helm',
    name: 'strimzi-kafka-operator',
    version: '1.2.0',
    digest: '0f8a50b2f19bd99482f9fd6e17cf42902f72f9e594a136813ac3f0b7af422efd',
  },
  namespace: { name: 'kafka-operator' },
  values: ({ dnsDomain, has }) => ({
    ...(has('monitoring') ? { dashboards: { enabled: true } } : {}),
    watchAnyNamespace: true,
    kubernetesServiceDnsDomain: dnsDomain,
    generateNetworkPolicy: false,
  }),
  needs: ['network'],
  images: [
    'quay.io/strimzi/operator:1.2.0',
    'quay.io/strimzi/buildah:1.2.0',
    'quay.io/strimzi/kafka-bridge:1.1.0',
    'quay.io/strimzi/kafka:1.2.0-kafka-4.2.0',
    'quay.io/strimzi/kafka:1.2.0-kafka-4.2.1',
    'quay.io/strimzi/kafka:1.2.0-kafka-4.3.0',
    'quay.io/strimzi/kafka:1.2.0-kafka-4.3.1',
    'quay.io/strimzi/kaniko-executor:1.2.0',
    'quay.io/strimzi/maven-builder:1.2.0',
  ],
  isRetained: true,
};
