/**
 * Property tests for Streams groups. No task has two owners, whatever happens to the threads or the
 * coordinator.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { scaleRuns } from '../../../../shortRun.ts';
import { ShardHarness } from './shardHarness.ts';
import { FakeTopics, settle, streamsOptions, TestStreamThread } from './streamsHarness.ts';

type SimulationStep = readonly [
  what: 'join' | 'heartbeat' | 'loseResponse' | 'leave' | 'crash' | 'restart' | 'wait',
  who: number,
];

const instances = ['a', 'b', 'c'];
const maxThreads = 5;
/** After these errors, a client drops its tasks and rejoins. */
const rejoinErrors = new Set(['UNKNOWN_MEMBER_ID', 'FENCED_MEMBER_EPOCH']);

class Application {
  readonly #options = streamsOptions(new FakeTopics({ words: 3, 'by-word': 3, counts: 3 }), {
    'streams.num.standby.replicas': '1',
  });
  #harness = new ShardHarness(this.#options);
  #threads: { readonly instance: string; readonly thread: TestStreamThread }[] = [];
  #nextId = 0;

  apply([action, index]: SimulationStep): void {
    const chosen = this.#threads[index % Math.max(1, this.#threads.length)];
    if (action === 'join' && this.#threads.length < maxThreads) this.#add(instances[index % 3] ?? '');
    else if (action === 'wait') this.#wait();
    else if (action === 'restart') {
      this.#harness = this.#harness.restart(this.#options);
      for (const { thread } of this.#threads) thread.harness = this.#harness;
    } else if (chosen !== undefined) this.#applyToThread(action, chosen.thread);
    this.check();
  }

  settle(): void {
    if (this.#threads.length === 0) this.#add('a');
    // Wait until the sessions of dead threads have expired.
    for (let round = 0; round < 12; round += 1) {
      this.#wait();
      this.check();
    }
    settle(...this.#threads.map(({ thread }) => thread));
    const active = this.#threads.flatMap(({ thread }) => thread.active).sort();
    assert.deepEqual(active, ['0_0', '0_1', '0_2', '1_0', '1_1', '1_2']);
    const hasSeveralInstances = new Set(this.#threads.map(({ instance }) => instance)).size > 1;
    const standbys = this.#threads.flatMap(({ thread }) => thread.standby).sort();
    assert.deepEqual(standbys, hasSeveralInstances ? ['1_0', '1_1', '1_2'] : []);
  }

  check(): void {
    const active = this.#threads.flatMap(({ thread }) => thread.active);
    assert.equal(new Set(active).size, active.length, 'a task has two owners');
    for (const instance of instances) {
      const own = this.#threads.filter((entry) => entry.instance === instance);
      const states = own.flatMap(({ thread }) => [...thread.active, ...thread.standby]);
      assert.equal(new Set(states).size, states.length, 'two threads of an instance open one state');
    }
  }

  /** Advances the clock and sends a heartbeat from every live thread. */
  #wait(): void {
    this.#harness.advance(5_000);
    for (const { thread } of this.#threads) this.#heartbeat(thread);
  }

  #add(instance: string): void {
    const thread = new TestStreamThread(this.#harness, `${instance}${this.#nextId++}`, {
      processId: instance,
    });
    this.#threads.push({ instance, thread });
  }

  #applyToThread(action: SimulationStep[0], thread: TestStreamThread): void {
    if (action === 'leave') thread.leave();
    if (action === 'leave' || action === 'crash') {
      this.#threads = this.#threads.filter((entry) => entry.thread !== thread);
      return;
    }
    thread.dropsResponses = action === 'loseResponse';
    this.#heartbeat(thread);
    thread.dropsResponses = false;
  }

  #heartbeat(thread: TestStreamThread): void {
    thread.heartbeat();
    if (rejoinErrors.has(thread.error)) thread.join();
    assert.equal(thread.error, 'NONE');
  }
}

describe('Streams group properties', () => {
  it('never gives a task two owners, and eventually assigns all tasks', async () => {
    const action = fc.constantFrom<SimulationStep[0]>(
      'join',
      'join',
      'heartbeat',
      'heartbeat',
      'heartbeat',
      'loseResponse',
      'leave',
      'crash',
      'restart',
      'wait',
    );
    const steps = fc.array(fc.tuple(action, fc.nat(50)), { maxLength: 60, size: 'max' });
    await fc.assert(
      fc.property(steps, (all) => {
        const application = new Application();
        for (const step of all) application.apply(step);
        application.settle();
      }),
      {
        numRuns: scaleRuns(200),
        // The response with a thread's last tasks is lost.
        examples: [
          [
            [
              ['join', 0],
              ['join', 0],
              ['heartbeat', 0],
              ['heartbeat', 0],
              ['loseResponse', 1],
            ],
          ],
        ],
      },
    );
  });
});
