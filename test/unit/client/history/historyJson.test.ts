import assert from 'node:assert/strict';
import { toHistoryJson } from '../../../../src/client/history/historyJson.ts';

describe('toHistoryJson', () => {
  it('omits the process of the publisher', () => {
    const json = toHistoryJson({ publisher: 'shop', publisherProcess: { id: 1, pid: 7 }, deliveries: [] });
    assert.deepEqual(json, { publisher: 'shop', exceptional: false, deliveries: [] });
  });
});
