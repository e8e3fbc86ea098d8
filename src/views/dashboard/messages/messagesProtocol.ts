/**
 * The messages that the host sends to the Messages view. The view's requests are in `messagesRequests.ts`.
 */

import type { Completeness } from '../../../base/kafka/completeness.ts';
import type { Removal } from '../../../cluster/diagnosis/describeRemoval.ts';
import type { TimeRange } from '../../../formats/messages/buckets.ts';
import type { SchemaInfo } from '../../../formats/messages/decoded.ts';
import type { EvaluationFailure, FilterWarning } from '../../../formats/messages/filter/evaluationFailure.ts';
import type { FilterError } from '../../../formats/messages/filter/filter.ts';
import type { MatchRange } from '../../../formats/messages/filter/jsonFragment.ts';
import type { ChangeOperation } from '../../../formats/messages/summarizeSide.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import type { Draft } from '../publish/publishRequests.ts';
import type { SubsetGap } from './deliveries/deliveriesProtocol.ts';
import type { MessagesQuery, RecordPart, RecordPosition } from './messagesRequests.ts';
import type { SearchState } from './search/searchProtocol.ts';

export type { TimeRange } from '../../../formats/messages/buckets.ts';
export type { SchemaInfo } from '../../../formats/messages/decoded.ts';
export type { EvaluationFailure, FilterWarning } from '../../../formats/messages/filter/evaluationFailure.ts';
export type { FilterError, MessageFilter } from '../../../formats/messages/filter/filter.ts';
export type { ChangeOperation } from '../../../formats/messages/summarizeSide.ts';
export type { RecordSide } from '../../../formats/schema/wire.ts';
export type { SearchState } from './search/searchProtocol.ts';

/** A message from the host to the Messages view. */
export type MessagesUpdate =
  | { readonly type: 'records'; readonly records: MessagesState }
  | { readonly type: 'recordRows'; readonly rows: RecordRows }
  | { readonly type: 'recordDetail'; readonly detail: RecordDetail | null }
  /** The matches in the last `recordDetail`. null if no text is searched. */
  | { readonly type: 'recordMatches'; readonly matches: DetailMatches | null }
  /** The broker has acknowledged at least one message of Send Back. */
  | { readonly type: 'recordsSentBack' }
  /** `histogram` is null if there is nothing to count. `error` is set if counting failed. */
  | {
      readonly type: 'histogram';
      readonly histogram: Histogram | null;
      readonly error: { readonly name: string; readonly message: string } | null;
    }
  /** A record to load into the Publish form. */
  | { readonly type: 'draft'; readonly draft: Draft }
  /** The result of an action such as a copy or an export. null clears it. */
  | { readonly type: 'recordsResult'; readonly result: MessagesActionResult | null };

export type MessagesPhase =
  /** There is no query. */
  | 'idle'
  /** None of the topics exists yet. */
  | 'waiting'
  /** The existing records are being read. */
  | 'loading'
  /**
   * The offsets of the time range have been read. Later offsets are being searched, because they can also
   * hold records with timestamps in that range.
   */
  | 'searching'
  /** All existing records have been read. New records appear as they arrive. */
  | 'live'
  /** All requested records have been read. */
  | 'ended'
  /** The limit was reached, and the remaining records were not read. */
  | 'full'
  | 'cancelled'
  | 'failed';

/** The progress of reading and the state of the list. */
export interface MessagesState {
  readonly query: MessagesQuery;
  readonly topics: TopicMatches;
  readonly phase: MessagesPhase;
  /** The number of records read, including evicted ones. */
  readonly read: number;
  /** The number of records in the list, before filtering. */
  readonly retained: number;
  /** The number of records in the list that match the filter. */
  readonly shown: number;
  /** An upper bound of the number of records to load, computed when reading started. */
  readonly total: number;
  /**
   * The number of offsets after the time range that were not searched. They may still hold records with
   * timestamps in that range.
   */
  readonly unsearched: number;
  /** True if an open transaction hid messages from the query when its end offsets were last read. */
  readonly hasOpenTransaction: boolean;
  /** Set if all messages of the query's topics were removed. */
  readonly removal?: Removal | undefined;
  /** The maximum number of retained records. `limitBytes` is their maximum total size. */
  readonly limit: number;
  readonly limitBytes: number;
  /** True if the size limit caused records to be evicted or not read. */
  readonly isLimitedByBytes: boolean;
  /** True if any limit caused records to be evicted. */
  readonly hasEvicted: boolean;
  readonly subsetGap: SubsetGap | null;
  /** True if the topics can have messages that are not loaded, and that a search would cover. */
  readonly isPartial: boolean;
  /** While it is set, the list has the matches of the search instead of the loaded records. */
  readonly search: SearchState | null;
  readonly isPaused: boolean;
  /** The number of matching records that arrived while the list was paused. */
  readonly newer: number;
  readonly selected: SelectedRecord | null;
  /** True if a topic has several message types, so that the table has a column for them. */
  readonly hasTypes: boolean;
  readonly hasDeadLetters?: boolean;
  /** The expressions of the custom columns. */
  readonly columns: readonly string[];
  /** The validation error of the requested filter. While it is set, the previous filter stays active. */
  readonly filterError: FilterError | null;
  /** True while the filter is being applied to the records that were already read. */
  readonly filtering: boolean;
  /** null if the filter could evaluate all retained records. */
  readonly unevaluated: UnevaluatedRecords | null;
  readonly filterWarnings: readonly FilterWarning[];
  /** The expression to offer for a text filter that matches nothing. */
  readonly suggestion?:
    | { readonly text: string; readonly expression: string; readonly alternative: string | undefined }
    | undefined;
  /** The earliest and latest timestamps in the list. */
  readonly span: TimeRange | null;
  /** Read errors, at most one per partition. */
  readonly problems: readonly MessagesProblem[];
  /** A problem with the schema registry or with `.eddy/schemas.json`. */
  readonly schemaProblem: string | null;
}

/** The result of looking up the query's names and patterns. */
export interface TopicMatches {
  /** The topics that are read. */
  readonly names: readonly string[];
  /** The named topics that do not exist. */
  readonly missing: readonly string[];
  /** The first of the missing topics that the user may not describe. It may exist. */
  readonly denied?: string | undefined;
  /** The number of matching topics that are not read, because there are too many. */
  readonly omitted: number;
  /** Unless it is `complete`, a pattern may also match hidden topics. */
  readonly completeness: Completeness;
}

export interface UnevaluatedRecords {
  readonly count: number;
  /** The most common reasons, in descending order of frequency. */
  readonly reasons: readonly EvaluationFailure[];
  /** True if the list shows only these records. */
  readonly only: boolean;
}

export interface SelectedRecord extends RecordPosition {
  /** The record's index among the shown records, or -1 if the filter hides it. */
  readonly index: number;
  readonly uncommitted: UncommittedStatus | null;
}

/** The status of a record whose transaction was aborted or has not ended yet. */
export type UncommittedStatus = 'aborted' | 'open';

export interface MessagesProblem {
  /** The partition's topic. Set only if the query is a list of topics. */
  readonly topic?: string;
  /** null if the problem affects all partitions. */
  readonly partition: number | null;
  /** Kafka's error name. */
  readonly name: string;
  /** The client's error message. Empty if the name and the partition are sufficient. */
  readonly message: string;
  /** The offset that is used instead of an out-of-range offset. null for other problems. */
  readonly offset: number | null;
}

/** A contiguous part of the list, newest first. `first` is the index of its first row. */
export interface RecordRows {
  readonly first: number;
  /** The number of rows in the whole list. */
  readonly total: number;
  readonly items: readonly RecordRow[];
}

export interface RecordRow extends RecordPosition {
  /** True if the record arrived in the last few seconds. */
  readonly isNew: boolean;
  /** -1 if the record has no timestamp, as in Kafka. */
  readonly timestamp: number;
  /** The truncated key with shortened UUIDs, or null if the record has none. */
  readonly key: string | null;
  readonly binaryKey: boolean;
  /** The start of the value on one line, as hex or as text with shortened UUIDs. */
  readonly value: string;
  readonly kind: ValueKind;
  /** The shortened reason of a dead letter or a retried message. */
  readonly failureReason?: string | undefined;
  readonly matches?: RowMatches | undefined;
  /** Set for a change event. `value` is then its table row, if it has one. */
  readonly operation?: ChangeOperation;
  /** The reason why a key or value that seems to have a schema could not be decoded. */
  readonly undecoded?: { readonly [side in RecordSide]: string | undefined };
  /** The formats that the key and the value were decoded with. */
  readonly formats?: { readonly [side in RecordSide]: FormatLabel | undefined };
  /** The short name of the message's type, if its topic has several. */
  readonly typeName?: string | undefined;
  /** The values of the custom columns. A missing value is null. */
  readonly cells: readonly (string | null)[];
  /** Set if the record was, or may have been, sent back to its original topic. */
  readonly sentBack: 'sent' | 'possiblySent' | undefined;
  readonly headers: number;
  /** The total size of key, value and headers in bytes. */
  readonly size: number;
  readonly uncommitted: UncommittedStatus | null;
}

/** The first match in each part of a row. Headers are searched only if the key and the value have none. */
export type RowMatches = { readonly [part in RecordSide | 'header']?: Excerpt | undefined };

/** A match and the text around it, on one line. */
export interface Excerpt {
  readonly before: string;
  /** Empty if the excerpt only selects the start of a row. */
  readonly match: string;
  readonly after: string;
  /** The end of `before` that belongs to the same JSON field. A row that does not fit starts there. */
  readonly fieldStart?: string;
}

export interface DetailMatch extends MatchRange {
  /** The number is the header's index. */
  readonly part: RecordSide | `headerName:${number}` | `headerValue:${number}`;
}

export interface DetailMatches {
  readonly items: readonly DetailMatch[];
  /** True if the search ended at its count or time limit. */
  readonly hasMore: boolean;
}

export interface FormatLabel {
  readonly name: string;
  readonly isDetected: boolean;
}

export type ValueKind = 'text' | 'binary' | 'tombstone' | 'empty';

export interface RecordDetail extends RecordPosition {
  readonly timestamp: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly size: number;
  /** The number of records in the stored batch. */
  readonly batchRecords: number;
  readonly codec: string;
  readonly leaderEpoch: number;
  readonly transactional: boolean;
  readonly key: RecordBytes | null;
  /** The start of the payload, if the key is a Connect envelope. */
  readonly keyPayload?: string;
  readonly headers: readonly HeaderDetail[];
  /** The original topic of a dead letter, from its headers or the name of its topic. */
  readonly originalTopic: string | null;
  readonly failure?: FailureDetail | undefined;
  /** The number of headers that were omitted. */
  readonly moreHeaders: number;
  /** null for a tombstone. */
  readonly value: RecordBytes | null;
}

export type { DeadLetterLinks } from '../../../cluster/diagnosis/history/deadLetterLinks.ts';

/** The failure that the headers of a dead letter or a retried message describe. */
export interface FailureDetail {
  readonly reason: string | undefined;
  readonly stackTrace: string | undefined;
  readonly original: RecordPosition | undefined;
  readonly group: string | undefined;
}

export interface HeaderDetail {
  readonly key: string;
  /** The decoded text, or else the bytes as text or hex. */
  readonly value: string | null;
  /** The bytes as hex. Set only if the header was decoded or is binary. */
  readonly hex?: string;
}

export interface RecordBytes {
  /** The complete data, or its first 256 KB. */
  readonly bytes: Uint8Array;
  readonly size: number;
  /** False if the data is not UTF-8 text. */
  readonly text: boolean;
  /** Absent unless the data has a format or appears to have a schema. */
  readonly decoding?: RecordDecoding;
}

export interface RecordDecoding {
  readonly schema: SchemaInfo | null;
  readonly format?: FormatLabel;
  /** null if decoding failed. `reason` then explains why. */
  readonly json: RecordBytes | null;
  readonly reason: string | null;
  readonly unknownFields: number;
}

/**
 * Record counts per time bucket. They are computed from the offsets at bucket boundaries, without reading
 * records.
 */
export interface Histogram {
  readonly topic: string;
  readonly from: number;
  /** The width of a bucket. */
  readonly stepMs: number;
  readonly counts: readonly number[];
  /** True if the right edge follows the current time. */
  readonly live: boolean;
  /** The number of records that are excluded because their timestamps are far from the others. */
  readonly outliers: number;
}

export type MessagesActionResult =
  | { readonly kind: 'selectedForCompare' }
  | { readonly kind: 'copied'; readonly part: RecordPart }
  | { readonly kind: 'gone' }
  | { readonly kind: 'unfilterable' }
  | { readonly kind: 'untraceable' }
  | { readonly kind: 'notResendable'; readonly message: string }
  | { readonly kind: 'exporting'; readonly done: number; readonly total: number }
  /** `fraction` is the searched part of the messages, from 0 to 1. */
  | { readonly kind: 'exportingMatches'; readonly count: number; readonly fraction: number }
  | { readonly kind: 'exported' | 'exportCancelled'; readonly count: number; readonly file: string }
  /** Some messages were deleted before the export reached them. */
  | { readonly kind: 'exportIncomplete'; readonly count: number; readonly file: string }
  | { readonly kind: 'exportFailed'; readonly message: string };
