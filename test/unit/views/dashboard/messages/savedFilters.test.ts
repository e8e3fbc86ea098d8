import assert from 'node:assert/strict';
import type { UntypedStorage } from '../../../../../src/base/storedData/stateStorage.ts';
import type { MessageFilter } from '../../../../../src/views/dashboard/messages/messagesProtocol.ts';
import { SavedFilters } from '../../../../../src/views/dashboard/messages/savedFilters.ts';

const filter = (text: string): MessageFilter => ({ text, mode: 'expression', matchCase: false });

describe('SavedFilters', () => {
  let stored: Map<string, unknown>;
  let workspaceState: UntypedStorage;
  let filters: SavedFilters;

  beforeEach(() => {
    stored = new Map();
    workspaceState = {
      get: (key) => stored.get(key),
      update: async (key, value) => void stored.set(key, structuredClone(value)),
    };
    filters = new SavedFilters(workspaceState, 'orders');
  });

  const listFilters = (): readonly string[] =>
    new SavedFilters(workspaceState, 'orders').all.map(
      ({ name, filter: { text } }) => `${name ?? ''}: ${text}`,
    );

  it('stores named filters and the ten most recent unnamed ones', async () => {
    await filters.save('large', filter('value.amount > 5'));
    for (let number = 0; number < 12; number++) {
      await filters.remember(filter(`offset == ${number}`));
    }
    for (const text of ['offset == 5', 'value.amount > 5', ' ']) {
      await filters.remember(filter(text));
    }
    assert.deepEqual(listFilters().slice(0, 3), [
      'large: value.amount > 5',
      ': offset == 5',
      ': offset == 11',
    ]);
    assert.equal(listFilters().length, 11);
    assert.deepEqual(new SavedFilters(workspaceState, 'payments').all, []);
  });

  it('names, renames and deletes filters', async () => {
    await filters.remember(filter('a == 1'));
    await filters.save('one', filter('a == 1'));
    await filters.save('two', filter('a == 2'));
    assert.deepEqual(listFilters(), ['one: a == 1', 'two: a == 2']);
    await filters.rename({ name: 'one', filter: filter('a == 1') }, 'zero');
    assert.deepEqual(listFilters(), ['two: a == 2', 'zero: a == 1']);
    await filters.rename({ name: 'zero', filter: filter('a == 1') }, 'two');
    assert.deepEqual(listFilters(), ['two: a == 1']);
    await filters.remove({ name: 'two', filter: filter('a == 1') });
    assert.deepEqual(listFilters(), []);
  });

  it('ignores invalid stored values', () => {
    stored.set('eddy.messages.filters.orders', [5, { name: 'a' }, { name: 7, filter: filter('x') }]);
    assert.deepEqual(filters.all, []);
  });
});
