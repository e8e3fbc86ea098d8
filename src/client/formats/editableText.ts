/** Converts a received message to the fields of the Publish form or a PRODUCER block. */
import type { ProducerText } from '../../formats/kafkaFile/producerText.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import { toProducerText, withDecoded } from '../../formats/messages/producerForm.ts';
import { parseJson, printJson } from '../../formats/schema/exactJson.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import type { InspectedPayload } from '../schemas/schemaDecoder.ts';

/**
 * Uses the decoded JSON and its schema if publishing them would produce the same message. Otherwise, uses the
 * bytes.
 */
export function toEditableText(
  record: ReceivedRecord,
  inspected: { readonly [side in RecordSide]?: InspectedPayload | undefined },
): ProducerText {
  let text = toProducerText(record);
  for (const side of ['key', 'value'] as const) {
    const { decoded, origin, messages = [] } = inspected[side] ?? {};
    if (decoded?.json === undefined || decoded.schema === undefined || origin === undefined) continue;
    const { kind, name } = decoded.schema;
    const { node } = parseJson(decoded.json);
    const json = side === 'value' && node !== undefined ? printJson(node, 'lines') : decoded.json;
    text = withDecoded(text, side, json, { kind, origin, message: messages.length > 1 ? name : undefined });
  }
  return text;
}
