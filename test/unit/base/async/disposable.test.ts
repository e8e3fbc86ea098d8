/** The store that disposes several resources together. */
import assert from 'node:assert/strict';
import { DisposableStore } from '../../../../src/base/async/disposable.ts';

describe('DisposableStore', () => {
  let disposed: string[];
  const resource = (name: string) => ({ dispose: () => void disposed.push(name) });
  beforeEach(() => {
    disposed = [];
  });

  it('disposes each item once, in the order in which they were added', () => {
    const store = new DisposableStore();
    const first = resource('a');
    assert.equal(store.add(first), first);
    store.addAll(resource('b'), { dispose: () => store.dispose() }, resource('c'));
    assert.deepEqual(disposed, []);
    store.dispose();
    store.dispose();
    assert.deepEqual(disposed, ['a', 'b', 'c']);
  });

  it('immediately disposes an item that is added too late', () => {
    const store = new DisposableStore();
    store.dispose();
    store.add(resource('late'));
    assert.deepEqual(disposed, ['late']);
  });
});
