import { buildGo } from '../build-go.ts';

/** A program that does `helm template` by Helm's own code, in the version that Flux has built in. */
export const buildHelm = (): Promise<string> => buildGo('flux-controllers');
