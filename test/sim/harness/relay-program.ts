import { connect, createServer } from 'node:net';

/**
 * The near end of a relay: `relay-program SOCKET ADDRESS…`. It listens on the Talos and Kubernetes ports of each
 * address, and passes connections to the Unix socket after a line with their destination. It exits with its stdin.
 */
const [socketPath = '', ...addresses] = process.argv.slice(2);

const listen = (address: string, port: number) =>
  new Promise<void>((resolve) => {
    createServer({ noDelay: true }, (near) => {
      const far = connect(socketPath);
      far.write(`${address} ${port}\n`);
      near.pipe(far).pipe(near);
      near.on('error', () => far.destroy());
      far.on('error', () => near.destroy());
    }).listen(port, address, resolve);
  });

await Promise.all(addresses.flatMap((address) => [listen(address, 50_000), listen(address, 6443)]));
process.stdout.write('listening\n');
process.stdin.on('end', () => process.exit(0)).resume();
