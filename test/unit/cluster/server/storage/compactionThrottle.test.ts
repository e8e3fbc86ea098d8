/** Tests how many writes of compactions a response can have to wait for. */
import assert from 'node:assert/strict';
import type { CleaningRound } from '../../../../../src/cluster/broker/log/cleaningRound.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import {
  appendKeyed,
  compactedLog,
  keyedBatch,
  readKeyedRecords,
} from '../../broker/log/compactionHelpers.ts';
import { startRound } from './cleanOnDisk.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const topic = { id: 'KhO9arq8kuLj1Hsp48vkng', name: 'state' };
const nodeIds = [1, 2, 3];

describe('the compactions of several brokers on disk', () => {
  let persistence: Persistence;
  let logs: readonly Log[];
  afterEach(() => persistence.close());
  const directory = temporaryDirectory();
  const countRecords = (): string => logs.map((log) => readKeyedRecords(log).length).join(' ');

  async function startRounds(...segments: readonly string[]): Promise<readonly CleaningRound[]> {
    persistence = await Persistence.open({ directory: directory(), flush: 'os' }, nodeIds, () => {});
    logs = nodeIds.map((nodeId) => persistence.disk(nodeId).openLog(topic, 0, compactedLog().configs).log);
    for (const log of logs) appendKeyed(log, ...segments.map((pairs) => keyedBatch(pairs)));
    return logs.map(startRound);
  }

  async function stepAndWrite(rounds: readonly CleaningRound[], stepCount: number): Promise<void> {
    for (let step = 0; step < stepCount; step++) for (const round of rounds) round.step();
    persistence.startWriting();
    await persistence.written();
  }

  for (const stepCount of [1, 20]) {
    it(`replace one segment at a time and alternate, with a write after every ${stepCount} steps`, async () => {
      const rounds = await startRounds('a:1 a:2', 'b:1 b:2', 'c:1');
      for (const expected of ['4 5 5', '4 4 5', '4 4 4', '3 4 4', '3 3 4', '3 3 3']) {
        await stepAndWrite(rounds, stepCount);
        assert.equal(countRecords(), expected);
      }
    });
  }

  it('write one checkpoint at a time if no segment changes', async () => {
    await stepAndWrite(await startRounds('a:1', 'b:1', 'c:1'), 20);
    assert.deepEqual(
      logs.map((log) => log.firstDirtyOffset),
      [2, 0, 0],
    );
  });

  it('continue after the waiting brokers have stopped', async () => {
    const rounds = await startRounds('a:1 a:2', 'b:1 b:2', 'c:1');
    await stepAndWrite(rounds, 20);
    await stepAndWrite(rounds.slice(0, 1), 20);
    assert.equal(countRecords(), '3 5 5');
  });
});
