/** Tests when repeated publishing sends and when it stops. */
import assert from 'node:assert/strict';
import { PublishSchedule } from '../../../../src/client/produce/publishSchedule.ts';
import type { PublishResult } from '../../../../src/views/dashboard/dashboardProtocol.ts';

const sent: PublishResult = {
  id: 'x',
  at: 1,
  topic: 'a',
  key: '',
  tombstone: false,
  copies: 1,
  partitions: [{ partition: 0, first: 0, last: 0, count: 1 }],
  durationMs: 1,
  acks: 'all',
  replicas: { inSync: 3, all: 3 },
  retries: { count: 0, reasons: [] },
  error: null,
  draft: null,
};
const failed = (retriable: boolean): PublishResult => ({
  ...sent,
  partitions: [],
  error: { name: 'NOT_ENOUGH_REPLICAS', message: '', retriable },
});
const settle = () => new Promise((resolve) => setImmediate(resolve));

class ScheduleHarness {
  results: PublishResult[] = [];
  ended = 0;
  isTimerOn = false;
  next: () => Promise<PublishResult | undefined> = async () => sent;
  sendCount = 0;
  tick: () => void = () => assert.fail('it has not started');
  readonly schedule: PublishSchedule;

  constructor(stopAfter: number | null = null) {
    this.schedule = new PublishSchedule({
      intervalMs: 3_000,
      stopAfter,
      send: async () => {
        this.sendCount += 1;
        const result = await this.next();
        if (result !== undefined) this.results.push(result);
        return result;
      },
      ended: () => {
        this.ended += 1;
      },
      every: (milliseconds, tick) => {
        assert.equal(milliseconds, 3_000);
        this.isTimerOn = true;
        this.tick = tick;
        return () => {
          this.isTimerOn = false;
        };
      },
    });
  }
}

describe('PublishSchedule', () => {
  it('sends immediately and then at each interval', async () => {
    const run = new ScheduleHarness();
    run.schedule.start();
    await settle();
    run.tick();
    await settle();
    assert.deepEqual(
      run.results.map(({ copies }) => copies),
      [1, 1],
    );
    run.schedule.stop();
    run.tick();
    await settle();
    assert.deepEqual([run.sendCount, run.isTimerOn, run.ended], [2, false, 1]);
  });

  it('waits for the pending send when it is stopped', async () => {
    const run = new ScheduleHarness();
    let resolveSend: (send: PublishResult) => void = () => undefined;
    run.next = () =>
      new Promise((resolve) => {
        resolveSend = resolve;
      });
    run.schedule.start();
    run.schedule.stop();
    run.schedule.stop();
    assert.deepEqual([run.isTimerOn, run.ended], [false, 0]);
    resolveSend(sent);
    await settle();
    assert.deepEqual([run.results.length, run.ended], [1, 1]);
  });

  it('skips ticks while a send is pending', async () => {
    const run = new ScheduleHarness();
    let resolveSend: (send: PublishResult) => void = () => undefined;
    run.next = () =>
      new Promise((resolve) => {
        resolveSend = resolve;
      });
    run.schedule.start();
    run.tick();
    run.tick();
    assert.equal(run.sendCount, 1);
    resolveSend(sent);
    await settle();
    run.tick();
    assert.equal(run.sendCount, 2);
  });

  it('continues after retriable failures and stops after five in a row', async () => {
    const run = new ScheduleHarness();
    run.next = async () => failed(true);
    run.schedule.start();
    await settle();
    for (let attempt = 0; attempt < 3; attempt++) {
      run.tick();
      await settle();
    }
    run.next = async () => sent;
    run.tick();
    await settle();
    run.next = async () => failed(true);
    for (let attempt = 0; attempt < 5; attempt++) {
      assert.equal(run.ended, 0);
      run.tick();
      await settle();
    }
    assert.deepEqual([run.ended, run.isTimerOn], [1, false]);
  });

  it('stops after a fatal failure or a send without a result', async () => {
    for (const outcome of [failed(false), undefined]) {
      const run = new ScheduleHarness();
      run.next = async () => outcome;
      run.schedule.start();
      await settle();
      assert.deepEqual([run.ended, run.isTimerOn], [1, false]);
    }
  });

  it('stops after the configured number of successful sends', async () => {
    const run = new ScheduleHarness(2);
    run.next = async () => failed(true);
    run.schedule.start();
    await settle();
    run.next = async () => sent;
    run.tick();
    await settle();
    assert.equal(run.ended, 0);
    run.tick();
    await settle();
    run.tick();
    await settle();
    assert.deepEqual([run.sendCount, run.ended, run.isTimerOn], [3, 1, false]);
  });

  it('is idle only after the pending send, and ends once if it is stopped twice', async () => {
    const run = new ScheduleHarness();
    run.next = () => settle().then(() => sent);
    run.schedule.start();
    await run.schedule.idle();
    run.schedule.stop();
    run.schedule.stop();
    assert.deepEqual([run.results.length, run.ended], [1, 1]);
  });
});
