import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pythonWith } from '../../peers/python-with.ts';

/** A running third-party BMC emulator. */
export interface BmcEmulator {
  close(): Promise<void>;
}

/** Starts a BMC emulator, by default in this network namespace. */
export type StartProgram = (program: string, args: readonly string[]) => Promise<BmcEmulator>;

export const bmcLogin = { user: 'operator', password: 'secret' };
/** The same login with the bcrypt hash that sushy-tools requires. */
const hashed = 'operator:$2b$04$nW3kHkUPmD5E2jQygYm65OYG16TK0aQl9uZZNURYaDihBTN7mA4Cq\n';

/** Starts sushy-tools, OpenStack's Redfish emulator, with fake systems that only track their power state. */
export async function startSushy(
  folder: string,
  { port, identity, uuids }: { port: number; identity: { cert: string; key: string }; uuids: readonly string[] },
  start: StartProgram = run,
): Promise<BmcEmulator> {
  const systems = uuids.map((uuid) => ({ uuid, name: uuid, power_state: 'Off', nics: [] }));
  await mkdir(join(folder, 'state'));
  const files = {
    'cert.pem': identity.cert,
    'key.pem': identity.key,
    users: hashed,
    'sushy.conf': [
      `SUSHY_EMULATOR_FAKE_SYSTEMS = ${JSON.stringify(systems)}`,
      `SUSHY_EMULATOR_STATE_DIR = '${folder}/state'`,
      `SUSHY_EMULATOR_AUTH_FILE = '${folder}/users'`,
    ].join('\n'),
  };
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  const tls = ['--ssl-certificate', join(folder, 'cert.pem'), '--ssl-key', join(folder, 'key.pem')];
  const where = ['-i', '127.0.0.1', '-p', String(port), '--config', join(folder, 'sushy.conf')];
  return start(pythonWith('sushy_tools') ?? 'python3', ['-m', 'sushy_tools.emulator.main', '--fake', ...where, ...tls]);
}

/**
 * Starts OpenIPMI's ipmi_sim, controlling a QEMU machine that runs while powered on. `machine` holds the QEMU flags.
 */
export async function startIpmiSim(
  folder: string,
  { port, serialPort, machine }: { port: number; serialPort: number; machine: string },
  start: StartProgram = run,
): Promise<BmcEmulator> {
  const auth = 'none md2 md5 straight';
  const files = {
    'lan.conf': `name "board"
set_working_mc 0x20
  startlan 1
    addr 127.0.0.1 ${port}
    priv_limit admin
    guid 4c4c45440051301080525b4c04f4e373
${['callback', 'user', 'operator', 'admin'].map((level) => `    allowed_auths_${level} ${auth}\n`).join('')}  endlan
  chassis_control "${folder}/chassis"
  sol "tcp:127.0.0.1:${serialPort}" 115200
  user 2 true "${bmcLogin.user}" "${bmcLogin.password}" admin 10 ${auth}
`,
    'board.emu': `mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
mc_enable 0x20
`,
    chassis: `#!/bin/sh
# Called as: get WHAT… or set WHAT VALUE…
cd ${folder}
if [ "$1" = get ]; then
  shift
  for what; do case $what in
    power) kill -0 "$(cat pid 2>/dev/null)" 2>/dev/null && echo power:1 || echo power:0 ;;
    boot) echo "boot:$(cat boot 2>/dev/null || echo default)" ;;
  esac; done
  exit 0
fi
shift
while [ $# -gt 1 ]; do
  case $1$2 in
    power1) qemu-system-x86_64 -accel tcg -nodefaults -display none -monitor none \\
      -serial tcp:127.0.0.1:${serialPort},server=on,wait=on ${machine} \\
      </dev/null >/dev/null 2>qemu.log & echo $! > pid ;;
    power0) kill -9 "$(cat pid)"; rm pid ;;
    boot*) echo "$2" > boot ;;
  esac
  shift 2
done
`,
  };
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  await chmod(join(folder, 'chassis'), 0o755);
  await mkdir(join(folder, 'state'));
  const at = ['-c', join(folder, 'lan.conf'), '-f', join(folder, 'board.emu'), '-s', join(folder, 'state'), '-n'];
  const board = await start('ipmi_sim', at);
  return {
    async close() {
      await board.close();
      await once(spawn(join(folder, 'chassis'), ['set', 'power', '0'], { stdio: 'ignore' }), 'exit');
    },
  };
}

async function run(program: string, args: readonly string[]): Promise<BmcEmulator> {
  const child = spawn(program, args, { stdio: 'ignore' });
  await once(child, 'spawn');
  return {
    async close() {
      if (child.exitCode !== null || child.signalCode !== null) return;
      child.kill('SIGKILL');
      await once(child, 'exit');
    },
  };
}
