/** Tests that the poller runs only while it is active, and never runs two polls concurrently. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Poller } from '../../../../src/base/async/poller.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('Poller', () => {
  const clock = useFakeClock();

  it('polls immediately when activated, and then periodically until deactivated', async () => {
    let polls = 0;
    const poller = new Poller(async () => {
      polls++;
      return true;
    });
    poller.setActive(true);
    await clock.advance(999);
    assert.equal(polls, 1);
    await clock.advance(1);
    assert.equal(polls, 2);
    poller.setActive(false);
    await clock.advance(2_000);
    assert.equal(polls, 2);
  });

  it('waits longer after a failure', async () => {
    let polls = 0;
    const poller = new Poller(async () => {
      polls++;
      return false;
    });
    poller.setActive(true);
    await clock.advance(1_999);
    assert.equal(polls, 1);
    await clock.advance(1);
    assert.equal(polls, 2);
    poller.dispose();
  });

  it('never polls concurrently, and polls once more for requests made during a poll', async () => {
    let [polls, busy] = [0, 0];
    const poller = new Poller(async () => {
      assert.equal(++busy, 1);
      await sleep(20);
      busy--;
      polls++;
      return true;
    });
    const first = poller.pollNow();
    await clock.advance(5);
    await Promise.all([poller.pollNow(), poller.pollNow(), clock.advance(35)]);
    assert.equal(polls, 2);
    await first;
    poller.dispose();
  });
});
