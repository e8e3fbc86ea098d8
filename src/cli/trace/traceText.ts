/** Formats the timeline of a trace as text or as JSON lines. */

import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { measureElapsedMs } from '../../client/trace/measureElapsedMs.ts';
import type { TraceStep } from '../../client/trace/traceValue.ts';
import { toJsonString } from '../../formats/messages/jsonLines/jsonLine.ts';
import type { TerminalInfo } from '../common/output.ts';
import { formatTimeSpan } from '../common/table.ts';
import { writeJsonWithHistory } from '../read/historyText.ts';
import { createTextFormatter } from '../read/messageText.ts';

/** Each line is a line of `read` with more columns after the time. */
export function formatTraceText(steps: readonly TraceStep[], terminal: TerminalInfo | undefined): string {
  const rows = steps.map(({ record, matchedIn, isPossiblyUnrelated }, index) => {
    const place = escapeUnprintable(matchedIn) + (isPossiblyUnrelated ? ' (possibly unrelated)' : '');
    const cells = [formatElapsed(measureElapsedMs(steps, index)), place, record.topic];
    return [record, cells] as const;
  });
  const cellsByRecord = new Map(rows);
  const format = createTextFormatter(terminal, (record) => cellsByRecord.get(record) ?? []);
  return format([...cellsByRecord.keys()]);
}

export function formatTraceJson(steps: readonly TraceStep[]): string {
  const lines = steps.map(({ record, matchedIn, isPossiblyUnrelated }, index) => {
    let step = `"elapsedMs":${measureElapsedMs(steps, index) ?? null},"matchedIn":${toJsonString(matchedIn)}`;
    if (isPossiblyUnrelated) step += ',"isPossiblyUnrelated":true';
    return `{"topic":${toJsonString(record.topic)},${step},${writeJsonWithHistory(record).slice(1)}\n`;
  });
  return lines.join('');
}

function formatElapsed(elapsedMs: number | undefined): string {
  return elapsedMs === undefined ? '-' : `+${formatTimeSpan(elapsedMs)}`;
}
