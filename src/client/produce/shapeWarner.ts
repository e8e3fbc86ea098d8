/** Warns if the messages to publish differ from the topic's recent messages, or else from its subject. */

import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/textWidth.ts';
import { compareShape, minSampleSize, type ShapeWarning } from '../../formats/messages/shape/compareShape.ts';
import { selectTypeShape } from '../../formats/messages/shape/selectTypeShape.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';
import { type RecordSide, readFrame } from '../../formats/schema/wire.ts';
import type { ClusterService } from '../clusterService.ts';
import { createTopicDecoder } from '../formats/createTopicDecoder.ts';
import { loadTopicShape } from '../formats/loadTopicShape.ts';
import { findNearestChoices } from '../schemas/findNearestChoices.ts';
import type { RegistryService } from '../schemas/registryService.ts';
import { findTopicChoice, type TopicChoices } from '../schemas/topicChoices.ts';
import type { LineMessage } from './messageReader.ts';

/** Later messages are not compared, so that a large file is sent at full speed. */
const maxComparedMessages = 1_000;
const maxWarnings = 10;

/** Returns a function that checks each batch before it is sent. Each warning is reported once. */
export async function createShapeWarner(
  service: ClusterService,
  registry: RegistryService | undefined,
  topic: string,
  onWarning: (line: number, text: string) => void,
  root?: string,
): Promise<(batch: readonly LineMessage[]) => void> {
  const teamChoices = await findNearestChoices(root, root);
  const decoder = createTopicDecoder(topic, {
    registry,
    teamChoices,
    detects: true,
    skipsLarge: true,
    l10n: englishLocalizer,
  });
  const shape = await loadTopicShape(service, topic, decoder);
  const hasSample = shape !== undefined && shape.sampleSize >= minSampleSize;
  const checkSubject = hasSample
    ? undefined
    : await createSubjectWarner(registry, topic, teamChoices, onWarning);
  const reported = new Set<string>();
  let remaining = maxComparedMessages;
  return (batch) => {
    checkSubject?.(batch);
    if (shape === undefined || remaining <= 0) return;
    for (const message of batch.slice(0, remaining)) {
      for (const warning of compareShape(message, shape)) {
        const text =
          englishLocalizer.t(warning.template, ...warning.values) + formatHint(warning, message, shape);
        if (reported.has(text) || reported.add(text).size > maxWarnings) continue;
        onWarning(message.line, escapeUnprintable(text));
      }
    }
    remaining -= batch.length;
  };
}

/** Reports the first key and the first value that have a subject but no schema ID. */
async function createSubjectWarner(
  registry: RegistryService | undefined,
  topic: string,
  choices: TopicChoices,
  onWarning: (line: number, text: string) => void,
): Promise<(batch: readonly LineMessage[]) => void> {
  const subjects = new Map<RecordSide, string>();
  for (const side of ['key', 'value'] as const) {
    const { subject = `${topic}-${side}`, frame } = findTopicChoice(choices, topic, side) ?? {};
    // The warning is only advice, so a registry that fails does not prevent publishing.
    const versions = frame === 'none' ? [] : await registry?.versions(subject).catch(() => []);
    if (versions?.length) subjects.set(side, subject);
  }
  let remaining = maxComparedMessages;
  return (batch) => {
    for (const [side, subject] of remaining > 0 ? subjects : []) {
      const unframed = batch.slice(0, remaining).find(({ [side]: bytes, headers = [] }) => {
        return bytes && readFrame(side, bytes, headers, registry?.idBytes) === undefined;
      });
      if (unframed === undefined) continue;
      subjects.delete(side);
      const text = `The ${side} has no schema ID, but the registry has the subject ${subject}. Add --${side}-schema '${subject}'.`;
      onWarning(unframed.line, escapeUnprintable(text));
    }
    remaining -= batch.length;
  };
}

/** Expresses the fix in the terms of the command line. */
function formatHint({ field, values, fix }: ShapeWarning, message: LineMessage, shape: TopicShape): string {
  const { example } = selectTypeShape(message, shape, minSampleSize);
  const lacksKey = field === 'key' && message.key === undefined;
  const blank = { ...example, key: '', keyFormat: '', valueFormat: '', headers: [] };
  const fixed = lacksKey ? example : (fix?.apply(blank) ?? blank);
  if (field === 'headers') {
    const header = example.headers.findLast(({ key }) => key === values[1]);
    return header === undefined || header.format
      ? ''
      : ` Add "headers":${JSON.stringify({ [header.key]: header.value })}.`;
  }
  const [format, schema] = [fixed[`${field}Format`], fixed[`${field}Schema`]];
  const option = format && (schema ? `--${field}-schema '${schema}'` : `--${field}-format ${format}`);
  if (fixed.key !== '') return ` Send lines such as {"key":…,"value":…}${option && `, with ${option}`}.`;
  return option && ` Add ${option}.`;
}
