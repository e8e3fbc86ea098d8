/** Creates the decoder of a topic from the team's `.eddy/schemas.json` and the caller's own choices. */
import type { Localizer } from '../../base/localizer.ts';
import { unpackableCompressions } from '../../formats/messages/formats/detectCompression.ts';
import type { RegistryService } from '../schemas/registryService.ts';
import {
  findTopicChoice,
  type RecordField,
  type SchemaChoice,
  type TopicChoices,
} from '../schemas/topicChoices.ts';
import type { DetectionOptions } from './fieldFormat.ts';
import { RecordDecoder } from './recordDecoder.ts';

export interface TopicDecoderOptions extends DetectionOptions {
  readonly registry: RegistryService | undefined;
  readonly teamChoices: TopicChoices;
  readonly l10n: Localizer;
  /** Returns a choice that replaces the team's choice for a field. */
  readonly override?: (field: RecordField) => SchemaChoice | undefined;
  /** If true, the format of a field without a choice is detected. */
  readonly detects?: boolean;
  /** If true, well-known headers are decoded even without detection. */
  readonly decodesKnownHeaders?: boolean;
  /** Skips large payloads, to keep lists fast and small. */
  readonly skipsLarge?: boolean;
}

/** The detection of every view and filter, so that a filter selects the same messages everywhere. */
export const fullDetection = {
  detects: true,
  detectsConnectJson: true,
  compressions: unpackableCompressions,
} as const;

export function createTopicDecoder(topic: string, options: TopicDecoderOptions): RecordDecoder {
  const {
    registry,
    teamChoices,
    l10n,
    override,
    detects,
    skipsLarge = false,
    decodesKnownHeaders = false,
  } = options;
  const choose = (field: RecordField): SchemaChoice | undefined => {
    const choice = override?.(field) ?? findTopicChoice(teamChoices, topic, field);
    const isOpen = (choice?.file ?? choice?.subject ?? choice?.frame ?? choice?.format) === undefined;
    return detects && isOpen ? { ...choice, format: 'auto' } : choice;
  };
  return new RecordDecoder({
    registry,
    l10n,
    skipsLarge,
    decodesKnownHeaders,
    detectsConnectJson: options.detectsConnectJson,
    compressions: detects ? options.compressions : [],
    choices: { key: choose('key'), value: choose('value') },
    headerFormats: (name) => choose(`header:${name}`)?.format,
    protoFolders: teamChoices,
  });
}
