/**
 * Runs seeded sequences of commands, setting changes and faults on real brokers and files. A message is saved
 * once a stop or a reload has succeeded after it, or once a cluster on disk has acknowledged it. No later
 * step may lose it. `EDDY_SEED=N` selects other sequences.
 */
import assert from 'node:assert/strict';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

const sequenceCount = 6;
const stepCount = 20;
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
    await window.run('start');
    await window.client.createTopic('orders', {});
    await window.run('restart');
    for (let step = 0; step < stepCount; step++) {
      if (window.isRunning) await this.#checkAndPublish();
      this.#changeSettings();
      await this.#runStep();
    }
    await window.run('start');
    assert.ok(window.isRunning, 'the cluster starts when the faults have ended');
    await this.#checkAndPublish();
  }

  #changeSettings(): void {
    const { settings, choices } = this.#window;
    if (this.#random() < 0.4) settings.place = settings.place === 'disk' ? 'memory' : 'disk';
    if (this.#random() < 0.1) settings.brokers = this.#pick([1, 2, 3]);
    // Both places have data only after an interrupted move, and then either copy must be complete.
    choices.data = this.#pick(['memory', 'disk']);
  }

  async #runStep(): Promise<void> {
    const window = this.#window;
    const command = this.#pick(
      window.isRunning ? ['stop', 'restart', 'reload'] : ['start', 'start', 'reload'],
    );
    const fault = this.#pick(['none', 'none', 'port in use', 'full disk', 'kill', 'kill']);
    const { state } = window.lifecycle;
    const run = () => (command === 'reload' ? window.reload() : window.run(command));
    const shown = await this.#runWithFault(fault, run);
    this.history.push(
      `${state}, ${command} to ${window.settings.place}, fault: ${fault}: ${shown.join('; ')}`,
    );
    if (fault === 'kill' || shown.includes('notSaved')) this.#hasCrashed = true;
    else if (state === 'inMemory' && !shown.includes('stop anyway')) this.#savedCount = this.#messages.length;
    if (fault === 'none' && (command === 'start' || command === 'restart'))
      assert.equal(window.lifecycle.state, window.settings.place === 'disk' ? 'onDisk' : 'inMemory');
    if (fault === 'none' && command === 'stop') assert.deepEqual([window.isRunning, shown], [false, []]);
  }

  async #runWithFault(fault: string, run: () => Promise<readonly string[]>): Promise<readonly string[]> {
    if (fault === 'port in use') return await this.#faults.withPortInUse(run);
    if (fault === 'full disk') return await this.#faults.withFullDisk(0, run);
    if (fault === 'none') return await run();
    await this.#faults.killDuring(this.#random(), run);
    return await this.#window.open();
  }

  async #checkAndPublish(): Promise<void> {
    const { client, lifecycle } = this.#window;
    assert.deepEqual(await client.topics(), ['orders']);
    const found = await client.read('orders');
    const expectedCount = this.#hasCrashed ? Math.max(this.#savedCount, found.length) : this.#messages.length;
    assert.deepEqual(found, this.#messages.slice(0, expectedCount));
    const value = `step-${this.history.length}`;
    await client.produce('orders', [value]);
    this.#messages = [...found, `${found.length}:${value}`];
    this.#hasCrashed = false;
    if (lifecycle.state === 'onDisk') this.#savedCount = this.#messages.length;
  }

  #pick<const Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }
}
