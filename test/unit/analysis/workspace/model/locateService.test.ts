/** Tests the choice among the listeners and publishers of a service. */
import assert from 'node:assert/strict';
import {
  locateService,
  type ServiceSelection,
} from '../../../../../src/analysis/workspace/model/locateService.ts';

const group = (value: string) => ({ kind: 'inferred', value, reason: 'application-name' }) as const;
const file = { service: 'billing', file: '/billing/App.java', path: 'App.java', pathInService: 'App.java' };
const references = [
  { ...file, line: 0, groupId: group('billing'), name: 'orders', act: 'reads' },
  { ...file, line: 1, groupId: group('audit'), name: 'orders', act: 'reads' },
  { ...file, line: 2, name: 'invoices', act: 'writes' },
  { ...file, line: 3, name: 'invoices', act: 'named' },
  { ...file, line: 9, name: 'orders', act: 'writes', service: 'shop' },
] as const;

function findLines(service: string, selection: ServiceSelection): readonly number[] {
  const found = locateService(service, selection, { references, assignments: [] });
  return found.map(({ line }) => line);
}

describe('locateService', () => {
  it('returns the listeners and publishers of the service', () => {
    assert.deepEqual(findLines('billing', {}), [0, 1, 2]);
    assert.deepEqual(findLines('unknown', {}), []);
  });

  it('selects by topic and group', () => {
    assert.deepEqual(findLines('billing', { topic: 'invoices' }), [2]);
    assert.deepEqual(findLines('billing', { topic: 'orders', group: 'audit' }), [1]);
  });

  it('offers all listeners if the code shows neither the topic nor the group', () => {
    assert.deepEqual(findLines('billing', { topic: 'computed', group: 'other' }), [0, 1]);
  });
});
