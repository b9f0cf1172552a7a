import { ifEnabled } from '../../values/switch-rule.ts';
import { proxyPort } from './proxy-objects.ts';

/** The port on which a replica serves its part of the cache to the others. */
export const shardPort = { name: 'shard', port: 8081 };

/** Where a replica serves its counters to the exporter in its pod. */
export const statusAddress = '127.0.0.1:8082';

interface Cache {
  readonly origin: string;
  /** The DNS name of the headless Service of all replicas. */
  readonly shards: string;
  readonly cacheMebibytes: string;
  readonly dnsDomain: string;
}

/**
 * The nginx config of a replica. Its first server passes each request to the replica that owns the URL, and its second
 * server is the cache, so every response is stored once.
 */
export const nginxConfig = ({ origin, shards, cacheMebibytes, dnsDomain }: Cache): string => `worker_processes 2;
pid /cache/nginx.pid;
error_log stderr warn;
events { worker_connections 4096; }
http {
  access_log off;
  client_max_body_size 0;
  # Clients connect to another port than the one that nginx listens on.
  absolute_redirect off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((one) => `${one}_temp_path /cache/${one};`).join('\n  ')}
  proxy_cache_path /cache/kept levels=1:2 keys_zone=kept:32m max_size=${cacheMebibytes}m inactive=30d use_temp_path=off;
  resolver kube-dns.kube-system.svc.${dnsDomain} valid=5s ipv6=off;
  proxy_http_version 1.1;
  proxy_request_buffering off;
  upstream shards {
    zone shards 256k;
    hash $request_uri consistent;
    # A failing origin must not make a replica count as down.
    server ${shards} service=${shardPort.name} resolve max_fails=0;
  }
  server {
    listen ${proxyPort};
    location / {
      proxy_pass http://shards;
      proxy_connect_timeout 2s;
      proxy_next_upstream error timeout;
      # Longer than the cache waits for the origin, so that a slow origin is not asked again by every replica.
      proxy_read_timeout 180s;
      proxy_max_temp_file_size 0;
      proxy_redirect off;
      proxy_set_header X-Forwarded-Host $http_host;
      proxy_set_header X-Forwarded-Proto $scheme;
      proxy_set_header X-Forwarded-For $remote_addr;
    }
  }
  server {
    listen ${shardPort.port};
    # With a variable, nginx resolves the name at request time instead of once at startup.
    set $origin ${origin};
    location / {
      proxy_pass $origin;
      proxy_ssl_server_name on;
      proxy_ssl_verify {{ if eq .Values.originTls "verify" }}on{{ else }}off{{ end }};
      proxy_ssl_verify_depth 4;
      proxy_ssl_trusted_certificate /etc/ssl/certs/ca-certificates.crt;
      proxy_redirect $origin/ /;
      # A response may depend on X-Forwarded-Host, so the host is part of the key.
      proxy_cache_key "$http_x_forwarded_host $request_uri";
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
  {{- ${ifEnabled('metrics')} }}
  server {
    listen ${statusAddress};
    location / { stub_status; }
  }
  {{- end }}
}
`;
