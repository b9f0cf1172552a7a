#!/usr/bin/env node
// Must be set before React loads: the production build renders faster and prints no developer warnings.
process.env['NODE_ENV'] ??= 'production';

// Check the Node version before loading dependencies, which would fail with a less helpful error.
const oldest = 24;
if (Number(process.versions.node.split('.')[0]) < oldest) {
  console.error(`Rackwright requires Node ${oldest} or later, but this is Node ${process.versions.node}.`);
  console.error('Run npm ci && npm run setup to install a rackwright command that uses the bundled Node.');
  process.exit(1);
}

const { runProcess } = await import('./run-process.ts');

// Exit explicitly: an abandoned connection can keep the process alive for seconds, and all output is flushed by now.
process.exit(await runProcess());
