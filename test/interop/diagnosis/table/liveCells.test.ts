/** Records a few short cells of the client table, which shows that the recorder still matches the brokers. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { judgeCell } from '../../../unit/cluster/diagnosis/table/judgeCell.ts';
import { type Cell, formatCell, type Recording } from '../../../unit/cluster/diagnosis/table/recording.ts';
import { isInstalled } from '../../clients/command.ts';
import { buildSorter } from '../sorters.ts';
import { recordCell } from './situations.ts';

/** The longest cells start first. */
const liveCells: Cell[] = [
  { client: 'librdkafka', situation: 'killed' },
  { client: 'kafkajs', situation: 'stopped' },
  { client: 'kafka-python', situation: 'caught-up' },
];
const hasGo = await isInstalled('go', 'version');
if (hasGo) liveCells.push({ client: 'sarama', situation: 'slow-1' });

describe('the diagnosis of running clients', function () {
  this.timeout(600_000);
  const recordings = new Map<Cell, Promise<Recording>>();
  let folder: string;

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-table-'));
    for (const cell of liveCells)
      recordings.set(cell, recordCell(cell, await buildSorter(cell.client, folder)));
    await Promise.allSettled(recordings.values());
  });
  after(() => rm(folder, { recursive: true, force: true, maxRetries: 3 }));

  if (!hasGo) it.skip('is right for Sarama');
  for (const cell of liveCells) {
    it(`is right for ${formatCell(cell)}`, async () => {
      const judgement = judgeCell((await recordings.get(cell)) ?? assert.fail());
      assert.equal(judgement.grade, 'right', judgement.describe());
    });
  }
});
