/** Tests the argument of the Open Dashboard command, which any extension can pass. */
import assert from 'node:assert/strict';
import { getRequestedView, readOpenOptions } from '../../../../src/views/dashboard/openOptions.ts';

describe('readOpenOptions', () => {
  it('omits invalid fields', () => {
    assert.deepEqual(readOpenOptions(null), {});
    const invalid = { view: 'unknown', topic: 1, topics: 'a', group: {}, partition: 0, listener: 'a' };
    assert.deepEqual(readOpenOptions(invalid), { topics: undefined });
  });

  it('prefers an offset to a time', () => {
    assert.deepEqual(readOpenOptions({ time: 5 }).start, { time: 5 });
    assert.deepEqual(readOpenOptions({ time: 5, partition: 0, offset: 0 }).start, {
      partition: 0,
      offset: 0,
    });
  });
});

describe('getRequestedView', () => {
  it('selects the named view, or else the view of the group or the topic', () => {
    const requests = [{ view: 'flow', group: 'g' }, { group: 'g', topic: 't' }, { topic: 't' }, {}];
    assert.deepEqual(
      requests.map((request) => getRequestedView(readOpenOptions(request))),
      ['flow', 'groups', 'publish', undefined],
    );
  });
});
