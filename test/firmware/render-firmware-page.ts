import { bootMethods, usualLans } from './firmware-runs.ts';
import { type Lan, lans } from './provisioning-network.ts';
import { runCommand } from './run-command.ts';
import type { RunResult } from './run-firmware.ts';

const packages = [
  'ovmf',
  'qemu-efi-aarch64',
  'qemu-system-x86',
  'seabios',
  'u-boot-qemu',
  'ipxe',
  'ipxe-qemu',
  'dnsmasq-base',
] as const;
type Versions = Readonly<Record<(typeof packages)[number], string>>;

/** Upstream versions of the third-party programs, without Debian revisions. */
export async function readVersions(): Promise<Versions> {
  const rows = await Promise.all(
    packages.map(async (name) => {
      const full = (await runCommand('dpkg-query', ['-W', '-f', '${Version}', name])).trim();
      return [name, full.replace(/^\d+:/, '').replace(/[-+~].*$/, '')] as const;
    }),
  );
  return Object.fromEntries(rows) as Versions;
}

/** Renders docs/firmware.md from the results of the runs. */
export function renderFirmwarePage(results: readonly RunResult[], versions: Versions): string {
  const allLans: readonly Lan[] = usualLans;
  const everywhere = bootMethods.filter(({ beside }) => beside === undefined);
  const once = results.filter(({ run }) => run.way.beside !== undefined && !run.isUnknownMachine);
  const resultOf = (method: string, lan: Lan) =>
    results.find(({ run }) => run.way.id === method && run.lan === lan && !run.isUnknownMachine);
  const unknownResult = results.find(({ run }) => run.isUnknownMachine);
  return `# Tested firmware

The suite \`test/firmware\` generates this page from its results and fails when the page differs. Nothing here was run on real
hardware. Each machine boots in QEMU ${versions['qemu-system-x86']} without KVM, on an isolated network where dnsmasq ${versions['dnsmasq-base']} is the DHCP server.
Rackwright listens on ports 67, 4011, 69 and 8080. The boot file is a UKI that stands in for Talos: Debian's cloud kernel, busybox
and the systemd stub. *Boots* means that Linux runs with the command line embedded in the UKI and a shell responds to input.

Firmware: OVMF ${versions['ovmf']}, AAVMF ${versions['qemu-efi-aarch64']}, SeaBIOS ${versions['seabios']}, U-Boot ${versions['u-boot-qemu']}, QEMU's iPXE ROM ${versions['ipxe-qemu']}, Debian's iPXE ${versions['ipxe']}.

| Boot method | ${allLans.map((lan) => `the DHCP server ${lans[lan].words}`).join(' | ')} |
|---|${allLans.map(() => '---').join('|')}|
${everywhere.map((method) => `| ${method.name} | ${allLans.map((lan) => outcomeOf(resultOf(method.id, lan))).join(' | ')} |`).join('\n')}

Boot methods tested with one DHCP server configuration:

| Boot method | DHCP server | Result |
|---|---|---|
${once.map((result) => `| ${result.run.way.name} | ${lans[result.run.lan].words} | ${outcomeOf(result)} |`).join('\n')}

A machine that is not in the rack file (OVMF, PXE) sends three requests and ${unknownResult?.lines.some((line) => line['type'] === 'sent') ? 'is answered' : 'gets no reply'}.

## Requests and boot decisions

| Boot method | Client class | Boot decision | Files fetched |
|---|---|---|---|
${bootMethods.map((method) => `| ${method.name} | ${exchangeOf(resultOf(method.id, method.beside?.[0] ?? 'silent')).join(' | ')} |`).join('\n')}

Packet captures: \`pxe/testdata/captures\`.

## Known behavior

- **Option 60 on the network's DHCP server** (\`PXEClient\` without a boot file) makes firmware treat that server as the boot server:
  EDK2's PXE queries only that server on port 4011, and iPXE uses its empty offer. A ProxyDHCP offer cannot override this. Remove the
  option from the server ([runbook](runbooks/option-60.md)), or let Rackwright assign addresses to firmware with
  \`boot.dhcp: firmware\`. UEFI HTTP boot is not affected.
- **Secure Boot** rejects a UKI that is not signed with an enrolled key with \`Access Denied\`; \`rackwright boot trace\` reports this.
  The signed UKI in the table uses Debian's public test key.
- **U-Boot** ignores ProxyDHCP offers and takes its boot file from the server that assigned its address. That server must be
  Rackwright, or be configured with the output of \`rackwright dhcp print --for dnsmasq\` (or another server).
- **iPXE** prefers a file name that came with its address, even a stale one. Rackwright therefore gives its offers to iPXE a higher
  priority (option 175, sub-option 1), which overrides it.
- **undionly.kpxe**: the iPXE ROM is the only BIOS network ROM available for testing. For this row the test strips iPXE's options from
  its messages until the loader has been fetched, so that it is treated like a NIC vendor's ROM. The first offer then has no priority,
  so the ROM, being iPXE, follows the stale file name. Other ROMs were not tested.
- **Two-step PXE**: none of the available firmware requires port 4011. EDK2 queries it when the offer has no option 43, so for that
  row the test strips the option from Rackwright's offers.
- Not tested: IPv6, and Secure Boot on arm64.
`;
}

function outcomeOf(result: RunResult | undefined): string {
  if (result === undefined) return '–';
  const { outcome } = result;
  return outcome.kind === 'booted'
    ? 'boots'
    : outcome.kind === 'failed'
      ? `stops with \`${outcome.console.trim()}\``
      : outcome.kind === 'disk'
        ? 'boots from disk'
        : 'ignored';
}

/** The client classes that the firmware sent, the boot decisions, and the files that it fetched. */
function exchangeOf(result: RunResult | undefined): string[] {
  const texts = (type: string, of: string) => [
    ...new Set(result?.lines.filter((line) => line['type'] === type).map((line) => `\`${String(line[of])}\``)),
  ];
  return [
    texts('boot.decided', 'firmware').join(', then '),
    texts('boot.decided', 'decision').join(', then '),
    texts('file.served', 'file').join(', '),
  ];
}
