/** The `wait_for` tool: waits for a message or a group. A timeout is a result that explains the state. */

import type * as zod from 'zod';
import { errorMessage } from '../../base/errors.ts';
import { englishLocalizer as l10n } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { planRead } from '../../client/consume/readPlan.ts';
import { parseReadPosition } from '../../client/consume/readPosition.ts';
import { waitForCondition } from '../../client/diagnosis/groupCondition.ts';
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import { previewMessage } from '../../formats/messages/messagePreview.ts';
import { MatchCounter } from '../../services/run/expectations/matchCounter.ts';
import { isRetriable } from '../../services/run/expectations/topicOffsets.ts';
import { TopicWatch } from '../../services/run/expectations/topicWatch.ts';
import type { ClusterHandle } from '../mcpClusters.ts';
import { z } from '../mcpLibraries.ts';
import { clusterArgument, defineTool, type ToolContext } from '../tool.ts';
import { readFindings } from './diagnoseTool.ts';
import {
  filterArgument,
  formatArguments,
  loadDecoders,
  nameArgument,
  parseFilter,
  withStoredEnvelope,
} from './messageSupport.ts';
import { publishMarks } from './publishMark.ts';
import { readOptions } from './toolOptions.ts';

/** The time after the deadline for reading the messages that arrived before it. */
const graceMs = 5_000;
const maxFindings = 5;
const defaultLookBack = '-1m';

const input = z.strictObject({
  cluster: clusterArgument,
  topic: nameArgument.optional(),
  filter: filterArgument.describe('CEL as in read, e.g. value.id == 13'),
  from: z.string().optional().describe('"earliest", "latest", an offset or a time such as "-10m"'),
  ...formatArguments,
  group: nameArgument.optional(),
  until: z.enum(['assigned', 'lag0']).optional().describe('For group. Default: assigned'),
  // Many clients cancel a call after 60 s. The last read and the findings also need time.
  timeoutSeconds: z.number().min(0).max(40).default(15),
});
type Arguments = zod.infer<typeof input>;

export const waitForTool = defineTool({
  name: 'wait_for',
  description:
    'Waits for a matching message in topic, or until group has its partitions or lag 0. Messages count from just before your last publish (without one, from a minute ago), so a reply that already arrived is found. On timeout returns met: false with the closest message, the findings and the facts of groups.',
  input,
  annotations: { readOnlyHint: true },
  async run(args, context) {
    const { topic, group } = args;
    const name = topic ?? group;
    const isMixed = (group === undefined ? args.until : (topic ?? args.filter ?? args.from)) !== undefined;
    if (name === undefined || isMixed)
      throw new Error('Pass either topic (with filter and from) or group (with until).');
    const cluster = await context.clusters.get(args.cluster);
    const startMs = performance.now();
    const result = await (topic === undefined ? waitForGroup : waitForMessage)(name, args, cluster, context);
    context.signal.throwIfAborted();
    if (result.met) return { ...result, waitedMs: Math.round(performance.now() - startMs) };
    const { findings, groups } = await readFindings(cluster, context.root).catch((error: unknown) => ({
      groups: [],
      findings: [{ error: `The findings could not be read: ${errorMessage(error)}` }],
    }));
    // The cause of a missing reply is often in another topic, so unrelated findings follow the related ones.
    const rank = (finding: object): number => (Object.values(finding).includes(name) ? 0 : 1);
    return {
      ...result,
      findings: findings.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxFindings),
      groups,
      moreFindings: findings.length > maxFindings ? 'Call diagnose for all findings.' : undefined,
    };
  },
});

async function waitForGroup(
  groupId: string,
  args: Arguments,
  { service, findings }: ClusterHandle,
  { signal }: ToolContext,
) {
  const condition = { groupId, isCaughtUp: args.until === 'lag0' };
  const options = { timeoutMs: args.timeoutSeconds * 1000, reader: findings.progress, signal };
  const state = await waitForCondition(service, condition, options).catch((error: unknown) => {
    if (isRetriable(error)) return errorMessage(error);
    throw error;
  });
  return { met: state === undefined, state };
}

async function waitForMessage(topic: string, args: Arguments, cluster: ClusterHandle, context: ToolContext) {
  const { service } = cluster;
  const withinMs = args.timeoutSeconds * 1000;
  const matchCounter = new MatchCounter(parseFilter(args.filter), { count: undefined, withinMs });
  const { createFilterDecoder, problems } = await loadDecoders(cluster, context.root, args);
  const decoder = createFilterDecoder(topic);
  const { starts, from } = await findStarts(service, topic, args.from);
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(Math.ceil(withinMs) + graceMs)]);
  const decode = decoder.decode.bind(decoder);
  const watch = new TopicWatch({
    service,
    topic,
    partitions: undefined,
    starts,
    matchCounter,
    decode,
    signal,
    l10n,
  });
  const failure = await watch
    .watch(withinMs)
    .catch((error: unknown) =>
      signal.aborted
        ? 'The topic could not be read to its end in time. Check for open transactions and stopped brokers, or set a later from.'
        : errorMessage(error),
    );
  const [record] = matchCounter.messages;
  const warnings = matchCounter.describeWarnings(l10n, readOptions);
  if (matchCounter.isMet) {
    // A `!=` with a wrong type or field name matches every message.
    const notes = warnings.length > 0 ? warnings : undefined;
    return { met: true, from, notes, untrustedMessage: record && previewMessage(withStoredEnvelope(record)) };
  }
  const state =
    failure ?? (record ? 'No message matched.' : 'No message arrived. To include older messages, set from.');
  const reasons =
    record && matchCounter.explainMismatches(record, l10n).map((reason) => reason.slice(0, 300));
  const notes = [...problems, ...warnings];
  const { undeterminedCount } = matchCounter;
  if (undeterminedCount > 0)
    notes.push(
      `Messages that could not be evaluated: ${undeterminedCount}. For the reasons, call read with this filter.`,
    );
  return {
    met: false,
    from,
    state,
    notes,
    untrustedClosest: record && { ...previewMessage(withStoredEnvelope(record)), reasons },
  };
}

async function findStarts(service: ClusterService, topic: string, requested: string | undefined) {
  const mark = requested === undefined ? publishMarks.get(service) : undefined;
  const position = parseReadPosition(requested ?? String(mark?.time ?? defaultLookBack), 'from', Date.now());
  const from =
    mark === undefined ? (requested ?? defaultLookBack) : `last publish, ${new Date(mark.time).toJSON()}`;
  if (!(await service.metadata()).topics.some(({ name }) => name === topic)) {
    const denial = await explainDeniedTopics(service, [topic]);
    if (denial !== undefined) throw new Error(denial);
    // The service under test may create the topic later.
    return { starts: [], from };
  }
  const marked = mark?.offsets?.filter((offsets) => offsets.topic === topic);
  const { ranges } = await planRead(service, {
    topics: [topic],
    from: marked === undefined ? position : { kind: 'earliest' },
    to: { kind: 'latest' },
    partitions: undefined,
  });
  const starts = ranges.map((range) => {
    const end = marked?.find(({ partition }) => partition === range.partition)?.high ?? 0;
    return { ...range, offset: Math.max(range.offset, Math.min(end, range.until)) };
  });
  return { starts, from };
}
