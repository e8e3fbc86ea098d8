/** Tests when the alarm fires, with a cluster that has a deadline every 10 ms. */
import assert from 'node:assert/strict';
import { Clock } from '../../../../src/base/time/clock.ts';
import { Alarm } from '../../../../src/cluster/server/alarm.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('Alarm', () => {
  const { advance } = useFakeClock();
  let alarm: Alarm;
  let isBusy = false;
  let firedCount = 0;

  beforeEach(() => {
    isBusy = false;
    alarm = new Alarm(new Clock(), {
      onDue: () => {
        firedCount += 1;
        alarm.set(Date.now() + 10);
      },
      isBusy: () => isBusy,
    });
    alarm.set(Date.now() + 10);
  });

  async function countAlarms(durationMs: number): Promise<number> {
    firedCount = 0;
    await advance(durationMs);
    return firedCount;
  }

  it('fires four times per second when idle, and for every deadline after an input', async () => {
    assert.equal(await countAlarms(1_010), 101);
    assert.equal(await countAlarms(1_000), 4);
    alarm.set(Date.now() + 10);
    assert.equal(await countAlarms(1_000), 100);
  });

  it('fires for every deadline while a request is pending', async () => {
    isBusy = true;
    assert.equal(await countAlarms(2_000), 200);
  });
});
