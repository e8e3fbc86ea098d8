/** Fills a sample from the `.avsc` file of the listener's class. A schema of the topic takes precedence. */
import { basename } from 'node:path';
import type { EncoderRequest, LoadedEncoder } from '../../client/schemas/encoder.ts';
import { schemaExampleText } from '../../formats/kafkaFile/schemaExample.ts';
import { writeSchemaFormat } from '../../formats/kafkaFile/schemaFormat.ts';
import type { PayloadSample } from '../../formats/messages/shape/payloadSample.ts';

/** The schema need not be registered yet. Publishing the sample then reports that. */
export async function applySchemaFile(
  topic: string,
  sample: PayloadSample,
  load: (request: EncoderRequest) => Promise<LoadedEncoder>,
): Promise<PayloadSample> {
  const origin = sample.schemaFile;
  if (origin === undefined) return sample;
  const requested = { kind: 'AVRO', origin, message: undefined } as const;
  const loaded = await load({ ...requested, topic, side: 'value' });
  const encoder = loaded.failure ? loaded.local : loaded.encoder;
  const name = basename(origin.path);
  if (encoder === undefined) {
    const template = 'The fields are unknown, because {0} cannot be read: {1}';
    return { ...sample, label: { template, values: [name, loaded.failure?.message ?? ''] } };
  }
  const { format, schema } = writeSchemaFormat(requested);
  const value = schemaExampleText(encoder, 'value', true);
  return {
    ...sample,
    fields: { ...sample.fields, value, valueFormat: format, valueSchema: schema || undefined },
    label: { template: 'Suggested from {0}', values: [name] },
  };
}
