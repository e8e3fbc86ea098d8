/**
 * Suggests the content of the Publish form for a topic. The topic's recent messages are the best evidence.
 * Without them, the suggestion comes from the topic's schemas and the serializers in the workspace.
 */
import { basename } from 'node:path';
import type { Localizer } from '../../base/localizer.ts';
import type { TopicEncoder } from '../../client/schemas/encoder.ts';
import type { HeaderText } from '../../kafkaFile/producerText.ts';
import { schemaExampleText } from '../../kafkaFile/schemaExample.ts';
import type { TopicShape } from '../../messages/shape/topicShape.ts';
import { formatNameByKind } from '../../schema/origin.ts';
import type { RecordSide } from '../../schema/wire.ts';
import type { DraftSuggestion } from './publishProtocol.ts';

/** The formats and headers that the workspace's producer configuration implies. */
export interface ConfiguredSerializers {
  readonly keyFormat: string | undefined;
  readonly valueFormat: string | undefined;
  readonly headers: readonly HeaderText[];
  readonly file: string;
}

/** The encoders of the topic's default schemas. */
type TopicEncoders = { readonly [side in RecordSide]: TopicEncoder | undefined };

/** The form cannot edit a longer text. */
const maxTextLength = 64 * 1024;

export function suggestFromMessages(
  { example, sampleSize }: TopicShape,
  encoders: TopicEncoders,
  l10n: Localizer,
): DraftSuggestion {
  const { keyFormat, valueFormat, headers } = example;
  const getText = (side: RecordSide): string => (example[side].length > maxTextLength ? '' : example[side]);
  // The latest version is not pinned, so that the form uses a new version as soon as it is registered.
  const getSchema = (side: RecordSide): string | undefined => {
    const latest = encoders[side]?.registered;
    const schema = example[`${side}Schema`];
    return latest !== undefined && schema === `${latest.subject} ${latest.version}` ? undefined : schema;
  };
  return {
    source:
      sampleSize === 1
        ? l10n.t('Suggested from the last message')
        : l10n.t('Suggested from the last {0} messages', sampleSize),
    fields: {
      key: getText('key'),
      keyFormat,
      keySchema: getSchema('key'),
      value: getText('value'),
      valueFormat,
      valueSchema: getSchema('value'),
      headers,
    },
  };
}

/** A schema overrides the serializer of its side. Returns null if there is neither. */
export function suggestFromConfiguration(
  encoders: TopicEncoders,
  serializers: ConfiguredSerializers | undefined,
  l10n: Localizer,
): DraftSuggestion | null {
  const sources: string[] = [];
  let fields: DraftSuggestion['fields'] = {};
  for (const side of ['key', 'value'] as const) {
    const encoder = encoders[side];
    const format = encoder ? formatNameByKind[encoder.kind] : serializers?.[`${side}Format`];
    if (format === undefined) continue;
    sources.push(encoder ? describeSchemaSource(encoder) : (serializers?.file ?? ''));
    // The form's sample value is JSON text, which other formats cannot encode.
    if (format === '' || format === 'string') continue;
    const text = encoder ? schemaExampleText(encoder, side, true) : '';
    fields = { ...fields, [side]: text, [`${side}Format`]: format };
  }
  if (serializers !== undefined && serializers.headers.length > 0) {
    sources.push(serializers.file);
    fields = { ...fields, headers: serializers.headers };
  }
  if (sources.length === 0) return null;
  return { source: l10n.t('Suggested from {0}', [...new Set(sources)].join(', ')), fields };
}

function describeSchemaSource({ registered, file = '' }: TopicEncoder): string {
  return registered?.subject ?? basename(file);
}
