/** Runs the scan of the `read` command, which ends at the offsets that were current at its start. */
import { UsageError } from '../../base/errors.ts';
import type { ReadPlan, ReadService } from '../../client/consume/readPlan.ts';
import { findKeyPartitions, listKeyEncodings } from '../../client/search/keyPartitions.ts';
import { MessageSelection } from '../../client/search/messageSelection.ts';
import type { ScanRequest, ScanResult } from '../../client/search/scanRequest.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { printError } from '../common/output.ts';
import { LatestPerKey, maxLatestMebibytes } from './latestPerKey.ts';
import type { ReadArguments } from './readArguments.ts';
import { scanWithProgress } from './scanWithProgress.ts';
import { SplitKeys } from './splitKeys.ts';

export interface ReadPipeline extends Pick<ScanRequest, 'prefilter' | 'select' | 'onMatches'> {
  /** Returns true if no more messages will be selected. */
  isFull(): boolean;
}

const recordsPerWrite = 1_000;

export function scanMessages(
  service: ReadService,
  plan: ReadPlan,
  query: ReadArguments,
  pipeline: ReadPipeline,
): Promise<ScanResult> {
  if (query.latestPerKey) return scanLatestPerKey(service, plan, query, pipeline);
  if (query.key === undefined) return scan(service, plan, pipeline);
  return scan(service, plan, pipeline, findKeyPartitions(plan.partitionCounts, listKeyEncodings(query.key)));
}

/** Selects and prints messages that do not come from a scan. Returns false if the pipeline is full. */
export async function runPipeline(
  pipeline: ReadPipeline,
  records: readonly StoredRecord[],
): Promise<boolean> {
  await pipeline.onMatches(await pipeline.select(records));
  return !pipeline.isFull();
}

function scan(
  service: ReadService,
  { ranges }: ReadPlan,
  { isFull, ...steps }: ReadPipeline,
  firstPartitions?: ScanRequest['firstPartitions'],
): Promise<ScanResult> {
  const stop = new AbortController();
  return scanWithProgress(service, {
    ...steps,
    ranges,
    order: 'oldestFirst',
    firstPartitions,
    isStreaming: true,
    signal: stop.signal,
    select: async (candidates) => {
      const matches = await steps.select(candidates);
      if (matches.length === 0 && isFull()) stop.abort();
      return matches;
    },
    onMatches: async (matches) => {
      await steps.onMatches(matches);
      if (isFull()) stop.abort();
    },
  });
}

/**
 * Delivers only the last message of each key within the time range. The filters apply afterwards, so that an
 * outdated value never appears as the latest one.
 * @throws {UsageError} if the messages do not fit in memory
 */
async function scanLatestPerKey(
  service: ReadService,
  plan: ReadPlan,
  query: ReadArguments,
  pipeline: ReadPipeline,
): Promise<ScanResult> {
  const timeRange = new MessageSelection({
    ...query,
    tests: [],
    key: undefined,
    where: undefined,
    max: Number.POSITIVE_INFINITY,
  });
  const latest = new LatestPerKey();
  const splitKeys = new SplitKeys();
  const result = await scan(service, plan, {
    select: (records) => timeRange.select(records),
    onMatches: (records) => {
      latest.add(records);
      splitKeys.add(records);
    },
    isFull: () => latest.isOverLimit || timeRange.isFull,
  });
  if (latest.isOverLimit)
    throw new UsageError(
      `--latest-per-key needs more than ${maxLatestMebibytes} MiB for these keys. Read fewer with --partition or --from`,
    );
  if (latest.keylessCount > 0) printError(`messages without a key were skipped: ${latest.keylessCount}`);
  const { records } = latest;
  for (const warning of splitKeys.listWarnings(records)) printError(warning);
  for (let start = 0; start < records.length; start += recordsPerWrite)
    if (!(await runPipeline(pipeline, records.slice(start, start + recordsPerWrite)))) break;
  return result;
}
