import { Fault } from '../../../core/fault.ts';
import { splitPem } from '../certificates/split-pem.ts';
import { parseKubeconfig } from './parse-kubeconfig.ts';

/** Whether a text is a kubeconfig that trusts one of these CAs (PEM). During a rotation, either side may have two. */
export function isKubeconfigOf(text: string, authorities: string): boolean {
  try {
    const trusted = parseKubeconfig(text).flatMap(({ pem }) => splitPem(pem));
    return splitPem(authorities).some((one) => trusted.includes(one));
  } catch (thrown) {
    if (thrown instanceof Fault) return false;
    throw thrown;
  }
}
