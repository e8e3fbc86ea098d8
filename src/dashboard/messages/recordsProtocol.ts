/** The messages that the host sends to the Messages view. The view's requests are in `recordsRequests.ts`. */
import type { TimeRange } from '../../messages/buckets.ts';
import type { SchemaInfo } from '../../messages/decoded.ts';
import type { FilterError } from '../../messages/filter.ts';
import type { Unjudged } from '../../messages/unjudged.ts';
import type { Side } from '../../schema/wire.ts';
import type { Draft } from '../publish/publishRequests.ts';
import type { MessagesQuery, RecordPart, RecordPosition } from './recordsRequests.ts';

export type { TimeRange } from '../../messages/buckets.ts';
export type { SchemaInfo } from '../../messages/decoded.ts';
export type { FilterError, RecordsFilter } from '../../messages/filter.ts';
export type { Unjudged } from '../../messages/unjudged.ts';
export type { Side } from '../../schema/wire.ts';

/** To the webview. */
export type MessagesUpdate =
  | { readonly type: 'records'; readonly records: MessagesState }
  | { readonly type: 'recordRows'; readonly rows: RecordRows }
  | { readonly type: 'recordDetail'; readonly detail: RecordDetail | null }
  /** null = nothing to count, or why it could not be counted. */
  | {
      readonly type: 'histogram';
      readonly histogram: Histogram | null;
      readonly error: { readonly name: string; readonly message: string } | null;
    }
  /** A record as the Publish form takes it. */
  | { readonly type: 'draft'; readonly draft: Draft }
  /** What became of a copy, an export or the like; null = nothing to say. */
  | { readonly type: 'recordsResult'; readonly result: MessagesActionResult | null };

export type MessagesPhase =
  /** Nothing is asked for. */
  | 'idle'
  /** The topic does not exist yet. */
  | 'waiting'
  /** What was there when it began is being read. */
  | 'loading'
  /** A range of time has been read: records of it that were written later are being looked for. */
  | 'searching'
  /** All that was there has been read: records show as they come. */
  | 'live'
  /** Everything asked for has been read. */
  | 'ended'
  /** No more is kept: the rest was not read. */
  | 'full'
  | 'cancelled'
  | 'failed';

/** How far the reading is, and how much of it is shown. */
export interface MessagesState {
  readonly query: MessagesQuery;
  readonly phase: MessagesPhase;
  /** Records that have been read, those that have left the list included. */
  readonly read: number;
  /** Records in the list, before the filter. */
  readonly retained: number;
  /** Records in the list that the filter lets through. */
  readonly shown: number;
  /** While loading: the most records there can have been to read when it began. */
  readonly total: number;
  /** Offsets behind a range of time that were not searched for records of it. */
  readonly unsearched: number;
  /** The most records that are kept, and the most bytes. */
  readonly limit: number;
  readonly limitBytes: number;
  /** Records have left the list, or were not read, because of the bound on bytes. */
  readonly isLimitedByBytes: boolean;
  readonly isPaused: boolean;
  /** Held: records that have come since and that the filter lets through. */
  readonly newer: number;
  readonly selected: SelectedRecord | null;
  /** Expressions whose values stand in columns of their own. */
  readonly columns: readonly string[];
  /** Why the filter that was asked for is not the one in force. */
  readonly filterError: FilterError | null;
  /** The filter is being asked about what has been read. */
  readonly filtering: boolean;
  /** null when the filter could judge all that is kept. */
  readonly unevaluated: UnevaluatedRecords | null;
  /** The earliest and the latest timestamp in the list. */
  readonly span: TimeRange | null;
  /** What could not be read as asked, one for each partition at most. */
  readonly problems: readonly MessagesProblem[];
  /** What is wrong with the schema registry or with `.eddy/schemas.json`. */
  readonly schemaProblem: string | null;
}

export interface UnevaluatedRecords {
  readonly count: number;
  /** The commonest first, and not all of them. */
  readonly reasons: readonly Unjudged[];
  /** Only these are shown. */
  readonly only: boolean;
}

export interface SelectedRecord extends RecordPosition {
  /** Where it stands among those shown; -1 when the filter hides it. */
  readonly index: number;
  readonly uncommitted: UncommittedStatus | null;
}

/** The transaction of a record was aborted, or has not ended yet. */
export type UncommittedStatus = 'aborted' | 'open';

export interface MessagesProblem {
  /** null = all of them. */
  readonly partition: number | null;
  /** Kafka's error name. */
  readonly name: string;
  /** What the client says of it; empty where the name and the partition say all. */
  readonly message: string;
  /** Where it is read from instead, when the offset asked for lies outside; else null. */
  readonly offset: number | null;
}

/** A stretch of the list, the newest first. */
export interface RecordRows {
  readonly first: number;
  /** Rows of the whole list. */
  readonly total: number;
  readonly items: readonly RecordRow[];
}

export interface RecordRow extends RecordPosition {
  /** It came a moment ago. */
  readonly isNew: boolean;
  /** -1 = none, as everywhere. */
  readonly timestamp: number;
  /** Shortened; null = no key. */
  readonly key: string | null;
  readonly binaryKey: boolean;
  /** The beginning, in one line: text, or bytes in hex. */
  readonly value: string;
  readonly kind: ValueKind;
  /** Why key or value is not decoded, though it seems to have a schema. */
  readonly undecoded?: { readonly [side in Side]: string | undefined };
  /** What stands in the columns that were added; null = missing. */
  readonly cells: readonly (string | null)[];
  /** To its original topic, since the panel was opened. */
  readonly sentBack: boolean;
  readonly headers: number;
  /** Bytes of key, value and headers. */
  readonly size: number;
  readonly uncommitted: UncommittedStatus | null;
}

export type ValueKind = 'text' | 'binary' | 'tombstone' | 'empty';

export interface RecordDetail extends RecordPosition {
  readonly timestamp: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly size: number;
  /** Records in the batch, as stored. */
  readonly batchRecords: number;
  readonly batchBytes: number;
  readonly codec: string;
  readonly leaderEpoch: number;
  readonly transactional: boolean;
  readonly key: RecordBytes | null;
  /** A value may be null. */
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
  /** Of a dead letter, when its headers say so. */
  readonly originalTopic: string | null;
  /** Headers beyond those that are sent. */
  readonly moreHeaders: number;
  /** null = tombstone. */
  readonly value: RecordBytes | null;
}

export interface RecordBytes {
  /** All of it, or the first 256 KB. */
  readonly bytes: Uint8Array;
  readonly size: number;
  /** False when it is no UTF-8 text. */
  readonly text: boolean;
  /** Absent where nothing says that it has a schema. */
  readonly decoding?: RecordDecoding;
}

export interface RecordDecoding {
  readonly schema: SchemaInfo | null;
  /** null where there is a reason. */
  readonly json: RecordBytes | null;
  readonly reason: string | null;
  readonly unknownFields: number;
}

/** Records per stretch of time, from the offsets at its borders: nothing is read for it. */
export interface Histogram {
  readonly topic: string;
  readonly from: number;
  /** Milliseconds of a bucket. */
  readonly stepMs: number;
  readonly counts: readonly number[];
  /** The right edge is now, and moves. */
  readonly live: boolean;
  /** Records that are not in it because their timestamps are far from the others. */
  readonly outliers: number;
}

export type MessagesActionResult =
  | { readonly kind: 'copied'; readonly part: RecordPart }
  | { readonly kind: 'gone' }
  | { readonly kind: 'exporting'; readonly done: number; readonly total: number }
  | { readonly kind: 'exported'; readonly count: number; readonly file: string }
  | { readonly kind: 'exportFailed'; readonly message: string };
