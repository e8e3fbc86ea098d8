/**
 * Selects the schemas for a consumer block. The block's formats take precedence, then the team's
 * configuration, and then the schema IDs in the messages.
 */

import { createTopicDecoder } from '../../client/formats/createTopicDecoder.ts';
import {
  type DecoderOptions,
  noDecodingChoice,
  type RecordDecoder,
} from '../../client/formats/recordDecoder.ts';
import type { EncoderContext } from '../../client/schemas/encoder.ts';
import {
  findTopicChoice,
  originToChoice,
  type RecordField,
  type SchemaChoice,
  withChosenMessage,
} from '../../client/schemas/topicChoices.ts';
import { plainText } from '../../formats/kafkaFile/formats.ts';
import type { ConsumerPlan } from '../../formats/kafkaFile/plan.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';

/** @param skipsLarge if true, large payloads are not decoded */
export function createBlockDecoder(
  plan: ConsumerPlan,
  context: EncoderContext,
  skipsLarge = false,
): RecordDecoder {
  const { registry, choices: teamChoices, l10n } = context;
  const choices = consumerSchemaChoices(plan, context);
  const override = (field: RecordField): SchemaChoice | undefined =>
    field === 'key' || field === 'value' ? choices[field] : undefined;
  return createTopicDecoder(plan.topic.text, {
    registry,
    teamChoices,
    l10n,
    override,
    skipsLarge,
    decodesKnownHeaders: true,
  });
}

function consumerSchemaChoices(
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
    return format.message === undefined ? choice : withChosenMessage(choice, format.message);
  };
  return { key: choose('key'), value: choose('value') };
}
