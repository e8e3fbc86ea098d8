/**
 * ApiVersions and its special cases. It is a client's first request, sent before the client knows which
 * versions the broker supports.
 */
import assert from 'node:assert/strict';
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { createPartitionsApi } from '../../../src/formats/protocol/messages/createPartitions.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { deleteGroupsApi } from '../../../src/formats/protocol/messages/deleteGroups.ts';
import { deleteTopicsApi } from '../../../src/formats/protocol/messages/deleteTopics.ts';
import { describeClusterApi } from '../../../src/formats/protocol/messages/describeCluster.ts';
import { describeConfigsApi } from '../../../src/formats/protocol/messages/describeConfigs.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { describeTopicPartitionsApi } from '../../../src/formats/protocol/messages/describeTopicPartitions.ts';
import { electLeadersApi } from '../../../src/formats/protocol/messages/electLeaders.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../src/formats/protocol/messages/heartbeat.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../src/formats/protocol/messages/leaveGroup.ts';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { listPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/listPartitionReassignments.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import { unregisterBrokerApi } from '../../../src/formats/protocol/messages/unregisterBroker.ts';
import type { Api } from '../../../src/formats/protocol/schema.ts';
import { cleanUp } from '../support.ts';
import { connectRaw, software } from './connection.ts';

const supportedApis: readonly Api[] = [
  produceApi,
  fetchApi,
  listOffsetsApi,
  metadataApi,
  offsetCommitApi,
  offsetFetchApi,
  findCoordinatorApi,
  joinGroupApi,
  heartbeatApi,
  leaveGroupApi,
  syncGroupApi,
  describeGroupsApi,
  listGroupsApi,
  apiVersionsApi,
  createTopicsApi,
  deleteTopicsApi,
  initProducerIdApi,
  describeConfigsApi,
  createPartitionsApi,
  deleteGroupsApi,
  describeClusterApi,
  describeTopicPartitionsApi,
  electLeadersApi,
  alterPartitionReassignmentsApi,
  listPartitionReassignmentsApi,
  unregisterBrokerApi,
];

/** Encodes an ApiVersions request of any version with a version 1 header. */
function rawRequest(version: number, correlationId: number, body = Buffer.alloc(0)): Buffer {
  const clientId = Buffer.from('raw');
  const header = Buffer.alloc(14);
  header.writeInt32BE(10 + clientId.length + body.length, 0);
  header.writeInt16BE(18, 4);
  header.writeInt16BE(version, 6);
  header.writeInt32BE(correlationId, 8);
  header.writeInt16BE(clientId.length, 12);
  return Buffer.concat([header, clientId, body]);
}

describe('ApiVersions', () => {
  const clean = cleanUp();

  for (let version = apiVersionsApi.minVersion; version <= apiVersionsApi.maxVersion; version += 1) {
    it(`lists the supported APIs with the version ranges of Kafka 4.4 in v${version}`, async () => {
      const connection = await connectRaw(clean);
      const response = await connection.request(apiVersionsApi, version, software);
      assert.equal(response.errorCode, 0);
      const listed = new Map(response.apiKeys.map((entry) => [entry.apiKey, entry]));
      for (const api of supportedApis) {
        const { apiKey, minVersion, maxVersion } = listed.get(api.key) ?? {};
        assert.deepEqual(
          { name: api.name, apiKey, minVersion, maxVersion },
          {
            name: api.name,
            apiKey: api.key,
            minVersion: api.advertisedMinVersion,
            maxVersion: api.maxVersion,
          },
        );
      }
    });
  }

  for (const version of [6, 99, 32_767]) {
    it(`responds to the unknown v${version} with UNSUPPORTED_VERSION in the v0 format`, async () => {
      const connection = await connectRaw(clean);
      connection.write(rawRequest(version, 7, Buffer.from([0, 3, 0x61, 0x62, 3, 0x63, 0x64, 0])));
      const frame = await connection.nextFrame();
      assert.equal(frame.readInt32BE(0), 7, 'correlation id, and no tagged fields after it');
      assert.equal(frame.readInt16BE(4), 35, 'UNSUPPORTED_VERSION');
      const count = frame.readInt32BE(6);
      assert.equal(frame.length, 10 + 6 * count, 'an array with a length of four bytes, and nothing else');
      const entries = Array.from({ length: count }, (_, index) => 10 + 6 * index);
      const apiVersionsEntry = entries.find((at) => frame.readInt16BE(at) === 18);
      assert.ok(
        apiVersionsEntry !== undefined,
        'the client learns which versions of ApiVersions are supported',
      );
      assert.equal(frame.readInt16BE(apiVersionsEntry + 2), 0);
      assert.equal(frame.readInt16BE(apiVersionsEntry + 4), apiVersionsApi.maxVersion);
      const again = await connection.request(apiVersionsApi, 0, software);
      assert.equal(again.errorCode, 0, 'the connection stays open');
    });
  }

  it('uses a v0 response header for flexible versions too', async () => {
    const connection = await connectRaw(clean);
    const body = Buffer.from([0, 2, 0x61, 2, 0x31, 0]);
    connection.write(rawRequest(3, 0x01020304, body));
    const frame = await connection.nextFrame();
    assert.equal(frame.readInt32BE(0), 0x01020304);
    assert.equal(frame.readInt16BE(4), 0, 'the error code follows immediately');
    assert.ok(frame.readUInt8(6) > 1, 'and then the compact length of the array');
  });

  it('rejects an invalid client software name with INVALID_REQUEST', async () => {
    const connection = await connectRaw(clean);
    const illegal = { ...software, clientSoftwareName: '-not legal-' };
    assert.equal((await connection.request(apiVersionsApi, 3, illegal)).errorCode, 42);
  });

  it('responds in order when Metadata v0 is pipelined after it', async () => {
    const connection = await connectRaw(clean);
    const first = connection.send(apiVersionsApi, 0, software);
    const second = connection.send(metadataApi, 0, { topics: [] });
    assert.equal((await first()).errorCode, 0);
    assert.equal((await second()).brokers.length, 3);
  });

  it('is not required before other requests', async () => {
    const connection = await connectRaw(clean);
    const metadata = await connection.request(metadataApi, 9, { topics: [] });
    assert.equal(metadata.brokers.length, 3);
  });

  it('accepts a null client ID', async () => {
    const connection = await connectRaw(clean);
    connection.write(Buffer.from([0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 9, 0xff, 0xff]));
    const frame = await connection.nextFrame();
    assert.equal(frame.readInt32BE(0), 9);
    assert.equal(frame.readInt16BE(4), 0);
  });

  it('reports the finalized features from v3 on', async () => {
    const connection = await connectRaw(clean);
    const response = await connection.request(apiVersionsApi, 4, software);
    const finalized = new Map(
      response.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]),
    );
    assert.ok((finalized.get('metadata.version') ?? 0) > 0, String([...finalized]));
    assert.equal(finalized.get('eligible.leader.replicas.version'), 1);
    assert.ok(response.finalizedFeaturesEpoch >= 0);
  });
});
