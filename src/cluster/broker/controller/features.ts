/**
 * The supported feature levels (KIP-584), and UpdateFeatures on the controller (Kafka's
 * FeatureControlManager).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { updateFeaturesApi } from '../../../formats/protocol/messages/updateFeatures.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from './apiError.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import type { MetadataImage } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';

type Request = Decoded<typeof updateFeaturesApi.request>;

/** The level of `share.version` that adds dead-letter topics (KIP-1191). */
export const deadLetterShareVersion = 2;

/** The initial levels of Kafka 4.4, for the features that Eddy supports. Metadata version 33 is 4.4-IV2. */
export const bootstrapFeatures: ReadonlyMap<string, number> = new Map([
  ['metadata.version', 33],
  ['eligible.leader.replicas.version', 1],
  ['transaction.version', 2],
  ['group.version', 1],
  ['streams.version', 1],
  ['share.version', deadLetterShareVersion],
]);

/**
 * The supported level range of each feature. Eligible leader replicas cannot be disabled. `kraft.version` is
 * always 0, because the quorum's voters are static.
 */
export const supportedFeatures: ReadonlyMap<string, readonly [min: number, max: number]> = new Map([
  ['metadata.version', [7, 33]],
  ['kraft.version', [0, 0]],
  ['eligible.leader.replicas.version', [1, 1]],
  ['transaction.version', [0, 2]],
  ['group.version', [0, 1]],
  ['streams.version', [0, 1]],
  ['share.version', [0, deadLetterShareVersion]],
]);

/** The codes of Kafka's FeatureUpdate.UpgradeType. */
const [upgrade, unsafeDowngrade] = [1, 3] as const;

/**
 * Raises `share.version` in a cluster that Eddy 0.17 or earlier has stored. Those brokers registered without
 * features, and the current ones register with them. So this happens once, and a later downgrade remains.
 */
export function migrateFeatures({ featureLevels, brokers }: MetadataImage): readonly MetadataRecord[] {
  const isMigrated = [...brokers.values()].some(({ features }) => features.length > 0);
  if (featureLevels.get('share.version') !== 1 || isMigrated) return [];
  return [{ type: 'FeatureLevel', value: { name: 'share.version', featureLevel: deadLetterShareVersion } }];
}

/** Applies all updates or none. */
export function updateFeatures(
  { image }: ControllerState,
  { featureUpdates, validateOnly }: Request,
): ControllerResult<Encodable<typeof updateFeaturesApi.response>> {
  const records: MetadataRecord[] = [];
  try {
    for (const update of featureUpdates) {
      const { feature: name, maxVersionLevel: featureLevel } = update;
      const current = image.featureLevels.get(name) ?? 0;
      checkUpdate(update, current);
      if (featureLevel !== current) records.push({ type: 'FeatureLevel', value: { name, featureLevel } });
    }
  } catch (error) {
    const { code, message } = ApiError.from(error);
    const errorMessage = `The update failed for all features since the following feature had an error: ${message}`;
    return { records: [], response: { errorCode: code, errorMessage } };
  }
  const results = featureUpdates.map(({ feature }) => ({
    feature,
    errorCode: errorCodes.NONE,
    errorMessage: 'NONE',
  }));
  const response = { errorCode: errorCodes.NONE, errorMessage: null, results };
  return { records: validateOnly ? [] : records, response };
}

/**
 * Throws an `ApiError` if the update is invalid. Version 0 of the request has no upgrade type. It can only
 * raise levels, regardless of `allowDowngrade`.
 */
function checkUpdate(
  { feature, maxVersionLevel: level, upgradeType: type }: Request['featureUpdates'][number],
  current: number,
): void {
  const reject = (reason: string): never => {
    const summary = `Invalid update version ${level} for feature ${feature}.`;
    throw new ApiError(errorCodes.INVALID_UPDATE_VERSION, `${summary} ${reason}`);
  };
  if (type < upgrade || type > unsafeDowngrade) {
    reject('The controller does not support the given upgrade type.');
  }
  if (level < 0) reject('A feature version cannot be less than 0.');
  const [min, max] =
    supportedFeatures.get(feature) ?? reject('The controller does not support this feature.');
  if (level < min || level > max) reject(`The controller only supports versions ${min}-${max}`);
  if (level < current && type === upgrade) {
    reject("Can't downgrade the version of this feature without setting the upgrade type to a downgrade.");
  }
  if (level > current && type !== upgrade) reject("Can't downgrade to a newer version.");
  if (level < current && feature === 'metadata.version') {
    reject('Refusing to perform the requested downgrade because it might delete metadata information.');
  }
}
