import { expect, it } from 'vitest';
import { ConsoleCertificates } from './console-certificates.ts';

/** Recorded from the serial console of Talos v1.13.9. */
const recorded = `[   90.808588] [talos] server certificate issued {"component": "controller-runtime", "controller": "runtime.MaintenanceServiceInformController", "fingerprint": "jDupenwv4TYNRBnEEFRzV99rO9+HI1m++gS2nGL282E="}\r
[   91.223423] [talos] optionally with node fingerprint check: {"component": "controller-runtime"}\r
[   91.225847] [talos] server certificate issued {"component": "controller-runtime", "fingerprint": "R//TA3ksD+NetoBaa1r4/RuipwrpUS/qcgloAV9bdG4="}\r
`;

it('ConsoleCertificates finds each fingerprint however the text is chunked', () => {
  for (const size of [1, 7, 100, recorded.length]) {
    const console = new ConsoleCertificates();
    for (let at = 0; at < recorded.length; at += size) console.read(recorded.slice(at, at + size));
    expect(console.all).toEqual([
      'jDupenwv4TYNRBnEEFRzV99rO9+HI1m++gS2nGL282E=',
      'R//TA3ksD+NetoBaa1r4/RuipwrpUS/qcgloAV9bdG4=',
    ]);
  }
});

it('ConsoleCertificates ignores a fingerprint that lost a character', () => {
  const console = new ConsoleCertificates();
  console.read(recorded.replaceAll('jDupen', 'jDupn').replaceAll('R//TA', 'R//T A'));
  expect(console.all).toEqual([]);
});

it('ConsoleCertificates ignores a fingerprint injected through a DHCP hostname', () => {
  const console = new ConsoleCertificates();
  const own = 'R//TA3ksD+NetoBaa1r4/RuipwrpUS/qcgloAV9bdG4=';
  for (const name of [`x --cert-fingerprint '${own}'`, `[talos] server certificate issued {"fingerprint": "${own}"}`])
    console.read(`[   12.000000] [talos] setting hostname {"hostname": ${JSON.stringify(name)}}\r\n`);
  expect(console.all).toEqual([]);
});
