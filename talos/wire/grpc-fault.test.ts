import { status } from '@grpc/grpc-js';
import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { faultOfGrpc } from './grpc-fault.ts';
import { talosInvalidResponse } from './talos-faults.ts';

const about = { at: '10.0.0.11:50000', call: 'Bootstrap' };
const faultOf = (code: status, details = 'reason') => {
  const fault = faultOfGrpc({ code, details }, about);
  return [fault.kind, fault.code];
};

describe('faultOfGrpc', () => {
  it('distinguishes retryable faults from permanent ones', () => {
    expect(faultOf(status.UNAVAILABLE)).toEqual(['environment', 'talos/unreachable']);
    expect(faultOf(status.FAILED_PRECONDITION)).toEqual(['environment', 'talos/not-ready']);
    expect(faultOf(status.UNKNOWN)).toEqual(['environment', 'talos/failed']);
    expect(faultOf(status.NOT_FOUND)).toEqual(['environment', 'talos/not-found']);
    expect(faultOf(status.ALREADY_EXISTS)).toEqual(['operator', 'talos/already-exists']);
    expect(faultOf(status.INVALID_ARGUMENT)).toEqual(['operator', 'talos/refused']);
    expect(faultOf(status.UNIMPLEMENTED)).toEqual(['operator', 'talos/not-supported']);
    expect(faultOf(status.PERMISSION_DENIED, 'not authorized')).toEqual(['operator', 'talos/forbidden']);
  });

  it('maps every gRPC status code', () => {
    const codes = Object.values(status).filter((code) => typeof code === 'number');
    for (const code of codes) expect(faultOf(code)[1]).toMatch(/^talos\//);
    expect(codes).toHaveLength(17);
  });

  it('maps an unknown resource type to talos/not-supported', () => {
    const details = 'resource type "BootIDs.runtime.talos.dev" is not supported';
    expect(faultOf(status.PERMISSION_DENIED, details)).toEqual(['operator', 'talos/not-supported']);
  });

  it('reports a client abort or deadline regardless of the gRPC status', () => {
    const error = { code: status.CANCELLED, details: 'Cancelled on client' };
    expect(faultOfGrpc(error, { ...about, ended: 'signal' }).code).toBe('talos/cancelled');
    const late = faultOfGrpc(error, { ...about, ended: 'deadline' });
    expect(late).toMatchObject({ code: 'talos/unreachable', kind: 'environment' });
    expect(late.isTimeout).toBe(true);
  });

  it('strips the grpc-js boilerplate from the reason', () => {
    const details = 'No connection established. Last error: Error: read ECONNRESET. Resolution note: ';
    const fault = faultOfGrpc({ code: status.UNAVAILABLE, details }, about);
    expect(fault.message).toMatch(/10\.0\.0\.11:50000.*Bootstrap.*read ECONNRESET/);
    expect(fault.message).not.toMatch(/No connection established|Last error|Resolution note/);
  });

  it('reports that nothing changed only for read-only or refused calls', () => {
    const stateOf = (call: string, code = status.UNAVAILABLE) =>
      faultOfGrpc({ code, details: '' }, { at: 'x', call }).state;
    expect(stateOf('Reset')).toMatch(mentions('Reset'));
    expect(stateOf('Reset', status.FAILED_PRECONDITION)).toBe(stateOf('List'));
    expect(stateOf('List')).not.toMatch(mentions('List'));
    expect(talosInvalidResponse({ at: 'x', call: 'ApplyConfiguration', reason: '' }).state).toMatch(
      mentions('ApplyConfiguration'),
    );
  });

  it('redacts the reason before quoting it', () => {
    const redact = (text: string) => text.replaceAll('hunter2', '(secret)');
    const fault = faultOfGrpc(
      { code: status.INVALID_ARGUMENT, details: 'line 3: token hunter2' },
      { ...about, redact },
    );
    expect(fault.message).toContain('line 3: token (secret)');
    expect(fault.message).not.toContain('hunter2');
  });
});
