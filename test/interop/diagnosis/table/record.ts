/** `npm run record:clients -- [PATTERN...]`: records the matching cells of the client table again. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorMessage } from '../../../../src/base/errors.ts';
import '../../../kafkaJsWarning.ts';
import {
  type Cell,
  formatCell,
  type Recording,
  selectCells,
  writeRecordingFile,
} from '../../../unit/cluster/diagnosis/table/recording.ts';
import { buildSorter, type Service } from '../sorters.ts';
import { recordCell } from './situations.ts';

const selected = selectCells(process.argv.slice(2));
if (selected.length === 0) throw new Error('No cell matches. A cell has a name such as kafkajs.slow-1.');
const folder = await mkdtemp(join(tmpdir(), 'eddy-table-'));
try {
  for (const client of new Set(selected.map((cell) => cell.client))) {
    const service = await buildSorter(client, folder);
    const column = selected.filter((cell) => cell.client === client);
    const recordings = await Promise.all(column.map((cell) => record(cell, service)));
    // Writing blocks this thread, which also runs the brokers, so it waits for the last cell.
    for (const recording of recordings)
      if (recording !== undefined) writeRecordingFile(formatCell(recording), recording);
  }
} finally {
  await rm(folder, { recursive: true, force: true, maxRetries: 3 });
}
process.exit();

async function record(cell: Cell, service: Service): Promise<Recording | undefined> {
  try {
    const recording = await recordCell(cell, service);
    console.log(`Recorded ${formatCell(cell)}.`);
    return recording;
  } catch (error) {
    console.error(`Could not record ${formatCell(cell)}: ${errorMessage(error)}`);
    process.exitCode = 1;
    return undefined;
  }
}
