/** Warns if the messages to publish differ from the topic's recent messages, or else from its subject. */

import type { Localizer } from '../../../base/localizer.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import { decodeUtf8 } from '../../../formats/messages/bytes.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import {
  compareShape,
  isValidIn,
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
import { TopicEvidence } from '../topicEvidence.ts';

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
  /** The source of the messages, for the wording of a warning. The default is `message`. */
  readonly place?: 'message' | 'block';
}

interface MessageWarning {
  readonly text: string;
  readonly remedies: readonly Remedy[];
}

/** Returns the localized warnings about a message. */
export type ShapeWarner = (message: LineMessage) => readonly MessageWarning[];

export const encodeGoal = 'To encode it like the others, {0}.';
export const allowMismatch: Remedy = { option: 'allow-mismatch', goal: 'If this is intended, {0}.' };

export async function createShapeWarner(
  target: ComparedTopic,
  evidence = new TopicEvidence(target.service),
): Promise<ShapeWarner> {
  const { service, topic, l10n, place = 'message' } = target;
  const { teamChoices, decoder } = await loadDecoder(target);
  const readSample = async () => (await evidence.read(topic)).applications;
  const shape = await loadTopicShape(service, topic, decoder, { readSample });
  const checkShape: ShapeWarner = (message) => {
    if (shape === undefined) return [];
    const differences = compareShape(message, shape).filter(
      ({ field }) => field !== 'key' || !hasExactKey(message, shape, target),
    );
    return differences.map((warning) => {
      const text = l10n.t(selectTemplate(warning, place), ...warning.values);
      return { text, remedies: [...listFixes(warning, message, shape), allowMismatch] };
    });
  };
  if (shape !== undefined && shape.sampleSize >= minSampleSize) return checkShape;
  const checkSubjects = await createSubjectWarner(target, teamChoices);
  return (message) => [...checkSubjects(message), ...checkShape(message)];
}

/**
 * Returns true if an exported or encoded key has the topic's format, even if its bytes are printable.
 * Exported digits do not count, because they can be the text key of another topic.
 */
export function hasExactKey(
  { key, offset }: LineMessage,
  shape: TopicShape,
  { encoders }: ComparedTopic,
): boolean {
  if (key === undefined || !isValidIn(key, shape.encodings.key)) return false;
  return offset === undefined ? encoders?.has('key') === true : !/^[-\d.]+$/.test(decodeUtf8(key));
}

export async function loadDecoder({ registry, topic, root, l10n, choices }: ComparedTopic) {
  const teamChoices = choices ?? (await findNearestChoices(root, root));
  const decoder = createTopicDecoder(topic, { registry, teamChoices, detects: true, skipsLarge: true, l10n });
  return { teamChoices, decoder };
}

/** Reports a key or a value that has a subject but no schema ID. */
async function createSubjectWarner(target: ComparedTopic, choices: TopicChoices): Promise<ShapeWarner> {
  const { registry, topic, l10n } = target;
  const warnings: (MessageWarning & { readonly side: RecordSide })[] = [];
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
    if (versions.length > 0) warnings.push({ side, ...describeMissingId(side, subject, l10n) });
  }
  const lacksId = (side: RecordSide, { [side]: bytes, headers = [] }: LineMessage): boolean =>
    !!bytes && readFrame(side, bytes, headers, registry?.idBytes) === undefined;
  return (message) => warnings.filter(({ side }) => lacksId(side, message));
}

function describeMissingId(side: RecordSide, subject: string, l10n: Localizer): MessageWarning {
  const text =
    side === 'key'
      ? l10n.t('The key has no schema ID, but the registry has the subject {0}.', subject)
      : l10n.t('The value has no schema ID, but the registry has the subject {0}.', subject);
  return { text, remedies: [{ option: `${side}-schema`, value: subject }] };
}

/** Converts the form's fix to options. */
function listFixes({ field, values, fix }: ShapeWarning, message: LineMessage, shape: TopicShape): Remedy[] {
  const { example } = selectTypeShape(message, shape, minSampleSize);
  const lacksKey = field === 'key' && message.key === undefined;
  const blank = { ...example, key: '', keyFormat: '', valueFormat: '', headers: [] };
  const fixed = lacksKey ? example : (fix?.apply(blank) ?? blank);
  if (field === 'headers') {
    const header = example.headers.findLast(({ key }) => key === values[1]);
    if (header === undefined || header.format) return [];
    return [{ option: 'headers', value: escapeUnprintable(JSON.stringify({ [header.key]: header.value })) }];
  }
  const [format, schema] = [fixed[`${field}Format`], fixed[`${field}Schema`]];
  const remedies: Remedy[] = fixed.key === '' ? [] : [{ option: 'key' }];
  if (format === '') return remedies;
  if (schema)
    return [...remedies, { option: `${field}-schema`, value: escapeUnprintable(schema), goal: encodeGoal }];
  return [...remedies, { option: `${field}-format`, value: format, goal: encodeGoal }];
}
