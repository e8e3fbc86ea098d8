/** Tests when a live reader fetches immediately, and when it waits for the next interval. */
import assert from 'node:assert/strict';
import { FetchBatcher } from '../../../../src/client/consume/fetchBatcher.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('the fetch batcher', () => {
  const clock = useFakeClock();
  let batcher: FetchBatcher;
  let waitingCount: number;

  async function receive(responses: number, recordCount = 1, hasBacklog = false): Promise<void> {
    waitingCount += responses;
    for (let index = 0; index < responses; index++)
      void batcher.waitAfter(recordCount, hasBacklog).then(() => waitingCount--);
    await clock.advance(0);
  }

  beforeEach(() => {
    batcher = new FetchBatcher(100);
    waitingCount = 0;
  });

  it('delays neither occasional responses, empty ones nor a backlog', async () => {
    await receive(4, 1_000);
    await receive(20, 0);
    await receive(20, 1_000, true);
    assert.equal(waitingCount, 0);
  });

  it('resumes all brokers together, once per interval of a stream', async () => {
    await receive(5);
    await clock.advance(99);
    await receive(2);
    assert.equal(waitingCount, 3);
    await clock.advance(1);
    assert.equal(waitingCount, 0);
    await receive(3, 7);
    assert.equal(waitingCount, 3);
  });

  it('stops waiting after a quiet interval', async () => {
    await receive(5);
    await clock.advance(200);
    await receive(1);
    assert.equal(waitingCount, 0);
  });

  it('ends all waits when it is disposed', async () => {
    await receive(7);
    batcher.dispose();
    await clock.advance(0);
    assert.equal(waitingCount, 0);
  });
});
