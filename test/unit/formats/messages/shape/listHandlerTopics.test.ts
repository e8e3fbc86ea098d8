import assert from 'node:assert/strict';
import type { DeclaredPayload } from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import { listHandlerTopics } from '../../../../../src/formats/messages/shape/listHandlerTopics.ts';
import { parcelPayloads } from './parcelPayload.ts';

function payload(role: DeclaredPayload['role'], typeName: string, line: number): DeclaredPayload {
  return {
    ...(parcelPayloads.payloads[0] ?? assert.fail()),
    role,
    typeName,
    site: { path: 'Depot.java', line },
  };
}

describe('listHandlerTopics', () => {
  it("returns the publisher's topic, or all topics if the type has no publisher", () => {
    const handlers = [payload('reads', 'Packed', 5), payload('reads', 'Lost', 9)];
    const payloads = new Map([
      ['claims', handlers],
      ['parcels', [...handlers, payload('writes', 'Packed', 20)]],
    ]);
    assert.deepEqual(listHandlerTopics('Depot.java', payloads), [
      { line: 5, topics: ['parcels'] },
      { line: 9, topics: ['claims', 'parcels'] },
    ]);
    assert.deepEqual(listHandlerTopics('Other.java', payloads), []);
  });
});
