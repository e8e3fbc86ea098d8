/**
 * Decides how an input becomes the messages of a topic: its encoders, its schema IDs and its partitioner.
 * Every front end calls `planPublishing`, and only translates its own options.
 */

import type { Remedy } from '../../formats/messages/remedy.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import type { ClusterService } from '../clusterService.ts';
import type { SchemaTarget } from './encoding/exportedSchemas.ts';
import { loadStatedEncoder, type StatedSchema } from './encoding/loadStatedEncoder.ts';
import type { PayloadEncoder, PayloadEncoders } from './encoding/payloadEncoders.ts';
import { type EncoderOptions, loadSelectedEncoder, omitSchemaId } from './encoding/selectedEncoder.ts';
import { type EncodedTopic, TopicEncoders } from './encoding/topicEncoders.ts';
import { OptionError } from './optionError.ts';
import { createSendSettings, type SendChoices, type SendSettings } from './send/sendSettings.ts';

export interface PublishTopic extends EncodedTopic {
  readonly service: ClusterService;
  onWarning(text: string, remedies?: readonly Remedy[]): void;
}

/** The explicit options. The topic decides each one that is undefined. */
export interface PublishChoices extends SendChoices, EncoderOptions, Pick<SchemaTarget, 'mapsSchemaIds'> {}

export interface PublishPlan {
  readonly encoders: PayloadEncoders;
  readonly topicEncoders: TopicEncoders;
  readonly schemaTarget: SchemaTarget;
  readonly sendSettings: SendSettings;
}

/**
 * @throws {OptionError} if the options are invalid, or select a schema that cannot be used
 * @throws {RegistryError} if the options select a schema, and the registry fails
 */
export async function planPublishing(target: PublishTopic, choices: PublishChoices): Promise<PublishPlan> {
  const { service, topic, registry, onWarning } = target;
  const { mapsSchemaIds } = choices;
  if (mapsSchemaIds && registry === undefined)
    throw new OptionError('map-schema-ids', 'A schema registry is required.', { option: 'schema-registry' });
  const sendSettings = createSendSettings(service, choices, onWarning, target.evidence);
  const writesId = choices['no-schema-id'] ? false : choices['schema-id'];
  const defaults = new TopicEncoders({ ...target, evidence: sendSettings.evidence }, writesId);
  const chooseEncoder = async (side: RecordSide): Promise<readonly [RecordSide, PayloadEncoder][]> => {
    const encoder =
      (await loadSelectedEncoder(choices, side, target, defaults)) ?? (await defaults.choose(side));
    if (encoder === undefined) return [];
    if (choices[`${side}-schema`] !== undefined && (await defaults.lacksSchemaId(side, encoder)))
      throw new OptionError(
        `${side}-schema`,
        `The recent ${side}s in ${topic} have schema IDs, but no schema registry is selected.`,
        { option: 'schema-registry' },
        omitSchemaId,
      );
    return [[side, encoder]];
  };
  const entries = await Promise.all([chooseEncoder('key'), chooseEncoder('value')]);
  const loadStated = (stated: StatedSchema): Promise<PayloadEncoder> =>
    loadStatedEncoder(stated, defaults, target, choices['no-schema-id']);
  return {
    encoders: new Map(entries.flat()),
    topicEncoders: defaults,
    schemaTarget: { topic, registry, mapsSchemaIds, loadStated },
    sendSettings,
  };
}
