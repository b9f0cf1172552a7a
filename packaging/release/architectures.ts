/** The CPU architectures of a release, as npm and as Debian and OCI name them. */
export const architectures = [
  { npm: 'x64', debian: 'amd64' },
  { npm: 'arm64', debian: 'arm64' },
] as const;

export type Architecture = (typeof architectures)[number];
