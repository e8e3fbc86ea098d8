/** The `read` tool: returns one page of a topic's messages. */

import { isPattern } from '../../base/text/wildcard.ts';
import { explainRemoval } from '../../client/consume/findRemoval.ts';
import { describeBlocked, planRead } from '../../client/consume/readPlan.ts';
import { parseReadPosition } from '../../client/consume/readPosition.ts';
import type { BoundedRange } from '../../client/consume/readRanges.ts';
import { MessageSelection } from '../../client/search/messageSelection.ts';
import { type Page, readPage } from '../../client/search/readPage.ts';
import { countOffsets } from '../../client/search/scanState.ts';
import { compileFilter, type RecordTest } from '../../formats/messages/filter/filter.ts';
import { exactFieldNames } from '../../formats/messages/jsonLines/jsonLine.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { hasCutPart, previewMessage } from '../../formats/messages/messagePreview.ts';
import { z } from '../mcpLibraries.ts';
import { secretPlaceholder } from '../secrets.ts';
import { clusterArgument, defineTool } from '../tool.ts';
import {
  createPageLookup,
  deliveriesArgument,
  listDeliveryNotes,
  previewHistory,
} from './messageDeliveries.ts';
import { partArgument, readPart } from './messagePart.ts';
import {
  filterArgument,
  filterExample,
  formatArguments,
  loadDecoders,
  nameArgument,
  parseFilter,
  withStoredEnvelope,
} from './messageSupport.ts';
import { readOptions } from './toolOptions.ts';

/** Less than the limit of a result, so that the cursor accounts for every omitted message. */
const maxPageBytes = 28_000;
/** Clients cancel a call that takes too long. The cursor continues the search. */
const timeoutMs = 20_000;

export const readTool = defineTool({
  name: 'read',
  description:
    'Reads and decodes messages of a topic, by default the newest. Joins no group and commits nothing. To wait for a message, use wait_for.',
  input: z.strictObject({
    cluster: clusterArgument,
    topic: nameArgument,
    filter: filterArgument.describe(`CEL, e.g. ${filterExample}`),
    search: z.string().max(1_000).optional().describe('Text in any part'),
    from: z.string().optional().describe('Read forward from: "earliest", an offset, an ISO time or "-10m"'),
    to: z.string().optional().describe('Exclusive end: an offset or a time'),
    partition: z.int().min(0).max(1e6).optional(),
    limit: z.int().min(1).max(200).default(20),
    cursor: z
      .string()
      .regex(/^(\d+:\d+-\d+,?)+$/, 'Expected the cursor of the previous result')
      .optional(),
    part: partArgument.optional().describe('Returns a field that was cut, in parts. Requires partition'),
    deliveries: deliveriesArgument,
    ...formatArguments,
  }),
  annotations: { readOnlyHint: true },
  async run(input, { clusters, root, signal, secrets }) {
    const { part } = input;
    if (part !== undefined && input.partition === undefined) throw new Error('part requires partition.');
    const args = part === undefined ? input : { ...input, ...selectOffset(part.offset) };
    const { topic, filter, search, limit, partition, cursor } = args;
    if (isPattern(topic)) throw new Error('topic must be one name. To search several topics, use trace.');
    const tests = compileTests(filter, search);
    const from = parseReadPosition(args.from ?? 'earliest', 'from', Date.now());
    const to = parseReadPosition(args.to ?? 'latest', 'to', Date.now());
    if (to.kind === 'newest' || to.kind === 'earliest') throw new Error('to must be an offset or a time.');
    const cluster = await clusters.get(args.cluster);
    const { createFilterDecoder, problems } = await loadDecoders(cluster, root, args);
    const partitions = partition === undefined ? undefined : new Set([partition]);
    const plan = await planRead(cluster.service, { topics: [topic], from, to, partitions });
    const { ranges, leaderless } = plan;
    const query = { from, to, tests, where: filter, search, isMultiTopic: false, max: Infinity };
    const selection = new MessageSelection(query);
    const decoder = createFilterDecoder(topic);
    const preview = (record: StoredRecord) => previewRecord(record, limit);
    const isBackward = args.from === undefined;
    const addHistories = createPageLookup(cluster.service, { ...args, isBackward });
    const timeout = AbortSignal.timeout(timeoutMs);
    const page = await readPage(cluster.service, {
      ranges: cursor === undefined ? ranges : applyCursor(ranges, cursor),
      isBackward,
      isFiltered: tests.length > 0 || to.kind === 'time',
      prefilter: selection.createPrefilter(() => decoder),
      maxMessages: limit,
      maxSize: maxPageBytes,
      measure: (record) => Buffer.byteLength(JSON.stringify(preview(record))),
      select: async (batch) =>
        addHistories(selection.select(await decoder.decode(batch)).map(withStoredEnvelope)),
      signal: AbortSignal.any([signal, timeout]),
    });
    const { records, scannedCount, remaining } = page;
    const mask = (text: string) => secrets.mask(text, [topic]);
    if (part !== undefined) {
      if (records[0]?.offset === part.offset) return readPart(records[0], part, mask);
      throw new Error(`No message could be read at offset ${part.offset} of partition ${partition}.`);
    }
    const messages = records.map((record) => maskExactFields(preview(record), record, mask));
    const isCut = messages.some((message) => message.omittedHeaders || hasCutPart(message));
    const notes = [
      ...problems,
      decoder.schemaProblem,
      ...selection.takeFieldWarnings(readOptions),
      ...selection.filterWarnings(readOptions),
      ...plan.hints,
      await explainRemoval(cluster.service, plan.bounds),
      describeBlocked(plan),
      page.hasDeleted && 'Some messages were removed from the topic before they could be read.',
      ...(await listDeliveryNotes(cluster.service, records)),
      ...leaderless.map((missing) => `Partition ${missing.partition} has no leader, and was not read.`),
      isCut && 'Long fields were cut, and cannot be published. To get all of one, set partition and part.',
      tests.length > 0 && records.length === 0 && describeNoMatch(page),
      remaining.length > 0 && describeCursor(isBackward, timeout.aborted),
    ].filter(Boolean);
    const next = remaining.map((range) => `${range.partition}:${range.offset}-${range.until}`).join();
    return { scannedCount, notes, cursor: next || undefined, untrustedMessages: messages };
  },
});

function compileTests(filter: string | undefined, search = ''): readonly RecordTest[] {
  const tests = parseFilter(filter).map(({ test }) => test);
  const compiled = compileFilter({ text: search, mode: 'text', matchCase: false });
  if ('test' in compiled && compiled.test !== undefined) tests.push(compiled.test);
  return tests;
}

function describeNoMatch({ scannedCount, remaining }: Page): string {
  const counts = [scannedCount, scannedCount + countOffsets(remaining)];
  return `No match. Searched ${counts.map((count) => count.toLocaleString('en-US')).join(' of ')} messages in the requested range.`;
}

function describeCursor(isBackward: boolean, isTimedOut: boolean): string {
  if (isTimedOut)
    return `The search stopped after ${timeoutMs / 1000} s. To search the rest, repeat the call with this cursor.`;
  return `The result was cut. For ${isBackward ? 'older' : 'newer'} messages, repeat the call with this cursor.`;
}

function previewRecord(record: StoredRecord, limit: number): ReturnType<typeof previewMessage> {
  return { ...previewMessage(record, limit === 1 ? 20_000 : undefined, true), ...previewHistory(record) };
}

/** The bytes of a decoded key or value would reveal a secret that is masked in its JSON. */
function maskExactFields<Message extends object>(
  message: Message,
  { decoded }: StoredRecord,
  mask: (text: string) => string,
): Message {
  let masked = message;
  for (const side of ['key', 'value'] as const) {
    const [json = '', name] = [decoded?.[side]?.json, exactFieldNames[side]];
    if (name in message && mask(json) !== json) masked = { ...masked, [name]: secretPlaceholder };
  }
  return masked;
}

/** Returns the arguments that read only one message. */
function selectOffset(offset: number) {
  return { from: String(offset), to: String(offset + 1), limit: 1, filter: undefined, cursor: undefined };
}

/**
 * Limits the ranges to those of the cursor, which has the form `PARTITION:OFFSET-UNTIL,…`. A partition can
 * have several ranges, in ascending order.
 */
function applyCursor(ranges: readonly BoundedRange[], cursor: string): readonly BoundedRange[] {
  const unused = new Map(ranges.map((range) => [range.partition, range]));
  return cursor.split(',').flatMap((part) => {
    const [partition = 0, offset = 0, until = 0] = part.split(/[:-]/).map(Number);
    const range = unused.get(partition);
    if (range === undefined) return [];
    unused.set(partition, { ...range, offset: Math.max(range.offset, until) });
    return { ...range, offset: Math.max(range.offset, offset), until: Math.min(range.until, until) };
  });
}
