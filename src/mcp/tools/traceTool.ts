/** The `trace` tool: follows one value through all topics. */

import { englishLocalizer } from '../../base/localizer.ts';
import { HistoryReader } from '../../client/history/historyReader.ts';
import { describeTraceGaps } from '../../client/trace/describeTraceGaps.ts';
import {
  maxTraceValueLength,
  type TraceOrigin,
  type TraceStep,
  traceValue,
} from '../../client/trace/traceValue.ts';
import { listDecodingWarnings } from '../../formats/messages/decoded.ts';
import { previewMessage } from '../../formats/messages/messagePreview.ts';
import { z } from '../mcpLibraries.ts';
import { clusterArgument, defineTool } from '../tool.ts';
import { deliveriesArgument, listDeliveryNotes, previewHistory } from './messageDeliveries.ts';
import { loadDecoders, nameArgument } from './messageSupport.ts';

const maxSteps = 30;
const maxValueLength = 600;
const timeoutMs = 30_000;

export const traceTool = defineTool({
  name: 'trace',
  description:
    'Follows one value, such as an order ID, through the keys, headers and fields of all topics. Returns the messages in time order, which shows where a flow stopped.',
  input: z.strictObject({
    cluster: clusterArgument,
    value: z.union([z.string().min(1).max(maxTraceValueLength), z.number()]),
    in: z
      .string()
      .regex(/^(key|(value|headers)\..+)$/, 'Expected key, value.FIELD or headers.NAME')
      .optional()
      .describe('Where the value is from, to avoid chance matches: key, value.orderId or headers.traceId'),
    originTopic: nameArgument.optional().describe('The topic of that key or id'),
    topics: z.array(nameArgument).min(1).max(100).optional().describe('Names or * patterns'),
    deliveries: deliveriesArgument,
  }),
  annotations: { readOnlyHint: true },
  async run(args, { clusters, root, signal }) {
    const cluster = await clusters.get(args.cluster);
    const { createDecoder, problems } = await loadDecoders(cluster, root);
    const { originTopic, topics: patterns } = args;
    const request = { value: String(args.value), origin: toOrigin(args.in), originTopic, topics: patterns };
    const options = { createDecoder, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
    const { steps, scanned, topics, gaps, resume } = await traceValue(cluster.service, request, options);
    const notes = [...problems, ...describeTraceGaps(gaps, englishLocalizer)];
    if (steps.length === 0)
      notes.push(
        `No match. Messages searched: ${scanned.toLocaleString('en-US')}. Topics: ${topics.length}.`,
      );
    if (resume !== undefined)
      notes.push(
        `A trace stops after ${timeoutMs / 1000} s. Select fewer topics, or use read with a filter.`,
      );
    if (steps.length > maxSteps)
      notes.push(`The result was cut to the newest ${maxSteps} matches. Narrow it with in or topics.`);
    const newest = selectNewest(steps);
    const found = newest.map(({ record }) => record);
    const records = args.deliveries ? await new HistoryReader(cluster.service).addHistories(found) : found;
    notes.push(...(await listDeliveryNotes(cluster.service, records)), ...listDecodingWarnings(records));
    const untrustedSteps = records.map((record, index) => ({
      topic: record.topic,
      matchedIn: newest[index]?.matchedIn,
      isPossiblyUnrelated: newest[index]?.isPossiblyUnrelated || undefined,
      ...previewMessage(record, maxValueLength),
      ...previewHistory(record),
    }));
    return { matchCount: steps.length, scannedCount: scanned, notes, untrustedSteps };
  },
});

/** A possibly unrelated step never displaces a certain one. */
function selectNewest(steps: readonly TraceStep[]): readonly TraceStep[] {
  const uncertain = steps.filter((step) => step.isPossiblyUnrelated);
  const certain = steps.filter((step) => !step.isPossiblyUnrelated);
  const selected = new Set([...uncertain, ...certain].slice(-maxSteps));
  return steps.filter((step) => selected.has(step));
}

function toOrigin(place: string | undefined): TraceOrigin | undefined {
  if (place === undefined) return undefined;
  if (place === 'key') return { kind: 'key' };
  if (place.startsWith('headers.')) return { kind: 'header', name: place.slice('headers.'.length) };
  return { kind: 'field', path: place.match(/[^.[\]"*]+/g) ?? [] };
}
