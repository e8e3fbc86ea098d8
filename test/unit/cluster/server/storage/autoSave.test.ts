import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  AutoSave,
  maxAutoSaveMebibytes,
  maxAutoSaveReplicas,
} from '../../../../../src/cluster/server/storage/autoSave.ts';
import type { DataSize } from '../../../../../src/cluster/server/storage/dataTracker.ts';

const small: DataSize = { messageBytes: 1, internalBytes: 1, replicaCount: 1 };
const maxBytes = maxAutoSaveMebibytes * 2 ** 20;

describe('AutoSave', () => {
  let autoSave: AutoSave;
  let version: number;
  let seconds: number;
  let size: DataSize;
  let result: Promise<boolean>;
  let saveTimes: number[];
  let lines: string[];

  beforeEach(() => {
    mock.timers.enable({ apis: ['setInterval'] });
    version = 0;
    seconds = 0;
    size = small;
    result = Promise.resolve(true);
    saveTimes = [];
    lines = [];
    autoSave = new AutoSave({
      isEnabled: () => true,
      readVersion: () => version,
      measure: () => size,
      save: () => {
        saveTimes.push(seconds);
        return result;
      },
      log: (line) => lines.push(line),
    });
  });
  afterEach(() => mock.timers.reset());

  /** The data changes at second 0, and then at the given interval. */
  async function runUntil(
    endSeconds: number,
    changeIntervalSeconds = Number.POSITIVE_INFINITY,
  ): Promise<void> {
    while (seconds < endSeconds) {
      if (seconds % changeIntervalSeconds === 0) version++;
      seconds += 5;
      mock.timers.tick(5_000);
      await nextTurn();
    }
  }

  it('saves once, in the first pause after a change', async () => {
    await runUntil(700);
    assert.deepEqual([saveTimes, lines], [[10], []]);
  });

  it('saves every five minutes without a pause, until it is disposed', async () => {
    await runUntil(700, 5);
    autoSave.dispose();
    await runUntil(1_000, 5);
    assert.deepEqual(saveTimes, [300, 600]);
  });

  it('saves a larger cluster less often', async () => {
    await runUntil(40, 10);
    size = { messageBytes: maxBytes, internalBytes: maxBytes, replicaCount: maxAutoSaveReplicas };
    await runUntil(300, 10);
    assert.deepEqual(saveTimes, [10, 30, 50, 290]);
  });

  it('waits for a slow save, and then saves the changes that it has missed', async () => {
    let finish = (_isSaved: boolean): void => {};
    result = new Promise((resolve) => {
      finish = resolve;
    });
    await runUntil(100, 50);
    finish(true);
    await nextTurn();
    await runUntil(200);
    assert.deepEqual(saveTimes, [10, 105]);
  });

  it('repeats a cancelled save', async () => {
    result = Promise.resolve(false);
    await runUntil(30);
    assert.deepEqual([saveTimes, lines], [[10, 30], []]);
  });

  for (const excess of [{ messageBytes: maxBytes + 1 }, { replicaCount: maxAutoSaveReplicas + 1 }]) {
    it(`logs once that ${Object.keys(excess)} exceeds the limit, and resumes below it`, async () => {
      size = { ...small, ...excess };
      await runUntil(400);
      size = small;
      await runUntil(700);
      assert.deepEqual(saveTimes, [490]);
      assert.match(lines[0] ?? '', /not saved automatically.*more than/);
      assert.deepEqual(lines.slice(1), ['the cluster is saved automatically again']);
    });
  }
});
