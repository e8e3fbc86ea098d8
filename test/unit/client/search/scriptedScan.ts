/** Runs the scanner without a cluster. A script plays the part of each reading. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ClusterService, ReadHandlers, ReadOptions } from '../../../../src/client/clusterService.ts';
import type { BoundedRange } from '../../../../src/client/consume/readRanges.ts';
import { scanRanges } from '../../../../src/client/search/scanRanges.ts';
import type { ScanRequest, ScanResult } from '../../../../src/client/search/scanRequest.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';

export interface ScriptedReading extends Required<ReadHandlers> {
  readonly options: ReadOptions;
  readonly ranges: readonly BoundedRange[];
  isClosed: boolean;
}

/** The ranges end when the script returns, unless the reading was closed. */
export type ReadScript = (reading: ScriptedReading) => unknown;

interface ScriptedResult extends ScanResult {
  readonly matches: readonly StoredRecord[];
  readonly readings: readonly ScriptedReading[];
}

/** Turns an endless loop into a failure. */
const maxReadings = 200;

export function range(partition: number, offset: number, until: number, topic = 'orders'): BoundedRange {
  return { topic, partition, offset, until };
}

export function formatRanges(ranges: readonly BoundedRange[]): string {
  return ranges.map(({ partition, offset, until }) => `${partition}:${offset}-${until}`).join(' ');
}

export function formatPositions(records: readonly StoredRecord[]): string {
  return records.map(({ partition, offset }) => `${partition}:${offset}`).join(' ');
}

/** Returns a script that delivers the requested records, one partition after the other. */
export function serve(records: readonly StoredRecord[]): ReadScript {
  return async ({ ranges, onRecords }) => {
    for (const { topic, partition, offset, until } of ranges) {
      const log = records.filter((record) => record.topic === topic && record.partition === partition);
      await onRecords(log.filter((record) => record.offset >= offset && record.offset < until));
    }
  };
}

export function createRead(script: ReadScript, readings: ScriptedReading[] = []): ClusterService['read'] {
  return async (options, handlers) => {
    const reading = { ...handlers, options, ranges: options.ranges, isClosed: false } as ScriptedReading;
    if (readings.push(reading) > maxReadings) throw new Error('The scan does not end.');
    const done = nextTurn().then(async () => {
      await script(reading);
      if (reading.isClosed) return;
      for (const ended of reading.ranges) handlers.onEnd?.(ended);
    });
    const close = async (): Promise<void> => {
      reading.isClosed = true;
    };
    return { done, close, pause() {}, resume() {} };
  };
}

/** By default, every message matches, and the oldest is first. */
export async function runScan(
  request: Pick<ScanRequest, 'ranges'> & Partial<ScanRequest>,
  script: ReadScript = () => undefined,
): Promise<ScriptedResult> {
  const matches: StoredRecord[] = [];
  const readings: ScriptedReading[] = [];
  const result = await scanRanges(
    { read: createRead(script, readings) },
    { order: 'oldestFirst', select: (all) => all, onMatches: (found) => matches.push(...found), ...request },
  );
  return { ...result, matches, readings };
}
