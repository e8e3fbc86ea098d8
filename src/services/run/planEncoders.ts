/** Loads the schema encoders of a plan, for both blocks and the Publish form. */
import type { EncoderFailure, EncoderRequest, LoadedEncoder } from '../../client/schemas/encoder.ts';
import type { ProducerPlan } from '../../formats/kafkaFile/plan.ts';

/** Returns the plan with its encoders. A null key or value needs no schema. */
export async function withEncoders(
  plan: ProducerPlan,
  load: (request: EncoderRequest) => Promise<LoadedEncoder>,
): Promise<{ readonly plan: ProducerPlan } | { readonly failure: EncoderFailure }> {
  let encoders: NonNullable<ProducerPlan['encoders']> = {};
  for (const side of ['key', 'value'] as const) {
    const format = plan[`${side}Format`];
    if (format.name !== 'schema' || plan[side] === undefined) continue;
    const loaded = await load({ ...format, topic: plan.topic.text, side });
    if (loaded.failure !== undefined) return { failure: loaded.failure };
    encoders = { ...encoders, [side]: loaded.encoder };
  }
  return { plan: { ...plan, encoders } };
}
