/** Replays the recordings of real clients, and compares the diagnosis with what the programs really did. */
import assert from 'node:assert/strict';
import { type Judgement, judgeCell } from './judgeCell.ts';
import { type Cell, cells, formatCell, readRecording } from './recording.ts';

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

  // The recordings of a hang end before its warning is due, so most of them are unknown.
  it('leaves at most one in seven cells unknown', () => {
    const unknown = cells.map(judge).filter(({ grade }) => grade === 'unknown');
    assert.ok(unknown.length <= cells.length / 7, unknown.map(({ summary }) => summary).join('\n'));
  });
});
