import type { ServiceAnswer } from '../kubernetes/pods/workloads.ts';
import { linstorExchange } from '../recordings/linstor-exchange.ts';

export const said = (answer: object): ServiceAnswer => ({ status: 200, answer });

/** What a real LINSTOR said of its node n1, said of this one. */
export function recorded(name: string, node = 'n1'): ServiceAnswer {
  const { status = 200, answer } = linstorExchange(name);
  return { status, answer: JSON.parse(JSON.stringify(answer).replaceAll('n1', node)) as object };
}

/** For orders of which no answer was recorded: with the codes of others. */
export const obeyed: ServiceAnswer = said([{ ret_code: 18_087_939, message: 'Changes applied' }]);
export const refused = (message: string): ServiceAnswer => ({
  status: 500,
  answer: [{ ret_code: -(2 ** 62) + 2 ** 20, message }],
});
