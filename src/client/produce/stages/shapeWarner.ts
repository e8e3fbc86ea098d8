/** Warns if the messages to publish differ from the topic's recent messages, or else from its subject. */

import type { Localizer } from '../../../base/localizer.ts';
import {
  compareShape,
  minSampleSize,
  type ShapeWarning,
  selectTemplate,
} from '../../../formats/messages/shape/compareShape.ts';
import { selectTypeShape } from '../../../formats/messages/shape/selectTypeShape.ts';
import type { TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import { type RecordSide, readFrame } from '../../../formats/schema/wire.ts';
import type { ClusterService } from '../../clusterService.ts';
import { createTopicDecoder } from '../../formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../formats/loadTopicShape.ts';
import { findNearestChoices } from '../../schemas/findNearestChoices.ts';
import {
  getLookupTimeoutMs,
  type RegistryService,
  withRegistryTimeout,
} from '../../schemas/registryService.ts';
import { findTopicChoice, type TopicChoices } from '../../schemas/topicChoices.ts';
import type { PayloadEncoders } from '../encoding/payloadEncoders.ts';
import type { LineMessage } from '../input/messageReader.ts';

export interface ComparedTopic {
  readonly service: ClusterService;
  readonly registry: RegistryService | undefined;
  readonly topic: string;
  readonly l10n: Localizer;
  /** The folder that contains `.eddy`. By default, the search starts in the working directory. */
  readonly root?: string | undefined;
  /** The content of `.eddy/schemas.json`. By default, it is read from `root`. */
  readonly choices?: TopicChoices | undefined;
  /** The encoders of a plan. A side without one, or with an explicit one, needs no schema ID. */
  readonly encoders?: PayloadEncoders | undefined;
  /** If set, a warning ends with its fix: a command-line option, or a line of a PRODUCER block. */
  readonly hintSyntax?: 'options' | 'block' | undefined;
}

/** Returns the localized warnings about a message. */
export type ShapeWarner = (message: LineMessage) => readonly string[];

export async function createShapeWarner(target: ComparedTopic): Promise<ShapeWarner> {
  const { service, registry, topic, root, l10n } = target;
  const teamChoices = target.choices ?? (await findNearestChoices(root, root));
  const decoder = createTopicDecoder(topic, { registry, teamChoices, detects: true, skipsLarge: true, l10n });
  const shape = await loadTopicShape(service, topic, decoder);
  const place = target.hintSyntax === 'block' ? 'block' : 'message';
  const checkShape: ShapeWarner = (message) => {
    if (shape === undefined) return [];
    return compareShape(message, shape).map(
      (warning) =>
        l10n.t(selectTemplate(warning, place), ...warning.values) +
        formatHint(warning, message, shape, target),
    );
  };
  if (shape !== undefined && shape.sampleSize >= minSampleSize) return checkShape;
  const checkSubjects = await createSubjectWarner(target, teamChoices);
  return (message) => [...checkSubjects(message), ...checkShape(message)];
}

/** Reports a key or a value that has a subject but no schema ID. */
async function createSubjectWarner(target: ComparedTopic, choices: TopicChoices): Promise<ShapeWarner> {
  const { registry, topic } = target;
  const warnings: { readonly side: RecordSide; readonly text: string }[] = [];
  for (const side of ['key', 'value'] as const) {
    const { subject = `${topic}-${side}`, frame } = findTopicChoice(choices, topic, side) ?? {};
    if (registry === undefined || frame === 'none') continue;
    const encoder = target.encoders?.get(side);
    if (target.encoders !== undefined && (encoder?.schema === undefined || encoder.isExplicit)) continue;
    const lookup = withRegistryTimeout(
      registry.versions(subject),
      getLookupTimeoutMs(registry),
      'Timed out.',
    );
    // The warning is only advice, so a registry that fails does not prevent publishing.
    const versions = await lookup.catch(() => undefined);
    if (versions === undefined) break;
    if (versions.length > 0) warnings.push({ side, text: describeMissingId(side, subject, target) });
  }
  const lacksId = (side: RecordSide, { [side]: bytes, headers = [] }: LineMessage): boolean =>
    !!bytes && readFrame(side, bytes, headers, registry?.idBytes) === undefined;
  return (message) => warnings.filter(({ side }) => lacksId(side, message)).map(({ text }) => text);
}

function describeMissingId(side: RecordSide, subject: string, { l10n, hintSyntax }: ComparedTopic): string {
  const problem =
    side === 'key'
      ? l10n.t('The key has no schema ID, but the registry has the subject {0}.', subject)
      : l10n.t('The value has no schema ID, but the registry has the subject {0}.', subject);
  if (hintSyntax === 'options') return `${problem} Add --${side}-schema '${subject}'.`;
  if (hintSyntax === 'block')
    return `${problem} ${l10n.t('Set "{0}-format:" in the block to avro, protobuf or json-schema.', side)}`;
  return problem;
}

/** Expresses the fix in the terms of the front end. */
function formatHint(
  { field, values, fix }: ShapeWarning,
  message: LineMessage,
  shape: TopicShape,
  { l10n, hintSyntax }: ComparedTopic,
): string {
  if (hintSyntax === undefined) return '';
  if (hintSyntax === 'block')
    return ` ${l10n.t('If this is intended, add "-- @allow-mismatch" to the block.')}`;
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
