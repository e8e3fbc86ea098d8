/** Runs an export: prompts for the scope and the file, writes the records, and reports the result. */
import { errorMessage } from '../../base/errors.ts';
import { isTopicList } from '../../base/topicList.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { type ExportFormat, type ExportTarget, writeRecords } from './exportRecords.ts';
import type { MessagesActionResult } from './messagesProtocol.ts';

export type ExportScope = 'shown' | 'all' | 'selected';

/** The number of records in each export scope. */
export interface ExportChoices {
  /** A name, or a list of names and patterns. */
  readonly topic: string;
  readonly shown: number;
  readonly all: number;
  readonly selected: RecordLocation | undefined;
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

interface ExportableRecords {
  readonly topic: string;
  readonly all: readonly StoredRecord[];
  readonly shown: readonly StoredRecord[];
  readonly selected: StoredRecord | undefined;
}

/** Exports the lists as they were at the time of the call. Reports failures as a result, and never throws. */
export async function runExport(
  records: ExportableRecords,
  choose: (choices: ExportChoices) => Promise<OpenExport | undefined>,
  report: (result: MessagesActionResult) => void,
): Promise<void> {
  const { topic, all, shown, selected } = records;
  try {
    const target = await choose({ topic, all: all.length, shown: shown.length, selected });
    if (target === undefined) {
      return;
    }
    const scopes = { all, shown, selected: selected === undefined ? [] : [selected] };
    const recordsToExport = scopes[target.scope];
    try {
      const onProgress = (done: number): void =>
        report({ kind: 'exporting', done, total: recordsToExport.length });
      await writeRecords(recordsToExport, target.format, target, onProgress, isTopicList(topic));
    } finally {
      await target.close();
    }
    report({ kind: 'exported', count: recordsToExport.length, file: target.name });
  } catch (error) {
    report({ kind: 'exportFailed', message: errorMessage(error) });
  }
}
