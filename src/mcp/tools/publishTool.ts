/** The `publish` tool: validates all messages, and then sends them. */

import { errorMessage } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import type { SentRecord } from '../../client/model.ts';
import { OptionError } from '../../client/produce/optionError.ts';
import { planPublishing } from '../../client/produce/planPublishing.ts';
import { PublishPipeline } from '../../client/produce/publishPipeline.ts';
import { SendError } from '../../client/produce/send/sendError.ts';
import type { PublishWarning } from '../../client/produce/stages/publishStage.ts';
import { listRemedies } from '../../client/produce/stages/topicLimits.ts';
import type { StreamPublishFailure } from '../../client/produce/streamPublisher.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import type { Remedy } from '../../formats/messages/remedy.ts';
import { z } from '../mcpLibraries.ts';
import { clusterArgument, defineTool } from '../tool.ts';
import { nameArgument, sendArguments } from './messageSupport.ts';
import { encodeInput, messageArgument } from './publishInput.ts';
import { capturePublishMark, publishMarks } from './publishMark.ts';
import { appendArguments, publishOptions } from './toolOptions.ts';

const input = z.strictObject({
  cluster: clusterArgument,
  topic: nameArgument,
  messages: z.array(messageArgument).min(1).max(200),
  keyFormat: z
    .string()
    .optional()
    .describe('string, long, integer, double, uuid, avro, protobuf, json-schema…'),
  valueFormat: z.string().optional().describe('Like keyFormat. "string" bypasses the schema'),
  keySchema: z.string().optional(),
  valueSchema: z.string().optional().describe('A registry subject, or a schema file in the workspace'),
  valueMessage: z.string().optional().describe('Protobuf message name'),
  schemaId: z.boolean().optional().describe('false omits the schema ID'),
  mapSchemaIds: z.boolean().optional().describe('false keeps foreign schema IDs'),
  ...sendArguments,
});

/** The argument that solves each kind of warning. */
const warningHints: Partial<Record<PublishWarning['kind'], string>> = {
  timestamp: ' To use the current time, omit timestamp.',
};

export const publishTool = defineTool({
  name: 'publish',
  description:
    "Publishes messages and returns their partitions and offsets. Encodes with the topic's registry schema or .eddy/schemas.json by default, else sends text. Sends nothing if a message is invalid. Warns if they differ from the topic's recent messages. A message from read is accepted as it is, and keeps its bytes unless you edit it. Pass numbers of over 15 digits as strings, or without a schema, pass the value as JSON text.",
  input,
  annotations: { readOnlyHint: false, destructiveHint: true },
  async run(args, { clusters, root, signal }) {
    const { topic } = args;
    const { service, registry } = await clusters.get(args.cluster);
    const { topics } = await service.metadata();
    const warnings: string[] = [];
    const sent = new Map<number, SentRecord>();
    const rejectInput = (error: unknown): never => {
      const place = error instanceof LineError ? `messages[${error.line}]: ` : '';
      const reason =
        error instanceof OptionError
          ? error.describe(publishOptions)
          : appendArguments(errorMessage(error), listRemedies(error));
      throw new Error(`No message was sent. ${place}${reason}`);
    };
    const target = {
      service,
      registry,
      topic,
      choices: await findNearestChoices(root, root),
      folder: root,
      root,
      l10n: englishLocalizer,
      onWarning: (text: string, remedies?: readonly Remedy[]) =>
        warnings.push(appendArguments(text, remedies)),
    };
    const plan = await planPublishing(target, {
      partitioner: args.partitioner,
      compression: args.compression,
      mapsSchemaIds: args.mapSchemaIds,
      'schema-id': args.schemaId,
      'no-schema-id': args.schemaId === false,
      'key-format': args.keyFormat,
      'key-schema': args.keySchema,
      'value-format': args.valueFormat,
      'value-schema': args.valueSchema,
      'value-message': args.valueMessage,
    }).catch(rejectInput);
    const pipeline = new PublishPipeline({
      ...target,
      encoders: plan.encoders,
      keepsPartition: false,
      produceOptions: { ...plan.sendSettings, signal },
      retryHeaders: 'removeIfSentBack',
      onWarning: ({ kind, line, text, remedies }) =>
        warnings.push(`messages[${line}]: ${appendArguments(text, remedies)}${warningHints[kind] ?? ''}`),
      onAcknowledged: ({ line }, result) => sent.set(line, result),
    });
    const explain = async (error: unknown) => rejectInput(await pipeline.explainError(error));
    const messages = await encodeInput(args.messages, plan, target).catch(explain);
    await pipeline.validate(() => [messages]).catch(rejectInput);
    const mark = await capturePublishMark(service);
    const { failure, lineError } = await pipeline.send(() => [messages]);
    if (lineError !== undefined) throw lineError;
    if (failure !== undefined) {
      const indexes = groupByOutcome(failure, sent, messages.length);
      if (indexes.failed.length < messages.length) publishMarks.set(service, mark);
      const cause = appendArguments(
        errorMessage(failure.error),
        listRemedies(failure.error, args.compression),
      );
      throw new Error(`${describeOutcomes(indexes)}\nCause: ${cause}`);
    }
    publishMarks.set(service, mark);
    return {
      sent: [...sent.values()].map(({ partition, offset }) => ({ partition, offset })),
      createdTopic: topics.some(({ name }) => name === topic) ? undefined : topic,
      // The warnings quote the field names and headers of the topic's messages.
      untrustedWarnings: warnings.length > 0 ? warnings : undefined,
    };
  },
});

type IndexesByOutcome = Record<'sent' | 'failed' | 'unknown', number[]>;

/** Any error other than a `SendError` occurs before the first request. */
function groupByOutcome(
  { error, first }: StreamPublishFailure,
  sent: ReadonlyMap<number, SentRecord>,
  messageCount: number,
): IndexesByOutcome {
  const { inDoubt = new Set() } = error instanceof SendError ? error : {};
  const indexes: IndexesByOutcome = { sent: [], failed: [], unknown: [] };
  for (let index = 0; index < messageCount; index++) {
    if (sent.has(index)) indexes.sent.push(index);
    else if (inDoubt.has(index - first)) indexes.unknown.push(index);
    else indexes.failed.push(index);
  }
  return indexes;
}

function describeOutcomes(indexes: IndexesByOutcome): string {
  const advice =
    indexes.unknown.length === 0
      ? ''
      : ' An unknown message may be in the topic, or appear when the cluster recovers. Sending it again can create a duplicate.';
  return `Publishing failed. Indexes in messages: ${JSON.stringify(indexes)}. A failed message was not written.${advice}`;
}
