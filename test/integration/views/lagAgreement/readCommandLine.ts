/** Reads the lag from the JSON of the commands. They run in this process, because a new one is too slow. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { groupCommand } from '../../../../src/cli/admin/groupCommand.ts';
import { groupsCommand } from '../../../../src/cli/admin/groupsCommand.ts';
import type { ShownLag, ViewReading } from './findViolations.ts';

interface JsonRow {
  readonly group: string;
  readonly topic?: string | null;
  readonly partition?: number | null;
  readonly lag?: number | null;
  readonly waiting: number | null;
  readonly approximate: boolean;
  readonly offsets?: readonly JsonRow[];
}

export async function readCommandLine(address: string): Promise<readonly ViewReading[]> {
  const options = ['--bootstrap-servers', address, '--format', 'json'];
  const listed = await captureRows(() => groupsCommand(options));
  const described: JsonRow[] = [];
  for (const group of new Set(listed.map((row) => row.group)))
    for (const total of await captureRows(() => groupCommand(['describe', group, ...options])))
      described.push(total, ...(total.offsets ?? []).map((row) => ({ ...row, group })));
  return [
    { view: 'eddy groups', levels: ['partition'], lags: listed.flatMap(toLags) },
    { view: 'eddy group describe', levels: ['group', 'partition'], lags: described.flatMap(toLags) },
  ];
}

/** A row with a commit has two lags: the waiting messages, and the difference of the offsets. */
function toLags({ group, topic, partition, lag, waiting, approximate }: JsonRow): readonly ShownLag[] {
  const scope = { group, topic: topic ?? undefined, partition: partition ?? undefined };
  const lags = [{ ...scope, lag: waiting ?? undefined, isApproximate: approximate }];
  if (typeof lag === 'number') lags.push({ ...scope, lag, isApproximate: false });
  return lags;
}

async function captureRows(run: () => Promise<number>): Promise<readonly JsonRow[]> {
  let output = '';
  const write = mock.method(process.stdout, 'write', (text: string, onWritten?: () => void) => {
    output += text;
    onWritten?.();
    return true;
  });
  assert.equal(await run().finally(() => write.mock.restore()), 0);
  return output
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}
