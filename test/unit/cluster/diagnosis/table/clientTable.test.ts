/** Replays the recordings of real clients, and compares the diagnosis with what the programs really did. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { type Judgement, judgeCell } from './judgeCell.ts';
import { type Cell, cells, formatCell, getRecordingPath, readRecording } from './recording.ts';

describe('the diagnosis of real clients', () => {
  const recorded = cells.filter((cell) => existsSync(getRecordingPath(cell)));
  const judgements = new Map<Cell, Judgement>();
  const judge = (cell: Cell): Judgement => {
    const judgement = judgements.get(cell) ?? judgeCell(readRecording(cell));
    judgements.set(cell, judgement);
    return judgement;
  };
  after(() => judgements.clear());

  for (const cell of recorded) {
    it(`shows nothing false for ${formatCell(cell)}`, () => {
      const judgement = judge(cell);
      if (judgement.grade === 'false') assert.fail(judgement.describe());
    });
  }

  it('leaves at most one in ten cells unknown', () => {
    const unknown = recorded.map(judge).filter(({ grade }) => grade === 'unknown');
    assert.ok(unknown.length <= cells.length / 10, unknown.map(({ summary }) => summary).join('\n'));
  });
});
