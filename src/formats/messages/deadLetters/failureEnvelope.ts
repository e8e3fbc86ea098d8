/** Reads a dead letter whose JSON value wraps the original, as applications without a framework write it. */
import { decodeUtf8 } from '../bytes.ts';
import type { ReceivedRecord, RecordHeader } from '../message.ts';
import { originalTopicHeaders } from './readFailure.ts';

const maxEnvelopeBytes = 64 * 1024;
/** Without such a field, the value can be a copy of a message that has its own `error` field. */
const wrapperField = /^(?:original_?(?:event|message|payload|value|record|topic)|offset)$/i;
const fieldsByHeader = {
  error: /^(?:(?:error|exception|failure)(?:_?(?:message|reason))?|reason)$/i,
  'dead-letter-topic': /^(?:original_?|source_?)?topic$/i,
  'dead-letter-partition': /^(?:original_?|source_?)?partition$/i,
  'dead-letter-offset': /^(?:original_?|source_?)?offset$/i,
};

/** Returns the headers of a message in a dead-letter topic, with the fields of its envelope as headers. */
export function withEnvelopeHeaders({
  headers,
  value,
}: Pick<ReceivedRecord, 'headers' | 'value'>): readonly RecordHeader[] {
  if (headers.some(({ key }) => originalTopicHeaders.has(key))) return headers;
  const fields = parseFields(value);
  const isEnvelope = [wrapperField, fieldsByHeader.error].every((pattern) =>
    fields.some(([name]) => pattern.test(name)),
  );
  if (!isEnvelope) return headers;
  const added = Object.entries(fieldsByHeader).flatMap(([key, pattern]) => {
    const field = fields.find(([name]) => pattern.test(name))?.[1];
    if (typeof field !== 'string' && typeof field !== 'number') return [];
    return { key, value: Buffer.from(String(field)) };
  });
  return [...added, ...headers];
}

function parseFields(value: Uint8Array | null): readonly (readonly [string, unknown])[] {
  if (value?.[0] !== '{'.charCodeAt(0) || value.length > maxEnvelopeBytes) return [];
  try {
    return Object.entries(JSON.parse(decodeUtf8(value)));
  } catch {
    // Malformed JSON is a common reason for a dead letter.
    return [];
  }
}
