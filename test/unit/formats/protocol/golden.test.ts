/**
 * Frames written by hand from the protocol specification, to catch errors that the reader and writer share.
 */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { encodeRequestFrame, encodeResponseFrame } from '../../../../src/formats/protocol/frames.ts';
import { apiVersionsApi } from '../../../../src/formats/protocol/messages/apiVersions.ts';
import { consumerGroupHeartbeatApi } from '../../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import {
  offsetCommitKey,
  offsetCommitValue,
} from '../../../../src/formats/protocol/messages/offsetCommitRecord.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { decodeMessage, encodeMessage } from '../../../../src/formats/protocol/schema.ts';
import { decodeRequest, decodeResponse } from '../../../apiCodecs.ts';

const unhex = (text: string): Buffer => Buffer.from(text.replaceAll(/\s/g, ''), 'hex');
const assertHex = (parts: readonly Buffer[], expected: string): void =>
  assert.equal(Buffer.concat(parts).toString('hex'), unhex(expected).toString('hex'));
const header = { correlationId: 1, clientId: 'me' };

describe('golden frames', () => {
  it('encodes an ApiVersions v0 request with header v1', () => {
    assertHex(
      encodeRequestFrame(apiVersionsApi, 0, header, { clientSoftwareName: '', clientSoftwareVersion: '' }),
      `
      0000000c  0012 0000 00000001  0002 6d65`,
    );
  });

  it('encodes an ApiVersions v3 request with header v2, a non-compact client ID and compact strings', () => {
    const body = { clientSoftwareName: 'eddy', clientSoftwareVersion: '1' };
    assertHex(
      encodeRequestFrame(apiVersionsApi, 3, header, body),
      `
      00000015  0012 0003 00000001  0002 6d65 00
      05 65646479  02 31  00`,
    );
  });

  it('encodes the v0 response to an unsupported ApiVersions version', () => {
    const body = { errorCode: 35, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 5 }] };
    assertHex(
      encodeResponseFrame(apiVersionsApi, 0, 1, body),
      `
      00000010  00000001  0023 00000001 0012 0000 0005`,
    );
  });

  it('encodes an ApiVersions v3 response with tagged features and a non-flexible header', () => {
    const body = {
      errorCode: 0,
      apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 5 }],
      finalizedFeaturesEpoch: 9,
      finalizedFeatures: [{ name: 'kraft', maxVersionLevel: 1, minVersionLevel: 0 }],
    };
    assertHex(
      encodeResponseFrame(apiVersionsApi, 3, 1, body),
      `
      0000002b  00000001  0000  02 0012 0000 0005 00  00000000
      02  01 08 0000000000000009  02 0c 02 06 6b72616674 0001 0000 00`,
    );
  });

  it('encodes Metadata v1 requests for all topics and for none', () => {
    assertHex(
      encodeRequestFrame(metadataApi, 1, header, { topics: null }),
      `
      00000010  0003 0001 00000001  0002 6d65  ffffffff`,
    );
    assertHex(
      encodeRequestFrame(metadataApi, 1, header, { topics: [] }),
      `
      00000010  0003 0001 00000001  0002 6d65  00000000`,
    );
  });

  it('decodes Produce v3 and v13 requests', () => {
    const records = Buffer.from('batch');
    assert.deepEqual(
      decodeRequest(
        produceApi,
        3,
        unhex(`
      ffff ffff 000003e8  00000001 0001 74  00000001 00000002 00000005 6261746368`),
      ),
      {
        transactionalId: null,
        acks: -1,
        timeoutMs: 1000,
        topicData: [{ name: 't', topicId: zeroUuid, partitionData: [{ index: 2, records }] }],
      },
    );
    assert.deepEqual(
      decodeRequest(
        produceApi,
        13,
        unhex(`
      00 0001 000003e8  02 000102030405060708090a0b0c0d0e0f  02 00000002 06 6261746368 00  00 00`),
      ),
      {
        transactionalId: null,
        acks: 1,
        timeoutMs: 1000,
        topicData: [{ name: '', topicId: 'AAECAwQFBgcICQoLDA0ODw', partitionData: [{ index: 2, records }] }],
      },
    );
  });

  it('encodes a Fetch v12 response with a diverging epoch', () => {
    const body = {
      errorCode: 0,
      responses: [
        {
          topic: 't',
          topicId: zeroUuid,
          partitions: [
            {
              partitionIndex: 0,
              errorCode: 0,
              highWatermark: 5,
              divergingEpoch: { epoch: 2, endOffset: 3 },
              abortedTransactions: null,
              records: [Buffer.from('ab'), Buffer.from('c')],
            },
          ],
        },
      ],
    };
    assertHex(
      encodeResponseFrame(fetchApi, 12, 1, body),
      `
      0000004c  00000001 00  00000000 0000 00000000
      02 02 74  02  00000000 0000 0000000000000005 ffffffffffffffff ffffffffffffffff 00 ffffffff 04 616263
      01  00 0d 00000002 0000000000000003 00
      00  00`,
    );
  });

  it('decodes a Fetch v18 request without a high watermark', () => {
    const decoded = decodeRequest(
      fetchApi,
      18,
      unhex(`
      000001f4 00000001 7fffffff 00 00000000 ffffffff
      02 00000000000000000000000000000000
      02 00000003 ffffffff 0000000000000007 ffffffff ffffffffffffffff 00100000 00  00
      01  01  00`),
    );
    assert.equal(decoded.topics[0]?.partitions[0]?.highWatermark, Number.POSITIVE_INFINITY);
    assert.equal(decoded.topics[0]?.partitions[0]?.fetchOffset, 7);
    assert.deepEqual(decoded.replicaState, { replicaId: -1, replicaEpoch: -1 });
  });

  it('encodes the presence byte of a nullable struct in a ConsumerGroupHeartbeat v0 response', () => {
    const body = { errorCode: 0, memberId: 'm', memberEpoch: 3, heartbeatIntervalMs: 5000 };
    const assignment = { topicPartitions: [{ topicId: zeroUuid, partitions: [1] }] };
    assertHex(
      encodeResponseFrame(consumerGroupHeartbeatApi, 0, 1, body),
      `
      00000018  00000001 00  00000000 0000 00 02 6d 00000003 00001388  ff  00`,
    );
    assertHex(
      encodeResponseFrame(consumerGroupHeartbeatApi, 0, 1, { ...body, assignment }),
      `
      00000030  00000001 00  00000000 0000 00 02 6d 00000003 00001388
      01 02 00000000000000000000000000000000 02 00000001 00 00  00`,
    );
  });

  it('encodes and decodes a committed offset in __consumer_offsets', () => {
    const key = { group: 'g', topic: 't', partition: 3 };
    const value = { offset: 7, leaderEpoch: -1, metadata: 'm', commitTimestamp: 9 };
    assertHex(encodeMessage(offsetCommitKey, 0, key), '0001 67 0001 74 00000003');
    assertHex(
      encodeMessage(offsetCommitValue, 3, value),
      '0000000000000007 ffffffff 0001 6d 0000000000000009',
    );
    const decoded = decodeMessage(
      offsetCommitValue,
      1,
      unhex('0000000000000007 0001 6d 0000000000000009 0000000000000008'),
    );
    assert.deepEqual(decoded, { ...value, expireTimestamp: 8, topicId: zeroUuid });
  });
});

describe('ApiVersions special cases', () => {
  it('advertises Produce from version 0 but supports it from version 3', () => {
    assert.equal(produceApi.advertisedMinVersion, 0);
    assert.equal(produceApi.minVersion, 3);
    assert.throws(() => decodeRequest(produceApi, 2, Buffer.alloc(20)), /unsupported message version/);
  });

  it('encodes UNSUPPORTED_VERSION so that any client can read it', () => {
    const [frame] = encodeResponseFrame(apiVersionsApi, 0, 1, { errorCode: 35, apiKeys: [] });
    assert.equal(decodeResponse(apiVersionsApi, 0, (frame as Buffer).subarray(8)).errorCode, 35);
  });
});
