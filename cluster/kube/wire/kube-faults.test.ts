import { describe, expect, it } from 'vitest';
import { faultFromResponse } from './kube-faults.ts';

const request = { server: 'https://10.0.0.5:6443', what: 'apply ConfigMap default/a', isSecret: false };
const status = (reason: string, causes: object[] = []) => ({ reason, message: 'because', details: { causes } });

describe('faultFromResponse', () => {
  it.each([
    [401, status('Unauthorized'), 'kube/forbidden', 'operator'],
    [403, status('Forbidden'), 'kube/forbidden', 'operator'],
    [403, status('Forbidden', [{ reason: 'NamespaceTerminating' }]), 'kube/unavailable', 'environment'],
    [404, status('NotFound'), 'kube/not-found', 'environment'],
    [
      409,
      status('Conflict', [{ reason: 'FieldManagerConflict', message: 'conflict with "x"', field: '.a' }]),
      'kube/conflict',
      'operator',
    ],
    [409, status('Conflict'), 'kube/unavailable', 'environment'],
    [422, status('Invalid'), 'kube/rejected', 'operator'],
    [429, status('TooManyRequests'), 'kube/unavailable', 'environment'],
    [500, status('InternalError'), 'kube/unavailable', 'environment'],
    [503, undefined, 'kube/unavailable', 'environment'],
    [400, 'not a status', 'kube/rejected', 'operator'],
  ])('reads %i %j as %s', (code, body, expected, kind) => {
    const fault = faultFromResponse(request, code, body);
    expect(fault).toMatchObject({ code: expected, kind });
    expect(fault.message).toContain('apply ConfigMap default/a');
  });

  it('reports an unknown kind from a plain-text 404 or a Status without a name', () => {
    const unknown = faultFromResponse(request, 404, { message: '404 page not found\n' }).message;
    expect(faultFromResponse(request, 404, status('NotFound')).message).toBe(unknown);
    expect(unknown).not.toMatch(/404 page|because/);
    const ofNamespace = { ...status('NotFound'), details: { name: 'nowhere', kind: 'namespaces' } };
    expect(faultFromResponse(request, 404, ofNamespace).message).toContain('NotFound: because');
  });

  it('shows the API message unless it may contain a secret', () => {
    expect(faultFromResponse(request, 422, status('Invalid')).message).toContain('because');
    expect(faultFromResponse({ ...request, isSecret: true }, 422, status('Invalid')).message).not.toContain('because');
  });
});
