/** The requests that the Messages view sends to the host. */

import * as z from 'zod/mini';
import { maxFilterLength } from '../../../formats/messages/filter/expression.ts';
import { type Infer, integer, request, requestUnion, resourceName, side, text } from '../requestSchema.ts';

const maxWindowRows = 1_000;
const maxSelectedRows = 100_000;
const maxDateMs = 8_640_000_000_000_000;

const partition = integer(0, 1_000_000);
const offset = integer(0);
const timestamp = integer(0, maxDateMs);

/**
 * The schema of a column path. It validates both requests and the paths that are stored in the workspace
 * state.
 */
export const columnPath = text(500);

/**
 * The schema of a filter. It validates both requests and the filters that are stored in the workspace state.
 */
export const messagesFilter = z.object({
  text: text(maxFilterLength),
  mode: z.enum(['text', 'regex', 'expression']),
  matchCase: z.boolean(),
});

export type RecordPosition = Infer<typeof position>;
const position = z.object({ topic: resourceName, partition, offset });

/** The sort key of the list. The highest value is at the top. */
export type MessagesOrder = Infer<typeof order>;
const order = z.enum(['time', 'offset']);

export type RecordPart = Infer<typeof part>;
const part = z.enum(['key', 'value', 'kafka']);

export type MessagesFrom = Infer<typeof from>;
const from = z.discriminatedUnion('kind', [
  // The newest existing records, and new ones.
  z.object({ kind: z.literal('tail') }),
  z.object({ kind: z.literal('earliest') }),
  // Only new records.
  z.object({ kind: z.literal('latest') }),
  // The latest record of each key, as after log compaction, and new ones.
  z.object({ kind: z.literal('latestPerKey') }),
  // The records that were delivered again, skipped, or published as dead letters.
  z.object({ kind: z.literal('exceptional') }),
  // The records that a group has yet to commit.
  z.object({ kind: z.literal('pending'), group: resourceName }),
  z.object({ kind: z.literal('offset'), offset }),
  // If `until` is null, reading continues with new records.
  z.object({ kind: z.literal('time'), at: timestamp, until: z.nullable(timestamp) }),
]);

export type MessagesQuery = Infer<typeof query>;
const query = z.object({
  /** A name, or a comma-separated list of names and `*` patterns. If empty, nothing is read. */
  topic: resourceName,
  from,
  /** null selects all partitions. It is ignored for a list of topics. */
  partitions: z.nullable(z.array(partition).check(z.maxLength(10_000))),
  /** Includes the records of aborted and open transactions. */
  uncommitted: z.boolean(),
});

const timeRange = z
  .object({ from: timestamp, until: timestamp })
  .check(z.refine((range) => range.from < range.until));

/** The path to a field, such as `['value', 'customer', 'name']`. */
const fieldNames = z.array(z.union([columnPath, integer(0)])).check(
  z.maxLength(50),
  z.refine(([root]) => root === 'key' || root === 'value' || root === 'headers'),
);

/** A change to the columns of the current topic. The host stores them. */
export type ColumnsRequest = Infer<typeof columnsRequest>;
const columnsRequest = requestUnion(() => [
  request('addColumn', { names: fieldNames }),
  // Prompts for a field or an expression.
  request('chooseColumn', {}),
  request('removeColumn', { path: columnPath }),
]);

/** Controls the search of all messages in the query's range, including those that are not loaded. */
export type SearchRequest = Infer<typeof searchRequest>;
const searchRequest = requestUnion(() => [
  request('startSearch', { filter: messagesFilter }),
  request(['stopSearch', 'continueSearch', 'closeSearch'], {}),
]);

/** An action on one or two records that does not change the list's state in the host. */
export type RecordRequest = Infer<typeof recordRequest>;
const recordRequest = requestUnion(() => [
  request('copyRecord', { position, part }),
  request('resendRecord', { position }),
  request('keepRecord', { position }),
  request('selectForCompare', { position }),
  // If `left` is null, uses the record of `selectForCompare`.
  request('compareRecords', { left: z.nullable(position), right: position }),
  // Builds a filter from a field of a record. If `names` is null, prompts for the field.
  request('filterByField', { position, names: z.nullable(fieldNames) }),
]);

export type MessagesRequest = Infer<typeof messagesRequest>;
export const messagesRequest = requestUnion(() => [
  // Starts reading, unless the same query is already running.
  request('readRecords', { query }),
  request('filterRecords', { filter: messagesFilter }),
  // Switches between the records that the filter could not evaluate and those that match it.
  request('showUnevaluated', { only: z.boolean() }),
  request('orderRecords', { order }),
  // Requests the visible rows and some around them. The host sends them again whenever they change.
  request('recordsWindow', { first: integer(0), count: integer(0, maxWindowRows) }),
  // Pauses the list. New records are counted and buffered.
  request('pauseRecords', { isPaused: z.boolean() }),
  // Shows a record in full and pauses the list. null clears the selection. `all` includes data beyond the
  // first 256 KB.
  request('selectRecord', { position: z.nullable(position), all: z.boolean() }),
  // Marks a text in the details. If it is empty, the filter's matches are marked.
  request('findInRecord', { text: text(maxFilterLength) }),
  request('cancelRecords', {}),
  // The time range of the histogram. If null, the host picks one.
  request('recordsRange', { range: z.nullable(timeRange) }),
  request(['exportRecords', 'cancelExport'], {}),
  // Sends dead letters to their original topics. If `position` is null, sends all records that are shown.
  request('sendBack', {
    position: z.nullable(position),
    others: z.optional(z.array(position).check(z.maxLength(maxSelectedRows))),
    /** The topic of the shown records. `ActionGuard` would otherwise take two lists for a double click. */
    topic: z.optional(resourceName),
  }),
  // Prompts for another schema for the selected record's topic, or opens the current one. Without a
  // selection, `decodeAs` uses the newest record that has binary data on that side.
  request('decodeAs', { side: z.union([side, z.templateLiteral(['header:', z.string()])]) }),
  request('openSchema', { side }),
  // Loads the schemas again.
  request('decodeAgain', {}),
  // Traces a field of a record through all topics. If `names` is null, prompts for the field.
  request('startTrace', { position, names: z.nullable(fieldNames) }),
  request(['restartTrace', 'cancelTrace', 'continueTrace', 'closeTrace'], {}),
  recordRequest,
  columnsRequest,
  searchRequest,
]);
