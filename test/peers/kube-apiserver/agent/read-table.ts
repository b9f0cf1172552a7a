import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
import { agentApiVersion, agentName, rackwrightNamespace } from '../../../../cluster/catalog/cluster-agent/names.ts';
import { dig, digList } from '../../../../cluster/index.ts';
import type { ApiServer } from './start-api-server.ts';

/** Reads one of the agent's objects as `kubectl get` does, and returns its cells by column name. */
export async function readTable(api: ApiServer, resource: string, name: string): Promise<Record<string, unknown>> {
  const url = `https://127.0.0.1:${api.port}/apis/${agentApiVersion}/namespaces/${rackwrightNamespace}/${resource}/${name}`;
  const headers = {
    accept: 'application/json;as=Table;v=v1;g=meta.k8s.io',
    authorization: `Bearer ${await api.tokenOf(rackwrightNamespace, agentName)}`,
  };
  const [response] = (await once(get(url, { ca: api.authority, headers }), 'response')) as [IncomingMessage];
  const table = await json(response);
  const cells = digList(digList(table, 'rows')[0], 'cells');
  return Object.fromEntries(
    digList(table, 'columnDefinitions').map((one, at) => [String(dig(one, 'name')), cells[at]]),
  );
}
