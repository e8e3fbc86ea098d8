import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import {
  describeReaderActivity,
  describeReaderDelivery,
  describeReaderName,
} from '../../../../../src/cluster/diagnosis/history/describeReader.ts';
import { isReaderConnected } from '../../../../../src/cluster/diagnosis/history/standaloneReader.ts';

const lastReceived = { partition: 2, firstOffset: 7, lastOffset: 7, at: 0 };
const reader = { clientId: 'app', process: undefined, lastReceived, position: 8 };

describe('the texts of a consumer without a group', () => {
  it('name it, even if its client ID is empty', () => {
    assert.equal(describeReaderName('app', englishLocalizer), 'app (no group)');
    assert.equal(describeReaderName('', englishLocalizer), 'client.id="" (no group)');
  });

  for (const [status, isConnected, text] of [
    ['fetching', true, 'fetching'],
    ['notFetching', true, 'not fetching after receiving offset 7 of partition 2'],
    ['disconnected', false, 'disconnected after receiving offset 7 of partition 2'],
    ['exited', false, 'exited after receiving offset 7 of partition 2'],
  ] as const) {
    it(`describe the status ${status}`, () => {
      assert.equal(describeReaderActivity({ ...reader, status }, englishLocalizer), text);
      assert.equal(isReaderConnected({ status }), isConnected);
    });
  }

  it('claim no delivery without evidence', () => {
    const delivery = { ...reader, state: 'unknown', status: 'exited', lastReceived: undefined } as const;
    assert.equal(describeReaderDelivery(delivery, englishLocalizer), 'unknown, exited');
  });
});
