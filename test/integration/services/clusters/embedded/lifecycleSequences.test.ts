/**
 * Runs seeded sequences of commands, setting changes and faults on real brokers and files. No step
 * may lose an acknowledged message, and no deleted message may return. Each sequence starts with empty storage.
 * `EDDY_SEED=N` selects other sequences.
 */
import assert from 'node:assert/strict';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

const sequenceCount = 10;
const stepCount = 12;
const firstSeed = Number(process.env.EDDY_SEED ?? 1) * sequenceCount;

describe('sequences of the lifecycle', () => {
  const fileSystem = useFileSystemDoubles();
  const root = temporaryDirectory();

  for (let seed = firstSeed; seed < firstSeed + sequenceCount; seed++) {
    it(`loses no acknowledged message with seed ${seed}`, async () => {
      const window = new TestWindow(root());
      const sequence = new Sequence(window, new LifecycleFaults(window, fileSystem), seededRandom(seed));
      try {
        await sequence.run();
      } catch (cause) {
        throw new Error(`${cause}\nafter these steps:\n${sequence.history.join('\n')}`, { cause });
      } finally {
        await window.run('close');
      }
    });
  }
});

class Sequence {
  readonly history: string[] = [];
  readonly #window: TestWindow;
  readonly #faults: LifecycleFaults;
  readonly #random: () => number;
  #messages: readonly string[] = [];
  /** True if a fault has interrupted a deletion, so that all messages or none remain. */
  #mayBeDeleted = false;

  constructor(window: TestWindow, faults: LifecycleFaults, random: () => number) {
    this.#window = window;
    this.#faults = faults;
    this.#random = random;
  }

  async run(): Promise<void> {
    const window = this.#window;
    window.settings.brokers = this.#pick([1, 1, 3]);
    window.choices.brokers = 'keep';
    if (this.#random() < 0.5) {
      await window.saveAsEarlierVersion('saved');
      this.#messages = ['0:saved'];
    }
    for (let step = 0; step < stepCount; step++) {
      if (window.isRunning) await this.#check();
      // A cluster that has not changed since its start must retain its messages too.
      if (window.isRunning && this.#random() < 0.7) await this.#publish();
      if (this.#random() < 0.1) window.settings.brokers = this.#pick([1, 2, 3]);
      await this.#runStep();
    }
    await window.run('start');
    assert.ok(window.isRunning, 'the cluster starts when the faults have ended');
    await this.#check();
    await this.#publish();
  }

  async #runStep(): Promise<void> {
    const window = this.#window;
    const command = this.#pick(
      window.isRunning
        ? ['stop', 'restart', 'reload', 'reload', 'discardAndRestart']
        : ['start', 'start', 'reload'],
    );
    const fault = this.#pick(['none', 'none', 'port in use', 'full disk', 'close', 'kill', 'kill']);
    const { state } = window.lifecycle;
    const run = () => (command === 'reload' ? window.reload() : window.run(command));
    const shown = await this.#runWithFault(fault, run);
    this.history.push(`${state}, ${command}, fault: ${fault}: ${shown.join('; ')}`);
    if (command === 'discardAndRestart') this.#recordDeletion(fault);
    if (fault === 'none' && (command === 'start' || command === 'restart'))
      assert.equal(window.lifecycle.state, 'onDisk');
    if (fault === 'none' && command === 'stop') assert.deepEqual([window.isRunning, shown], [false, []]);
  }

  #recordDeletion(fault: string): void {
    if (fault === 'kill' || fault === 'close') this.#mayBeDeleted = true;
    else this.#messages = [];
  }

  async #runWithFault(fault: string, run: () => Promise<readonly string[]>): Promise<readonly string[]> {
    if (fault === 'port in use') return await this.#faults.withPortInUse(run);
    if (fault === 'full disk') return await this.#faults.withFullDisk(0, run);
    if (fault === 'none') return await run();
    if (fault === 'close') await this.#faults.closeDuring(this.#pick([0, 1, 2, 4, 8, 16, 32, 64]), run);
    else await this.#faults.killDuring(this.#random(), run);
    return await this.#window.open();
  }

  async #check(): Promise<void> {
    const { client } = this.#window;
    const found = (await client.topics()).length === 0 ? [] : await client.read('orders');
    if (found.length > 0 || !this.#mayBeDeleted) assert.deepEqual(found, this.#messages);
    this.#messages = found;
    this.#mayBeDeleted = false;
  }

  async #publish(): Promise<void> {
    const { client } = this.#window;
    if ((await client.topics()).length === 0) await client.createTopic('orders', {});
    const value = `step-${this.history.length}`;
    await client.produce('orders', [value]);
    this.#messages = [...this.#messages, `${this.#messages.length}:${value}`];
  }

  #pick<const Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }
}
