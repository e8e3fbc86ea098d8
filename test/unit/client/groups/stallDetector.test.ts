import assert from 'node:assert/strict';
import { localError } from '../../../../src/client/errors.ts';
import { StallDetector } from '../../../../src/client/groups/stallDetector.ts';
import { FakeGroupService } from './fakeGroupService.ts';

describe('StallDetector', () => {
  let service: FakeGroupService;
  let detector: StallDetector;

  beforeEach(() => {
    service = new FakeGroupService();
    detector = new StallDetector();
  });

  /** Updates the detector at each time, and returns the stuck offsets of the last update. */
  async function stuckAt(...seconds: readonly number[]): Promise<readonly number[]> {
    let offsets: readonly number[] = [];
    for (const second of seconds) {
      offsets = (await detector.update(service, [service.group], second * 1_000)).map(({ offset }) => offset);
    }
    return offsets;
  }

  it('reports a message after more than a commit interval, and reads the partition only once', async () => {
    assert.deepEqual(await stuckAt(0, 6), []);
    assert.deepEqual(await stuckAt(8, 9, 60), [2]);
    assert.equal(service.reads, 1);
  });

  it('starts again after each commit', async () => {
    service.committed = 1;
    await stuckAt(0, 7);
    service.committed = 2;
    assert.deepEqual(await stuckAt(8, 15), []);
  });

  it('allows for the commit interval of Kafka Streams with the classic protocol', async () => {
    service.clientId = 'shop-StreamThread-1-consumer';
    assert.deepEqual(await stuckAt(0, 35), []);
    assert.deepEqual(await stuckAt(45), [2]);
  });

  it('ignores a transaction marker, and gives the next message the full time', async () => {
    service.messages = [0, 1];
    assert.deepEqual(await stuckAt(0, 10, 20, 600), []);
    assert.equal(service.reads, 1);
    service.messages.push(3);
    service.end = 4;
    assert.deepEqual(await stuckAt(601, 606), []);
    assert.deepEqual(await stuckAt(609), [3]);
  });

  it('ignores an open transaction, and gives its messages the full time after it ends', async () => {
    service.openFrom = 2;
    assert.deepEqual(await stuckAt(0, 10, 17), []);
    service.openFrom = Number.POSITIVE_INFINITY;
    assert.deepEqual(await stuckAt(18, 23), []);
    assert.deepEqual(await stuckAt(26), [2]);
  });

  it('counts only the time with an owner, across restarts of the consumer', async () => {
    await stuckAt(0, 5);
    service.clientId = undefined;
    assert.deepEqual(await stuckAt(6, 100), []);
    service.clientId = 'stock-2';
    assert.deepEqual(await stuckAt(101, 103), []);
    assert.deepEqual(await stuckAt(104), [2]);
  });

  it('reports nothing for a share group, or if the partition cannot be read', async () => {
    service.readError = localError('NETWORK', 'Connection refused.');
    assert.deepEqual(await stuckAt(0, 10, 11, 12), []);
    assert.equal(service.reads, 1);
    service = Object.assign(new FakeGroupService(), { type: 'share' });
    assert.deepEqual(await stuckAt(20, 100), []);
  });
});
