/** Runs an export: prompts for the scope and the file, writes the records, and reports the result. */
import { errorMessage } from '../../../base/errors.ts';
import { isTopicList } from '../../../base/kafka/topicList.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { type ExportFormat, type ExportTarget, ExportWriter, writeRecords } from './exportRecords.ts';
import type { MessagesActionResult } from './messagesProtocol.ts';

export type ExportScope = 'shown' | 'all' | 'selected' | 'matches' | 'topic';

/** All matches of a search or all messages of a topic, which need not fit in memory. */
export interface MatchSource {
  readonly includesUncommitted: boolean;
  read(
    write: (matches: readonly StoredRecord[]) => Promise<void>,
    onProgress: (fraction: number) => void,
    signal: AbortSignal | undefined,
  ): Promise<{ readonly hasDeleted: boolean }>;
}

/** The number of records in each export scope. */
export interface ExportChoices {
  /** A name, or a list of names and patterns. */
  readonly topic: string;
  readonly shown: number;
  readonly all: number;
  readonly selected: RecordLocation | undefined;
  /** True if a search can have more matches than the list. */
  readonly hasMoreMatches?: boolean;
  readonly canReadTopic?: boolean;
  /** The number of messages that a paused list does not show yet. */
  readonly newer?: number;
}

interface RecordLocation {
  readonly partition: number;
  readonly offset: number;
}

export interface OpenExport extends ExportTarget {
  readonly scope: ExportScope;
  readonly format: ExportFormat;
  /** The file name to show to the user. */
  readonly name: string;
  close(): Promise<void>;
}

export interface ExportableRecords {
  readonly topic: string;
  readonly all: readonly StoredRecord[];
  readonly shown: readonly StoredRecord[];
  readonly selected: StoredRecord | undefined;
  readonly matches?: MatchSource | undefined;
  readonly wholeTopic?: MatchSource | undefined;
  readonly newer?: number;
  /** Cancels the export of `matches` or `wholeTopic`. */
  readonly signal?: AbortSignal;
}

/** Exports the lists as they were at the time of the call. Reports failures as a result, and never throws. */
export async function runExport(
  records: ExportableRecords,
  choose: (choices: ExportChoices) => Promise<OpenExport | undefined>,
  report: (result: MessagesActionResult) => void,
): Promise<void> {
  const { topic, all, shown, selected, newer = 0 } = records;
  const canReadTopic = records.wholeTopic !== undefined;
  const hasMoreMatches = records.matches !== undefined;
  try {
    const target = await choose({
      topic,
      all: all.length,
      shown: shown.length,
      selected,
      hasMoreMatches,
      canReadTopic,
      newer,
    });
    if (target === undefined) return;
    report(await writeScope(records, target, report).finally(() => target.close()));
  } catch (error) {
    report({ kind: 'exportFailed', message: errorMessage(error) });
  }
}

async function writeScope(
  { topic, all, shown, selected, matches, wholeTopic, signal }: ExportableRecords,
  target: OpenExport,
  report: (result: MessagesActionResult) => void,
): Promise<MessagesActionResult> {
  const { scope, format, name: file } = target;
  const includesTopic = isTopicList(topic);
  if (scope === 'matches' || scope === 'topic') {
    const source = scope === 'topic' ? wholeTopic : matches;
    if (source === undefined) throw new Error(`The export scope "${scope}" is not available.`);
    const { includesUncommitted } = source;
    // The CSV header is written first, and any later match can be decoded.
    const writer = new ExportWriter(target, {
      format,
      includesTopic,
      includesUncommitted,
      includesDecoded: true,
    });
    const { hasDeleted } = await source.read(
      (records) => writer.write(records),
      (fraction) => report({ kind: 'exportingMatches', count: writer.count, fraction }),
      signal,
    );
    await writer.end();
    if (signal?.aborted) return { kind: 'exportCancelled', count: writer.count, file };
    return { kind: hasDeleted ? 'exportIncomplete' : 'exported', count: writer.count, file };
  }
  const records = { all, shown, selected: selected === undefined ? [] : [selected] }[scope];
  const onProgress = (done: number): void => report({ kind: 'exporting', done, total: records.length });
  await writeRecords(inPartitionOrder(records), format, target, onProgress, includesTopic);
  return { kind: 'exported', count: records.length, file };
}

/**
 * Sorts the records of each partition by offset, within the places that the partition has in the list. A list
 * is sorted by timestamps, which can fall, and a copy must end with the latest value of each key.
 */
function inPartitionOrder(records: readonly StoredRecord[]): readonly StoredRecord[] {
  const toKey = ({ topic, partition }: StoredRecord): string => `${topic} ${partition}`;
  const stacks = new Map<string, StoredRecord[]>(records.map((record) => [toKey(record), []]));
  for (const record of records.toSorted((left, right) => right.offset - left.offset))
    stacks.get(toKey(record))?.push(record);
  return records.map((record) => stacks.get(toKey(record))?.pop() ?? record);
}
