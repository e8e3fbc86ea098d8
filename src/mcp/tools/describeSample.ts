/** The sample message in the description of a topic, in the form that the `publish` tool accepts. */

import { readTimeoutMs } from '../../analysis/workspace/workspaceIndex.ts';
import { errorMessage } from '../../base/errors.ts';
import { englishLocalizer as l10n } from '../../base/localizer.ts';
import { loadTopicShape } from '../../client/formats/loadTopicShape.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { RawJson } from '../../formats/messages/json/rawJson.ts';
import { hasUnsafeNumber } from '../../formats/messages/messagePreview.ts';
import type { TopicPayloads } from '../../formats/messages/shape/declaredPayload.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { createTopicSample } from '../../services/run/topicSample.ts';
import type { ClusterHandle } from '../mcpClusters.ts';
import { loadDecoders } from './messageSupport.ts';

/** A larger sample would displace the rest of the description. */
const maxSampleLength = 6_000;

interface SampleContext {
  readonly root: string;
  readonly typeName: string | undefined;
  readonly exists: boolean;
  /** The reason why the preceding scan of the code failed. The sample reuses that scan. */
  readonly scanProblem: string | undefined;
}

export async function describeSample(
  cluster: ClusterHandle,
  topic: string,
  { root, exists, scanProblem, typeName }: SampleContext,
) {
  const { createDecoder } = await loadDecoders(cluster, root);
  const choices = await findNearestChoices(root, root);
  const shape = exists
    ? await loadTopicShape(cluster.service, topic, createDecoder(topic), {
        avoidsFailed: true,
        readsNewestIds: true,
      })
    : undefined;
  const notes: string[] = [];
  let found: TopicPayloads | undefined;
  const signal = AbortSignal.timeout(readTimeoutMs);
  try {
    if (scanProblem !== undefined) throw new Error(scanProblem);
    found = await getFolderIndex(root).findPayloads(root, topic, { signal });
  } catch (error) {
    const timeout = `The search for the message types did not finish within ${readTimeoutMs / 1000} s.`;
    const failure = signal.aborted ? new Error(timeout) : error;
    // Recent messages are enough for a sample.
    if (shape === undefined) throw failure;
    notes.push(`The types in the code are missing. ${errorMessage(failure)}`);
  }
  const schemas = { service: cluster.service, registry: cluster.registry, choices, folder: root, root, l10n };
  const sample = await createTopicSample(topic, { found, shape, schemas }, typeName, 'type');
  const { line, source, location, typeNames, untrustedNotes = [] } = sample;
  notes.push(...sample.notes.filter((note) => !untrustedNotes.includes(note)));
  // Names can come from the content of messages.
  const types = typeNames.length > 1 ? { untrustedType: sample.typeName, untrustedTypes: typeNames } : {};
  const at = location && `${location.path}:${location.line + 1}`;
  if (line.length > maxSampleLength)
    return {
      source,
      at,
      ...types,
      notes: [`The sample is omitted, because it has ${line.length} characters.`],
    };
  const message = JSON.parse(line);
  for (const side of ['key', 'value'] as const) {
    // JSON text in a string keeps all digits.
    if (hasUnsafeNumber(message[side])) message[side] = RawJson.scan(Buffer.from(line))?.get(side);
  }
  return {
    source,
    at,
    ...types,
    notes: notes.length > 0 ? notes : undefined,
    untrustedNotes: untrustedNotes.length > 0 ? untrustedNotes : undefined,
    untrustedMessage: message,
  };
}
