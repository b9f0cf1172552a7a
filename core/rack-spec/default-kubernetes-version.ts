/** The version for a new rack file: the newest that every component of the `full` platform supports. */
export const defaultKubernetesVersion = 'v1.35.8';
