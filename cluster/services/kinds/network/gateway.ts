import { selfSigned } from '../../../catalog/cert-manager/cert-manager.ts';
import { unquoted } from '../../chart/template-text.ts';
import { describeExternalAddress } from '../../external-access.ts';
import { defineService } from '../../service-kind.ts';
import { host, port } from '../../values/address-rule.ts';
import { matching } from '../../values/value-rule.ts';

const apiVersion = 'gateway.networking.k8s.io/v1';

export const gateway = defineService({
  id: 'gateway',
  purpose: 'Gateway API route from a host name to a Service, over HTTP and HTTPS',
  needs: ['gateway-api', 'cilium', 'cert-manager', 'metallb'],
  values: {
    host: host('a public host name such as shop.example.org'),
    service: matching(/^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/, 'the name of a Service of this tenant'),
    port: port('80'),
    issuer: matching(/^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$/, 'the name of a ClusterIssuer', selfSigned.name),
  },
  objects: ({ name, namespace, values }) => {
    const metadata = { name, namespace };
    const secretName = `${name}-tls`;
    return [
      {
        apiVersion: 'cert-manager.io/v1',
        kind: 'Certificate',
        metadata,
        spec: { secretName, dnsNames: [values.host], issuerRef: { kind: selfSigned.kind, name: values.issuer } },
      },
      {
        apiVersion,
        kind: 'Gateway',
        metadata,
        spec: {
          gatewayClassName: 'cilium',
          listeners: [
            { name: 'http', protocol: 'HTTP', port: 80 },
            { name: 'https', protocol: 'HTTPS', port: 443, tls: { certificateRefs: [{ name: secretName }] } },
          ],
        },
      },
      {
        apiVersion,
        kind: 'HTTPRoute',
        metadata,
        spec: {
          parentRefs: [{ name }],
          hostnames: [values.host],
          rules: [{ backendRefs: [{ name: values.service, port: unquoted(values.port) }] }],
        },
      },
    ];
  },
  ready: [{ apiVersion, kind: 'Gateway', condition: 'Programmed' }],
  access: ({ name, namespace, values }) =>
    `to ${values.host}, ${describeExternalAddress({ name: `cilium-gateway-${name}`, namespace })}`,
});
