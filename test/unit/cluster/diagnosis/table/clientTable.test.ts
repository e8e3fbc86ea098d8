/** Replays the recordings of real clients, and compares the diagnosis with what the programs really did. */
// @slow

import assert from 'node:assert/strict';
import { type Judgement, judgeCell } from './judgeCell.ts';
import { type Cell, cells, formatCell, readRecording } from './recording.ts';

/** These recordings end before the five minutes that a batch may take. */
const shortHangs = [
  'spring-record.blocked',
  'spring-batch.blocked',
  'streams.blocked',
  'librdkafka.blocked',
  'kafka-python.blocked',
  'sarama.blocked',
  'sarama.failing',
];
/** The requests in these recordings do not reveal the rate or the failure. */
const hiddenOutcomes = [
  'spring-batch.failing',
  'streams.slow-3',
  'kafkajs.slow-3',
  'kafkajs.slow-5',
  'kafkajs.failing',
  'kafkajs.uneven-burst',
];

describe('the diagnosis of real clients', () => {
  const judgements = new Map<Cell, Judgement>();
  const judge = (cell: Cell): Judgement => {
    const judgement = judgements.get(cell) ?? judgeCell(readRecording(cell));
    judgements.set(cell, judgement);
    return judgement;
  };
  after(() => judgements.clear());

  for (const cell of cells) {
    it(`shows nothing false for ${formatCell(cell)}`, () => {
      const judgement = judge(cell);
      if (judgement.grade === 'false') assert.fail(judgement.describe());
    });
  }

  it('leaves exactly the listed cells unknown', () => {
    const unknown = cells.filter((cell) => judge(cell).grade === 'unknown').map(formatCell);
    assert.deepEqual(unknown.sort(), [...shortHangs, ...hiddenOutcomes].sort());
  });

  it('shows a hang as slow or blocked before its warning is due', () => {
    for (const cell of cells)
      if (shortHangs.includes(formatCell(cell))) assert.match(judge(cell).summary, /: slow or blocked/);
  });
});
