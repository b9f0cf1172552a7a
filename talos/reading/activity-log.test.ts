import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { ActivityLog, renderBootActivity } from './activity-log.ts';

const here = dirname(fileURLToPath(import.meta.url));

/** Feeds recorded Talos v1.13.9 console lines in the API's format, up to the first that contains `until`. */
function hear(file: string, until?: string): ActivityLog {
  const log = new ActivityLog();
  for (const line of readFileSync(join(here, '../testdata/consoles', file), 'utf8').split('\n')) {
    const [, seconds = '0', text = ''] = /^\[ *(\d+)\.\d+\] (.*)$/.exec(line) ?? [];
    const time = new Date(Date.UTC(2026, 11, 17, 6, 41) + Number(seconds) * 1000).toISOString();
    log.hear(`user: warning: [${time}]: ${text}`);
    if (until !== undefined && line.includes(until)) break;
  }
  return log;
}

describe('kernel log of a machine', () => {
  it('reports the image being pulled, its start time and its progress', () => {
    const { now } = hear('failed-install.txt', '(34.53%)');
    expect(renderBootActivity(now!)).toMatch(mentions('ghcr.io/siderolabs/installer:v1.13.9', '06:48:44Z', 30));
  });

  it('keeps reporting the pull error during retries', () => {
    const { now } = hear('failed-install.txt', 'retrying error');
    expect(now).toMatchObject({ what: mentioning('ghcr.io/siderolabs/installer:v1.13.9'), since: '06:48:44Z' });
    expect(now?.lastError).toMatch(/archive\/tar: invalid tar header$/);
  });

  it('keeps the cause of a failed install, without DNS errors or shutdown noise', () => {
    const { lastWords, isInstalled } = hear('failed-install.txt');
    expect(lastWords.join('\n')).toMatch(
      /06:59:20 Error: failed to format partitions: .*"mkfs\.vfat": executable file not found/,
    );
    expect(lastWords.at(-1)).toBe('06:59:31 [talos] install sequence: failed');
    expect(lastWords.join('\n')).not.toMatch(/dns|service\[|component|audit/);
    expect(isInstalled).toBe(false);
  });

  it('distinguishes the etcd image from concurrent pulls', () => {
    const log = hear('etcd-image.txt', 'failed to resolve reference');
    expect(renderBootActivity(log.pullOf('/etcd:')!)).toMatch(
      mentions('registry.k8s.io/etcd:v3.6.12', '06:41:42Z', 'connection reset by peer'),
    );
  });

  it('detects a finished install before the machine reboots', () => {
    expect(hear('good-install.txt', 'installation of v1.13.8 complete').isInstalled).toBe(false);
    expect(hear('good-install.txt', 'install successful').isInstalled).toBe(true);
  });
});
