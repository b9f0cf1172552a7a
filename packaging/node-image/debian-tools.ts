/** Debian packages with the tools that the node agent runs. */
export const tools: readonly string[] = [
  'util-linux', // lsblk, wipefs
  'dash', // systeminformation starts its tools through sh
  'dmidecode',
  'lvm2',
  'dmsetup',
  'thin-provisioning-tools',
  'mdadm',
  'drbd-utils',
  'e2fsprogs', // dumpe2fs
  'smartmontools',
  'nvme-cli',
];

/** Dependencies that are only needed for package installation, login or scripts that never run in the image. */
export const isExcludedPackage = (name: string): boolean =>
  /^(perl|libperl|libgdbm|libdb5|libfile-find|libnumber|libtext-glob|usrmerge|dpkg|tar|debconf|adduser|passwd|libpam|libsemanage|sysvinit|init-system|lsb-base|gcc-\d+-base|libaudit-common|logsave)/.test(
    name,
  );

/** Directories that are not needed at run time. */
export const excludedDirectories = [
  'doc',
  'man',
  'info',
  'locale',
  'perl',
  'perl5',
  'bash-completion',
  'zsh',
  'lintian',
].map((name) => `./usr/share/${name}`);
