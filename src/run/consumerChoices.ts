/**
 * Selects the schemas for a consumer block. The block's formats take precedence, then the team's
 * configuration, and then the schema IDs in the messages.
 */

import { type DecoderOptions, noDecodingChoice } from '../client/formats/recordDecoder.ts';
import type { EncoderContext } from '../client/schemas/encoder.ts';
import { findTopicChoice, originToChoice, type SchemaChoice } from '../client/schemas/topicChoices.ts';
import { plainText } from '../kafkaFile/formats.ts';
import type { ConsumerPlan } from '../kafkaFile/plan.ts';
import type { RecordSide } from '../schema/wire.ts';

export function consumerSchemaChoices(
  plan: ConsumerPlan,
  { choices: teamChoices, folder, root }: Pick<EncoderContext, 'choices' | 'folder' | 'root'>,
): DecoderOptions['choices'] {
  const choose = (side: RecordSide): SchemaChoice | undefined => {
    const format = plan[`${side}Format`];
    const teamChoice = findTopicChoice(teamChoices, plan.topic.text, side);
    if (format.name !== 'schema') return format === plainText ? teamChoice : noDecodingChoice;
    const blockChoice = originToChoice(format.origin, folder);
    const choice =
      blockChoice === undefined
        ? teamChoice
        : { ...blockChoice, protoPaths: teamChoices.protoPaths, ...(root && { root }) };
    return format.message === undefined ? choice : { ...choice, message: format.message };
  };
  return { key: choose('key'), value: choose('value') };
}
