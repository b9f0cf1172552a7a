/** Preloaded into the demo's CLI process. Kills it when the demo dies, because the simulated rack is gone too. */
process.once('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.channel?.unref();
