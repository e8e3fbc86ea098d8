/**
 * UpdateFeatures upgrades and downgrades feature levels. A request applies either all of its updates or none
 * (KIP-584, KIP-1022).
 */
import assert from 'node:assert/strict';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import { updateFeaturesApi } from '../../../src/formats/protocol/messages/updateFeatures.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, type RawConnection, software } from './connection.ts';
import { versionsOf } from './versions.ts';

const [upgrade, safeDowngrade, unsafeDowngrade] = [1, 2, 3] as const;
const [UNSUPPORTED_VERSION, INVALID_UPDATE_VERSION] = [35, 95] as const;

type Update = readonly [feature: string, level: number, upgradeType?: number];

describe('every version: UpdateFeatures', () => {
  const clean = cleanUp();

  for (const version of versionsOf(updateFeaturesApi)) {
    it(`UpdateFeatures v${version}`, async () => {
      const connection = await connectRaw(clean);
      const feature = 'transaction.version';
      const update = (maxVersionLevel: number) => {
        const featureUpdates = [{ feature, maxVersionLevel }];
        return connection.request(updateFeaturesApi, version, { featureUpdates });
      };
      clean.defer(async () => void (await update(2)));
      assert.equal((await updateFeatures(connection, [[feature, 1, safeDowngrade]])).errorCode, 0);
      await waitForLevel(connection, feature, 1);
      const results = version < 2 ? [{ feature, errorCode: 0, errorMessage: 'NONE' }] : [];
      const expected = { throttleTimeMs: 0, errorCode: 0, errorMessage: null, results };
      assert.deepEqual(await update(2), expected);
      await waitForLevel(connection, feature, 2);
      assert.equal((await update(1)).errorCode, INVALID_UPDATE_VERSION);
    });
  }

  const invalidUpdates: readonly (readonly [Update, RegExp])[] = [
    [['no.such.feature', 1], /does not support this feature/],
    [['transaction.version', 3], /only supports versions 0-2/],
    [['transaction.version', -1], /cannot be less than 0/],
    [['transaction.version', 1], /Can't downgrade the version of this feature without/],
    [['transaction.version', 2, 7], /does not support the given upgrade type/],
    [['metadata.version', 6, safeDowngrade], /only supports versions 7-33/],
    [['metadata.version', 32, safeDowngrade], /metadata/],
    [['metadata.version', 32, unsafeDowngrade], /metadata/],
    [['kraft.version', 2], /only supports versions/],
  ];
  for (const [[feature, level, type = upgrade], pattern] of invalidUpdates) {
    it(`rejects level ${level} of ${feature} with upgrade type ${type}`, async () => {
      const connection = await connectRaw(clean);
      const good: Update = ['group.version', 0, safeDowngrade];
      const { errorCode, errorMessage } = await updateFeatures(connection, [good, [feature, level, type]]);
      assert.equal(errorCode, INVALID_UPDATE_VERSION);
      assert.match(errorMessage ?? '', pattern);
      await waitForLevel(connection, 'group.version', 1);
    });
  }

  it('changes nothing with validateOnly or for the current levels', async () => {
    const connection = await connectRaw(clean);
    const same: readonly Update[] = [
      ['metadata.version', 33],
      ['kraft.version', 0],
      ['group.version', 1],
    ];
    assert.equal((await updateFeatures(connection, same)).errorCode, 0);
    assert.equal(
      (await updateFeatures(connection, [['group.version', 0, safeDowngrade]], true)).errorCode,
      0,
    );
    await waitForLevel(connection, 'group.version', 1);
  });

  const joins = {
    'group.version': async (connection: RawConnection) => {
      const joining = { rebalanceTimeoutMs: 5_000, subscribedTopicNames: ['x'], topicPartitions: [] };
      return (await connection.request(consumerGroupHeartbeatApi, 1, { ...newMember(), ...joining }))
        .errorCode;
    },
    'streams.version': async (connection: RawConnection) => {
      const request = { ...newMember(), endpointInformationEpoch: -1 };
      return (await connection.request(streamsGroupHeartbeatApi, 1, request)).errorCode;
    },
  };
  for (const [feature, join] of Object.entries(joins)) {
    it(`rejects the corresponding group protocol while ${feature} is disabled`, async () => {
      const connection = await connectRaw(clean);
      clean.defer(async () => void (await updateFeatures(connection, [[feature, 1]])));
      assert.equal((await updateFeatures(connection, [[feature, 0, safeDowngrade]])).errorCode, 0);
      await waitForLevel(connection, feature, undefined);
      assert.equal(await join(connection), UNSUPPORTED_VERSION);
      assert.equal((await updateFeatures(connection, [[feature, 1]])).errorCode, 0);
      await waitForLevel(connection, feature, 1);
      assert.notEqual(await join(connection), UNSUPPORTED_VERSION);
    });
  }

  it('hides features with minimum level 0 from ApiVersions before v4', async () => {
    const connection = await connectRaw(clean);
    const supported = async (version: number) =>
      (await connection.request(apiVersionsApi, version, software)).supportedFeatures;
    const beforeV4 = await supported(3);
    assert.ok(beforeV4.some(({ name }) => name === 'metadata.version'));
    assert.ok(beforeV4.every(({ minVersion }) => minVersion > 0));
    const transactions = (await supported(4)).find(({ name }) => name === 'transaction.version');
    assert.deepEqual(transactions, { name: 'transaction.version', minVersion: 0, maxVersion: 2 });
  });
});

function newMember() {
  return { groupId: unique('conformance.group'), memberId: unique('member'), memberEpoch: 0 };
}

function updateFeatures(connection: RawConnection, updates: readonly Update[], validateOnly = false) {
  const featureUpdates = updates.map(([feature, maxVersionLevel, upgradeType = upgrade]) => ({
    feature,
    maxVersionLevel,
    upgradeType,
  }));
  return connection.request(updateFeaturesApi, 2, { featureUpdates, validateOnly });
}

/** Waits until the broker reports the finalized level. `undefined` means that the feature is disabled. */
async function waitForLevel(connection: RawConnection, feature: string, level: number | undefined) {
  await eventually(`${feature} at ${level}`, async () => {
    const { finalizedFeatures } = await connection.request(apiVersionsApi, 4, software);
    const finalized = finalizedFeatures.find(({ name }) => name === feature);
    return finalized?.maxVersionLevel === level ? true : undefined;
  });
}
