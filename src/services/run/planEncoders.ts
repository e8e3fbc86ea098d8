/** Loads the schema encoders of a plan, for both blocks and the Publish form. */
import type { PayloadEncoder } from '../../client/produce/encoding/payloadEncoders.ts';
import type { TopicEncoders } from '../../client/produce/encoding/topicEncoders.ts';
import type {
  EncoderFailure,
  EncoderRequest,
  LoadedEncoder,
  TopicEncoder,
} from '../../client/schemas/encoder.ts';
import type { ProducerPlan } from '../../formats/kafkaFile/plan.ts';
import type { Remedy } from '../../formats/messages/remedy.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';

/** Returns the result of `TopicEncoders.choose`. */
export type EncoderChooser = (topic: string, side: RecordSide) => Promise<PayloadEncoder | undefined>;

export interface PlanFailure extends EncoderFailure {
  /** Set for a conflict in the topic's evidence. */
  readonly remedies?: readonly Remedy[];
}

/**
 * Returns the plan with its encoders. A null key or value needs no schema.
 * @param choose decides for a side without a format. If undefined, such a side is plain text.
 */
export async function withEncoders(
  plan: ProducerPlan,
  load: (request: EncoderRequest) => Promise<LoadedEncoder>,
  choose?: EncoderChooser,
): Promise<{ readonly plan: ProducerPlan } | { readonly failure: PlanFailure }> {
  const topic = plan.topic.text;
  let result: ProducerPlan = { ...plan, encoders: {} };
  const sides = (['key', 'value'] as const).filter((side) => plan[side] !== undefined);
  // A registry that does not respond costs one timeout, not one for each side.
  const choices = await Promise.all(
    sides.map((side) => (plan.unformattedSides.includes(side) ? choose?.(topic, side) : undefined)),
  );
  for (const [index, side] of sides.entries()) {
    const chosen = choices[index];
    if (chosen?.conflict !== undefined) {
      const { text: message, remedies } = chosen.conflict;
      return { failure: { cause: 'schema', message, remedies } };
    }
    const format = chosen?.format ?? plan[`${side}Format`];
    result = { ...result, [`${side}Format`]: format };
    if (format.name !== 'schema') continue;
    const loaded: LoadedEncoder = chosen?.schema
      ? { encoder: acceptUnquotedKey(chosen.schema, side) }
      : await load({ ...format, topic, side });
    if (loaded.failure !== undefined) return { failure: loaded.failure };
    result = { ...result, encoders: { ...result.encoders, [side]: loaded.encoder } };
  }
  return { plan: result };
}

/** Replaces a selected schema with a failure if it would add an ID that the applications do not write. */
export async function checkSchemaId(
  loaded: LoadedEncoder,
  side: RecordSide,
  encoders: TopicEncoders,
): Promise<LoadedEncoder | { readonly failure: PlanFailure }> {
  const conflict = loaded.failure ? undefined : await encoders.findIdConflict(side, loaded.encoder);
  if (conflict === undefined) return loaded;
  return { failure: { cause: 'schema', message: conflict.text, remedies: conflict.remedies } };
}

/** Without a format, the key `a` is valid for the schema "string", as in a message file. */
export function acceptUnquotedKey(encoder: TopicEncoder, side: RecordSide): TopicEncoder {
  if (side === 'value') return encoder;
  const encode: TopicEncoder['encode'] = (text) => {
    const encoded = encoder.encode(text);
    const quoted = encoded.problems === undefined ? encoded : encoder.encode(JSON.stringify(text));
    return quoted.problems === undefined ? quoted : encoded;
  };
  return { ...encoder, encode };
}
