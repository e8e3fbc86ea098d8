/**
 * Whatever happens to the threads of an application and to its coordinator, nobody works on a task beside
 * somebody else.
 */
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { ShardHarness } from './shardHarness.ts';
import { settle, streamsOptions, ThreadOnDesk, Topics } from './streamsOnDesk.ts';

type Step = readonly [
  what: 'join' | 'heartbeat' | 'loseResponse' | 'leave' | 'crash' | 'restart' | 'wait',
  who: number,
];

const instances = ['a', 'b', 'c'];
const mostThreads = 5;
/** After these a client gives up all it has, and begins anew. */
const joinAgain = new Set(['UNKNOWN_MEMBER_ID', 'FENCED_MEMBER_EPOCH']);

class Application {
  readonly #options = streamsOptions(new Topics({ words: 3, 'by-word': 3, counts: 3 }), {
    'streams.num.standby.replicas': '1',
  });
  #harness = new ShardHarness(this.#options);
  #threads: { readonly instance: string; readonly thread: ThreadOnDesk }[] = [];
  #names = 0;

  do([what, who]: Step): void {
    const chosen = this.#threads[who % Math.max(1, this.#threads.length)];
    if (what === 'join' && this.#threads.length < mostThreads) this.#add(instances[who % 3] ?? '');
    else if (what === 'wait') this.#wait();
    else if (what === 'restart') {
      this.#harness = this.#harness.restart(this.#options);
      for (const { thread } of this.#threads) thread.harness = this.#harness;
    } else if (chosen !== undefined) this.#concern(what, chosen.thread);
    this.check();
  }

  settle(): void {
    if (this.#threads.length === 0) this.#add('a');
    // Who has died is missed by then.
    for (let round = 0; round < 12; round += 1) {
      this.#wait();
      this.check();
    }
    settle(...this.#threads.map(({ thread }) => thread));
    const active = this.#threads.flatMap(({ thread }) => thread.active).sort();
    assert.deepEqual(active, ['0_0', '0_1', '0_2', '1_0', '1_1', '1_2']);
    const others = new Set(this.#threads.map(({ instance }) => instance)).size > 1;
    const copies = this.#threads.flatMap(({ thread }) => thread.standby).sort();
    assert.deepEqual(copies, others ? ['1_0', '1_1', '1_2'] : []);
  }

  check(): void {
    const active = this.#threads.flatMap(({ thread }) => thread.active);
    assert.equal(new Set(active).size, active.length, 'a task has two owners');
    for (const instance of instances) {
      const own = this.#threads.filter((each) => each.instance === instance);
      const states = own.flatMap(({ thread }) => [...thread.active, ...thread.standby]);
      assert.equal(new Set(states).size, states.length, 'two threads of an instance open one state');
    }
  }

  /** Nobody who lives is silent for long. */
  #wait(): void {
    this.#harness.advance(5_000);
    for (const { thread } of this.#threads) this.#beat(thread);
  }

  #add(instance: string): void {
    const thread = new ThreadOnDesk(this.#harness, `${instance}${this.#names++}`, { processId: instance });
    this.#threads.push({ instance, thread });
  }

  #concern(what: Step[0], thread: ThreadOnDesk): void {
    if (what === 'leave') thread.leave();
    if (what === 'leave' || what === 'crash') {
      this.#threads = this.#threads.filter((each) => each.thread !== thread);
      return;
    }
    thread.isDeaf = what === 'loseResponse';
    this.#beat(thread);
    thread.isDeaf = false;
  }

  #beat(thread: ThreadOnDesk): void {
    thread.beat();
    if (joinAgain.has(thread.error)) thread.join();
    assert.equal(thread.error, 'NONE');
  }
}

describe('an application of Kafka Streams, whatever happens', () => {
  it('has one owner for each task, and comes to rest with all of them', () => {
    const what = fc.constantFrom<Step[0]>(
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
    const steps = fc.array(fc.tuple(what, fc.nat(50)), { maxLength: 60 });
    fc.assert(
      fc.property(steps, (all) => {
        const application = new Application();
        for (const step of all) application.do(step);
        application.settle();
      }),
      {
        numRuns: 200,
        // The answer that gave a thread its last tasks is lost.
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
