import { describeExternalAddress } from '../../external-access.ts';
import { claimOf } from '../../pod-resources.ts';
import { defineService } from '../../service-kind.ts';
import { port, webServer } from '../../values/address-rule.ts';
import { amount, mebibytesOf } from '../../values/amount.ts';
import { cpuRule, oneOf, replicaCountRule } from '../../values/value-rule.ts';
import { fullAddress, proxyObjects, proxyPort } from './proxy-objects.ts';

const image = 'docker.io/library/nginx:1.30.8-alpine';

export const httpCache = defineService({
  id: 'http-cache',
  purpose: 'nginx caching reverse proxy',
  needs: ['metallb', 'storage'],
  values: {
    origin: webServer,
    originTls: {
      ...oneOf(
        () => 'verify',
        () => ['verify', 'insecure'],
      ),
      legacyDefault: 'insecure',
    },
    port: port('80'),
    replicas: replicaCountRule(2),
    size: amount('10Gi', '1Gi'),
    cpu: cpuRule('100m'),
    memory: amount('256Mi', '128Mi'),
  },
  objects: ({ name, namespace, values, facts }) => {
    const origin = fullAddress('.Values.origin', facts.dnsDomain);
    return proxyObjects({
      name,
      namespace,
      values,
      image,
      command: ['nginx', '-g', 'daemon off;', '-c'],
      settings: settingsFor(origin, `{{ div (mul 4 ${mebibytesOf('size')}) 5 }}`, facts.dnsDomain),
      user: 101,
      volume: {
        path: '/cache',
        // Each replica has its own ephemeral volume, so on another node it starts empty instead of waiting for this
        // one.
        source: { ephemeral: { volumeClaimTemplate: { spec: claimOf(values.size, 'local') } } },
      },
    });
  },
  images: [image],
  access: (instance) => `${describeExternalAddress(instance)}, port ${instance.values.port}`,
});

/** The nginx config. The cache limit leaves headroom on the volume for new files that are not counted yet. */
const settingsFor = (origin: string, keptMebibytes: string, dnsDomain: string) => `worker_processes 2;
pid /cache/nginx.pid;
error_log /dev/stderr warn;
events { worker_connections 4096; }
http {
  access_log off;
  client_max_body_size 0;
  # Clients connect to another port than the one that nginx listens on.
  absolute_redirect off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((one) => `${one}_temp_path /cache/${one};`).join('\n  ')}
  proxy_cache_path /cache/kept levels=1:2 keys_zone=kept:32m max_size=${keptMebibytes}m inactive=30d use_temp_path=off;
  resolver kube-dns.kube-system.svc.${dnsDomain} valid=30s ipv6=off;
  server {
    listen ${proxyPort};
    # With a variable, nginx resolves the name at request time instead of once at startup.
    set $origin ${origin};
    location / {
      proxy_pass $origin;
      proxy_ssl_server_name on;
      proxy_ssl_verify {{ if eq .Values.originTls "verify" }}on{{ else }}off{{ end }};
      proxy_ssl_verify_depth 4;
      proxy_ssl_trusted_certificate /etc/ssl/certs/ca-certificates.crt;
      proxy_http_version 1.1;
      proxy_request_buffering off;
      proxy_redirect $origin/ /;
      proxy_set_header X-Forwarded-Host $http_host;
      proxy_set_header X-Forwarded-Proto $scheme;
      proxy_set_header X-Forwarded-For $remote_addr;
      # A response may depend on X-Forwarded-Host, so the host is part of the key.
      proxy_cache_key "$http_host $request_uri";
      proxy_cache kept;
      proxy_cache_lock on;
      proxy_cache_revalidate on;
      proxy_cache_use_stale error timeout updating http_500 http_502 http_503 http_504;
      # Never cache responses to authenticated requests.
      proxy_cache_bypass $http_authorization;
      proxy_no_cache $http_authorization;
      add_header X-Cache-Status $upstream_cache_status;
    }
  }
}
`;
