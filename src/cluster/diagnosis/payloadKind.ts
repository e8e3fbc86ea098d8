/** Classifies a key or value from its bytes, and describes the result without revealing the content. */
import type { Localizer } from '../../base/localizer.ts';
import { isReadableText } from '../../formats/messages/bytes.ts';
import { isJsonText } from '../../formats/messages/shape/topicShape.ts';
import { type RecordSide, readFrame } from '../../formats/schema/wire.ts';
import type { SampledMessage } from './clusterState.ts';

/** `framed` has a schema ID. `json` is an object or an array. `long` and `int` are 8 and 4 binary bytes. */
export type PayloadKind = 'null' | 'framed' | 'json' | 'text' | 'long' | 'int' | 'binary';

export interface Payload {
  readonly side: RecordSide;
  readonly kind: PayloadKind;
  readonly sizeBytes: number;
}

type Message = Pick<SampledMessage, 'key' | 'value' | 'headers'>;

/** The first kind that fits is the result. A large `long` also looks like a frame. */
const kindsByPriority = ['null', 'json', 'text', 'long', 'int', 'framed'] as const;

export function classifyPayload(message: Message, side: RecordSide): Payload {
  const sizeBytes = message[side]?.length ?? 0;
  const hasSchemaHeader = message[side] !== null && readFrame(side, new Uint8Array(), message.headers);
  if (hasSchemaHeader) return { side, kind: 'framed', sizeBytes };
  return { side, kind: kindsByPriority.find((kind) => fitsKind(message, side, kind)) ?? 'binary', sizeBytes };
}

/**
 * Returns true if a serializer of this kind could have written the bytes. Several kinds can fit: a short
 * Avro key may have 8 bytes, and Protobuf may be readable. Check this before reporting a difference.
 */
export function fitsKind(message: Message, side: RecordSide, kind: PayloadKind): boolean {
  const bytes = message[side];
  if (bytes === null) return kind === 'null';
  switch (kind) {
    case 'null':
      return false;
    case 'framed':
      return readFrame(side, bytes, message.headers) !== undefined;
    case 'json':
      return isReadableText(bytes) && isJsonText(bytes);
    case 'text':
      return isReadableText(bytes);
    case 'long':
      return bytes.length === 8;
    case 'int':
      return bytes.length === 4;
    case 'binary':
      return true;
  }
}

/** Describes one key or value, such as "a 2-byte text key". */
export function describePayload({ side, kind, sizeBytes }: Payload, l10n: Localizer): string {
  const isKey = side === 'key';
  switch (kind) {
    case 'null':
      return isKey ? l10n.t('no key') : l10n.t('no value');
    case 'framed':
      return isKey ? l10n.t('a key with a schema ID') : l10n.t('a value with a schema ID');
    case 'json':
      return isKey ? l10n.t('a JSON key') : l10n.t('a JSON value');
    case 'text':
      if (!isKey) return l10n.t('a text value');
      return /^(?:8\d{0,2}|11|18)$/.test(String(sizeBytes))
        ? l10n.t('an {0}-byte text key', sizeBytes)
        : l10n.t('a {0}-byte text key', sizeBytes);
    case 'long':
      return isKey ? l10n.t('an 8-byte key') : l10n.t('an 8-byte value');
    case 'int':
      return isKey ? l10n.t('a 4-byte key') : l10n.t('a 4-byte value');
    case 'binary':
      return isKey ? l10n.t('a binary key') : l10n.t('a binary value');
  }
}

/** Describes several keys or values, such as "8-byte keys". */
export function describePayloads({ side, kind }: Omit<Payload, 'sizeBytes'>, l10n: Localizer): string {
  const isKey = side === 'key';
  switch (kind) {
    case 'null':
      return isKey ? l10n.t('no key') : l10n.t('no value');
    case 'framed':
      return isKey ? l10n.t('keys with a schema ID') : l10n.t('values with a schema ID');
    case 'json':
      return isKey ? l10n.t('JSON keys') : l10n.t('JSON values');
    case 'text':
      return isKey ? l10n.t('text keys') : l10n.t('text values');
    case 'long':
      return isKey ? l10n.t('8-byte keys') : l10n.t('8-byte values');
    case 'int':
      return isKey ? l10n.t('4-byte keys') : l10n.t('4-byte values');
    case 'binary':
      return isKey ? l10n.t('binary keys') : l10n.t('binary values');
  }
}
