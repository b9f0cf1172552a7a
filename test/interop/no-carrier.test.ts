import { execa } from 'execa';
import { expect, it } from 'vitest';

it('lists an interface that has an address and no carrier as down', async () => {
  const list = `const { nodeWorld } = await import('./bin/node-world.ts');
    console.log(JSON.stringify(nodeWorld.network.interfaces()));`;
  // A veth has no carrier while its peer is down. sysfs shows the namespace in which it was mounted.
  const setUp = `mount -t sysfs sysfs /sys && ip link add unplugged type veth peer name peer &&
    ip address add 10.0.0.1/24 dev unplugged && ip link set unplugged up && exec "$0" --input-type=module -e "$1"`;
  const { stdout } = await execa('unshare', ['--net', '--mount', 'sh', '-c', setUp, process.execPath, list]);
  expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ name: 'unplugged', isDown: true }));
});
