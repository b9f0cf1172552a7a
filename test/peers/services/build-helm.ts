import { buildGo } from '../build-go.ts';

/** Builds a program that runs `helm template` with the Helm version that Flux embeds. */
export const buildHelm = (): Promise<string> => buildGo('flux-controllers');
