/** The sample message in the description of a topic, in the form that the `publish` tool accepts. */
import { englishLocalizer as l10n } from '../../base/localizer.ts';
import { loadTopicShape } from '../../client/formats/loadTopicShape.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { getFolderIndex } from '../../lint/folderIndexes.ts';
import { hasUnsafeInteger } from '../../messages/messagePreview.ts';
import { RawJson } from '../../messages/rawJson.ts';
import { createTopicSample, usesSchema } from '../../run/topicSample.ts';
import { readTimeoutMs } from '../../workspace/workspaceIndex.ts';
import type { ClusterHandle } from '../mcpClusters.ts';
import { loadDecoders } from './messageSupport.ts';

/** A larger sample would displace the rest of the description. */
const maxSampleLength = 6_000;

interface SampleContext {
  readonly root: string;
  readonly exists: boolean;
  /** The reason why the preceding scan of the code failed. The sample reuses that scan. */
  readonly scanProblem: string | undefined;
}

export async function describeSample(
  cluster: ClusterHandle,
  topic: string,
  { root, exists, scanProblem }: SampleContext,
) {
  const { createDecoder } = await loadDecoders(cluster, root);
  const choices = await findNearestChoices(root, root);
  const { line, source, location, notes, text } = await createTopicSample(topic, {
    shape: exists ? await loadTopicShape(cluster.service, topic, createDecoder(topic)) : undefined,
    schemas: { registry: cluster.registry, choices, folder: root, root, l10n },
    findPayloads: async () => {
      if (scanProblem !== undefined) throw new Error(scanProblem);
      return await getFolderIndex(root).findPayloads(root, topic, {
        signal: AbortSignal.timeout(readTimeoutMs),
      });
    },
  });
  const at = location && `${location.path}:${location.line + 1}`;
  if (line.length > maxSampleLength)
    return { source, at, notes: [`The sample is omitted, because it has ${line.length} characters.`] };
  const message = JSON.parse(line);
  const publishArguments: Record<string, string | undefined> = {};
  for (const side of ['key', 'value'] as const) {
    // JSON text in a string keeps all digits.
    if (hasUnsafeInteger(message[side])) message[side] = RawJson.scan(Buffer.from(line))?.get(side);
    if (!usesSchema(text, side) || !text[`${side}Schema`]) continue;
    publishArguments[`${side}Format`] = text[`${side}Format`];
    publishArguments[`${side}Schema`] = text[`${side}Schema`];
  }
  return {
    source,
    at,
    notes: notes.length > 0 ? notes : undefined,
    untrustedMessage: message,
    ...publishArguments,
  };
}
