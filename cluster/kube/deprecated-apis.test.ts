import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { findWriters, parseDeprecatedApis } from './deprecated-apis.ts';

const line = (labels: string, value = '1') => `apiserver_requested_deprecated_apis{${labels}} ${value}`;
const cronJobs = { apiVersion: 'batch/v1beta1', resource: 'cronjobs', removedIn: '1.25' };

describe('parseDeprecatedApis', () => {
  it('lists requested APIs that will be removed and omits the rest', () => {
    const metrics = [
      '# HELP apiserver_requested_deprecated_apis [STABLE] Gauge of deprecated APIs that have been requested',
      line('group="batch",removed_release="1.25",resource="cronjobs",subresource="",version="v1beta1"'),
      line('group="",removed_release="",resource="endpoints",subresource="",version="v1"'),
      line(
        'group="policy",removed_release="1.25",resource="podsecuritypolicies",subresource="",version="v1beta1"',
        '0',
      ),
      'apiserver_request_total{group="batch",version="v1beta1"} 7',
    ];
    expect(parseDeprecatedApis(metrics.join('\n'))).toEqual([cronJobs]);
  });
});

describe('findWriters', () => {
  const managed = (name: string, manager: string, apiVersion: string) => ({
    ...{ apiVersion: 'batch/v1', kind: 'CronJob' },
    metadata: { name, namespace: 'jobs', managedFields: [{ manager, apiVersion }] },
  });

  it('names the managers that wrote through the old version, querying another version', async () => {
    const requests: string[] = [];
    const client = {
      versionsOf: async () => ['batch/v1beta1', 'batch/v1'],
      listResource: async (apiVersion: string) => {
        requests.push(apiVersion);
        return [
          managed('nightly', 'helm', 'batch/v1beta1'),
          managed('hourly', 'helm', 'batch/v1beta1'),
          managed('new', 'flux', 'batch/v1'),
        ];
      },
    };
    expect(await findWriters(cronJobs, client, new AbortController().signal)).toEqual([
      mentioning('helm', 'jobs/nightly', 1),
    ]);
    expect(requests).toEqual(['batch/v1']);
  });
});
