/** The `publish` tool: validates all messages, and then sends them. */
import { z } from 'zod';
import { errorMessage } from '../../base/errors.ts';
import { englishLocalizer as l10n } from '../../base/localizer.ts';
import { encodeMessage, type PayloadEncoders } from '../../client/produce/payloadEncoders.ts';
import { loadPublishEncoders } from '../../client/produce/publishEncoders.ts';
import { createShapeWarner } from '../../client/produce/shapeWarner.ts';
import { loadTopicEncoders } from '../../client/produce/topicEncoders.ts';
import { checkLimits, fetchTopicLimits } from '../../client/produce/topicLimits.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { readJsonLine } from '../../messages/jsonLine.ts';
import { LineError } from '../../messages/lineError.ts';
import type { ClusterHandle } from '../clusters.ts';
import { clusterArgument, defineTool } from '../tool.ts';
import { nameArgument, toArgumentNames } from './messageSupport.ts';
import { capturePublishMark, publishMarks } from './publishMark.ts';

const input = z.strictObject({
  cluster: clusterArgument,
  topic: nameArgument,
  messages: z
    .array(
      z.strictObject({
        key: z.unknown().optional(),
        value: z.unknown().describe('Text, JSON, {"base64":"…"}, or null for a tombstone'),
        headers: z.record(z.string(), z.string()).optional(),
        partition: z.int().min(0).max(1e6).optional(),
      }),
    )
    .min(1)
    .max(200),
  keyFormat: z
    .string()
    .optional()
    .describe('string, long, integer, double, uuid, avro, protobuf, json-schema…'),
  valueFormat: z.string().optional().describe('Like keyFormat. "string" bypasses the schema'),
  keySchema: z.string().optional(),
  valueSchema: z.string().optional().describe('A registry subject, or a schema file in the workspace'),
  valueMessage: z.string().optional().describe('Protobuf message name'),
});

export const publishTool = defineTool({
  name: 'publish',
  description:
    "Publishes messages and returns their partitions and offsets. Encodes with the topic's registry schema or .eddy/schemas.json by default, else sends text. Sends nothing if a message is invalid. Warns if they differ from the topic's recent messages. Pass integers above 2^53 as strings.",
  input,
  annotations: { readOnlyHint: false, destructiveHint: false },
  async run(args, { clusters, root, signal }) {
    const { topic } = args;
    const cluster = await clusters.get(args.cluster);
    const { service, registry } = cluster;
    const limits = await fetchTopicLimits(service, topic);
    const messages = await loadEncoders(args, cluster, root)
      .then((encoders) =>
        args.messages.map((message, line) => {
          const json = JSON.stringify(message);
          const parsed = readJsonLine(json);
          if ('parseError' in parsed)
            throw new LineError(line, parsed.parseError.template, ...parsed.parseError.values);
          const encoded = { ...encodeMessage(json, parsed.message, encoders, line), topic, line };
          checkLimits(encoded, limits, true);
          return encoded;
        }),
      )
      .catch((error: unknown) => {
        const place = error instanceof LineError ? `messages[${error.line}]: ` : '';
        throw new Error(`No message was sent. ${place}${toArgumentNames(errorMessage(error))}`);
      });
    const warnings: string[] = [];
    const onWarning = (index: number, text: string) =>
      warnings.push(`messages[${index}]: ${toArgumentNames(text)}`);
    (await createShapeWarner(service, registry, topic, onWarning, root))(messages);
    const mark = await capturePublishMark(service);
    const sent = await service.produce(messages, { signal });
    publishMarks.set(service, mark);
    return {
      sent: sent.map(({ partition, offset }) => ({ partition, offset })),
      createdTopic: limits.partitionCount === undefined ? topic : undefined,
      // The warnings quote the field names and headers of the topic's messages.
      untrustedWarnings: warnings.length > 0 ? warnings : undefined,
    };
  },
});

async function loadEncoders(
  args: z.infer<typeof input>,
  { registry }: ClusterHandle,
  root: string,
): Promise<PayloadEncoders> {
  const options = {
    'key-format': args.keyFormat,
    'key-schema': args.keySchema,
    'value-format': args.valueFormat,
    'value-schema': args.valueSchema,
    'value-message': args.valueMessage,
    'no-schema-id': false,
  };
  const selected = await loadPublishEncoders(options, args.topic, registry, root);
  const context = { registry, choices: await findNearestChoices(root, root), folder: root, root, l10n };
  const otherSides = (['key', 'value'] as const).filter((side) => !selected.has(side));
  const defaults = await loadTopicEncoders(args.topic, context, otherSides);
  if ('failure' in defaults) throw new Error(defaults.failure.message);
  return new Map([...selected, ...defaults.encoders]);
}
