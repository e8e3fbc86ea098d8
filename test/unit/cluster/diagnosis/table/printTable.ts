/** Prints the grades of the client table. With patterns as arguments, it prints those cells' timelines. */
import { judgeCell } from './judgeCell.ts';
import { readRecording, selectCells } from './recording.ts';

const patterns = process.argv.slice(2);
const counts = { right: 0, unknown: 0, false: 0 };
const rows: Record<string, Record<string, string>> = {};
for (const cell of selectCells(patterns)) {
  const judgement = judgeCell(readRecording(cell));
  counts[judgement.grade]++;
  rows[cell.situation] = { ...rows[cell.situation], [cell.client]: judgement.grade };
  if (patterns.length > 0) console.log(judgement.describe());
  else if (judgement.grade !== 'right') console.log(judgement.summary);
}
console.table(rows);
console.log(counts);
