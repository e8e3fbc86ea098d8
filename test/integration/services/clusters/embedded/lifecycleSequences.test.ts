/**
 * Runs seeded sequences of commands, setting changes and faults on real brokers and files. A message is saved
 * once a stop or a reload has succeeded after it, or once a cluster on disk has acknowledged it. No later
 * step may lose it, and no deleted message may return. Each sequence starts with empty storage.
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
    it(`loses no saved message with seed ${seed}`, async () => {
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
  #savedCount = 0;
  /** True if the last process could not save, so that its unsaved messages may be lost. */
  #hasCrashed = false;

  constructor(window: TestWindow, faults: LifecycleFaults, random: () => number) {
    this.#window = window;
    this.#faults = faults;
    this.#random = random;
  }

  async run(): Promise<void> {
    const window = this.#window;
    window.settings.brokers = this.#pick([1, 1, 3]);
    window.choices.brokers = 'keep';
    // Most users never change the place, and a move pins the save.
    const moveProbability = this.#pick([0, 0.4]);
    for (let step = 0; step < stepCount; step++) {
      if (window.isRunning) await this.#check();
      // A cluster that has not changed since its start must retain its messages too.
      if (window.isRunning && this.#random() < 0.7) await this.#publish();
      this.#changeSettings(moveProbability);
      await this.#runStep();
    }
    await window.run('start');
    assert.ok(window.isRunning, 'the cluster starts when the faults have ended');
    await this.#check();
    await this.#publish();
  }

  #changeSettings(moveProbability: number): void {
    const { settings, choices } = this.#window;
    if (this.#random() < moveProbability) settings.place = settings.place === 'disk' ? 'memory' : 'disk';
    if (this.#random() < 0.1) settings.brokers = this.#pick([1, 2, 3]);
    // Both places have data only after an interrupted move, and then either copy must be complete.
    choices.data = this.#pick(['memory', 'disk']);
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
    this.history.push(
      `${state}, ${command} to ${window.settings.place}, fault: ${fault}: ${shown.join('; ')}`,
    );
    if (command === 'discardAndRestart' && state === 'inMemory') this.#recordDeletion(fault);
    else if (fault === 'kill' || shown.includes('notSaved')) this.#hasCrashed = true;
    else if (state === 'inMemory' && !shown.includes('stop anyway')) this.#savedCount = this.#messages.length;
    if (fault === 'none' && (command === 'start' || command === 'restart'))
      assert.equal(window.lifecycle.state, window.settings.place === 'disk' ? 'onDisk' : 'inMemory');
    if (fault === 'none' && command === 'stop') assert.deepEqual([window.isRunning, shown], [false, []]);
  }

  #recordDeletion(fault: string): void {
    this.#savedCount = 0;
    // A kill can come before the deletion.
    if (fault === 'kill') this.#hasCrashed = true;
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
    const { client, lifecycle } = this.#window;
    const found = (await client.topics()).length === 0 ? [] : await client.read('orders');
    const expectedCount = this.#hasCrashed ? Math.max(this.#savedCount, found.length) : this.#messages.length;
    assert.deepEqual(found, this.#messages.slice(0, expectedCount));
    this.#messages = found;
    this.#hasCrashed = false;
    if (lifecycle.state === 'onDisk') this.#savedCount = found.length;
  }

  async #publish(): Promise<void> {
    const { client, lifecycle } = this.#window;
    if ((await client.topics()).length === 0) await client.createTopic('orders', {});
    const value = `step-${this.history.length}`;
    await client.produce('orders', [value]);
    this.#messages = [...this.#messages, `${this.#messages.length}:${value}`];
    if (lifecycle.state === 'onDisk') this.#savedCount = this.#messages.length;
  }

  #pick<const Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }
}
