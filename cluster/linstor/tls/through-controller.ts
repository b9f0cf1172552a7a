import { defineFault } from '../../../core/fault.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { dig, digList, type KubeObject } from '../../kube/kube-object.ts';
import { parseServiceResponse, type ServicePath } from '../../kube/service-proxy.ts';
import { isSuccess } from '../../kube/wire/kube-transport.ts';

const securePort = 3371;

/** The paths at which Piraeus mounts the client certificate, whatever the Secrets are named. */
const keys = Object.entries({ cacert: 'ca.crt', cert: 'tls.crt', key: 'tls.key' }).flatMap(([flag, file]) => [
  `--${flag}`,
  `/etc/linstor/client/${file}`,
]);

const controllerUnreachable = defineFault<{ why: string }>('kube/linstor-silent', {
  kind: 'environment',
  title: ({ why }) => `Cannot query the LINSTOR controller: ${why}`,
  state: () => 'The state of the volumes is unknown.',
  remedy: () => 'Wait; it may be starting. If this persists, check the pods of Deployment linstor-controller.',
});

/** Whether the API requires TLS. The Service has this port only with `apiTLS` in the LinstorCluster. */
export const requiresTls = (service: KubeObject): boolean =>
  digList(service, 'spec', 'ports').some((one) => dig(one, 'port') === securePort);

/** Queries LINSTOR from inside the controller pod, which has a client certificate. Fault `kube/linstor-silent`. */
export function throughController(kube: KubeClient): Pick<KubeClient, 'getFromService' | 'sendToService'> {
  const request = async (
    { name, namespace, path }: ServicePath,
    {
      method = 'POST',
      body,
      deadline,
    }: { readonly method?: string; readonly body?: object | undefined; readonly deadline: Millis },
    signal?: AbortSignal,
  ) => {
    const pod = (await kube.list('v1', 'Pod', namespace, signal)).find((one) => serves(one, name))?.metadata.name;
    if (pod === undefined) throw controllerUnreachable({ why: 'none of its pods is ready' });
    const words = [
      ...[
        'curl',
        '--silent',
        '--show-error',
        '--noproxy',
        '*',
        '--max-time',
        String(scaleTimeout(deadline) / 1000),
        ...keys,
      ],
      ...(body === undefined ? [] : ['--header', 'Content-Type: application/json', '--data-raw', JSON.stringify(body)]),
      ...['--write-out', '%{http_code}', '--request', method, `https://${name}:${securePort}${path}`],
    ];
    const output = await kube.exec({ namespace, pod, container: name, words, deadline }, signal);
    const reply = { code: Number(output.slice(-3)), body: output.slice(0, -3) };
    return { isAccepted: isSuccess(reply.code), answer: parseServiceResponse(reply, `query LINSTOR at ${path}`) };
  };
  return {
    sendToService: request,
    async getFromService(service, signal) {
      const { isAccepted, answer } = await request(service, { method: 'GET', deadline: seconds(30) }, signal);
      if (!isAccepted) throw controllerUnreachable({ why: `it refused ${service.path}` });
      return answer;
    },
  };
}

const serves = (pod: KubeObject, component: string): boolean =>
  dig(pod, 'metadata', 'labels', 'app.kubernetes.io/component') === component &&
  digList(pod, 'status', 'conditions').some((one) => dig(one, 'type') === 'Ready' && dig(one, 'status') === 'True');
