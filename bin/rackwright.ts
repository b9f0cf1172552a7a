#!/usr/bin/env node
// Must be set before React loads: the production build renders faster and prints no developer warnings.
process.env['NODE_ENV'] ??= 'production';

// Check the Node version before loading dependencies, which would fail with a less helpful error.
const oldest = 24;
if (Number(process.versions.node.split('.')[0]) < oldest) {
  const { findBundledNode, relaunch } = await import('./adapters/host/relaunch.ts');
  const node = findBundledNode();
  if (node !== undefined) process.exit(await relaunch(node));
  console.error(`Rackwright requires Node ${oldest} or later, but this is Node ${process.versions.node}.`);
  console.error(
    'Install it from https://nodejs.org. On Linux, npm brings it unless optional dependencies are omitted.',
  );
  process.exit(1);
}

// The launcher above and the demo hold an IPC channel. Without them, nothing could show or stop this process.
if (process.channel !== undefined) {
  process.once('disconnect', () => process.kill(process.pid, 'SIGKILL'));
  process.channel.unref();
}

const { runProcess } = await import('./run-process.ts');

// Exit explicitly: an abandoned connection can keep the process alive for seconds, and all output is flushed by now.
process.exit(await runProcess());
