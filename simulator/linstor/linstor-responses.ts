import type { ServiceResponse } from '../kubernetes/pods/workloads.ts';
import { linstorExchange } from '../recordings/linstor-exchange.ts';

export const okResponse = (answer: object): ServiceResponse => ({ status: 200, answer });

/** A recorded LINSTOR response, with its node name n1 replaced by `node`. */
export function recordedResponse(name: string, node = 'n1'): ServiceResponse {
  const { status = 200, answer } = linstorExchange(name);
  return { status, answer: JSON.parse(JSON.stringify(answer).replaceAll('n1', node)) as object };
}

/** The success response for requests that have no recording. Return codes are borrowed from recorded responses. */
export const successResponse: ServiceResponse = okResponse([{ ret_code: 18_087_939, message: 'Changes applied' }]);
export const errorResponse = (message: string): ServiceResponse => ({
  status: 500,
  answer: [{ ret_code: -(2 ** 62) + 2 ** 20, message }],
});
