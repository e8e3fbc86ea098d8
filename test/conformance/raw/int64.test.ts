/** No 64-bit value closes a connection, and none is rounded. A JavaScript number is exact only below 2^53. */
// @slow
import assert from 'node:assert/strict';
import { clientHandlers } from '../../../src/cluster/broker/handlers/table.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { deleteRecordsApi } from '../../../src/formats/protocol/messages/deleteRecords.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import type { AnyField } from '../../../src/formats/protocol/schema.ts';
import { isEddy } from '../cluster.ts';
import { cleanUp, unique } from '../support.ts';
import { int64Placeholder } from './connection.ts';
import { fetchRequest, fetchVersion } from './fetching.ts';
import { int64Requests } from './int64Requests.ts';
import {
  batchOf,
  connectCoordinator,
  connectLeader,
  createRawTopic,
  decodeValues,
  produce,
} from './topics.ts';

const { NONE, OFFSET_OUT_OF_RANGE } = errorCodes;
const maxLong = 2n ** 63n - 1n;
const largeValues = [maxLong, maxLong - 1n, 2n ** 53n + 1n, 2n ** 53n, 2n ** 53n - 1n];
const extremeValues = [-maxLong - 1n, ...largeValues.map((value) => -value), ...largeValues];

function listInt64Fields({ type, element, fields = {} }: AnyField, path: string): readonly string[] {
  if (type === 'int64') return [path];
  if (element !== undefined) return listInt64Fields(element, path);
  return Object.entries(fields).flatMap(([name, field]) => listInt64Fields(field, `${path}.${name}`));
}

describe('extreme 64-bit values', () => {
  const clean = cleanUp();

  it('are tested in every field of every request', () => {
    const apis = [...clientHandlers.values()].map(({ api }) => api);
    const fields = apis.flatMap(({ name, request }) => listInt64Fields(request.struct, name));
    assert.deepEqual(Object.keys(int64Requests).toSorted(), fields.toSorted());
  });

  for (const [field, setUp] of Object.entries(int64Requests)) {
    it(`get a response in ${field}`, async () => {
      const { connection, send } = await setUp(clean);
      for (const value of extremeValues) {
        connection.substituteInt64(value);
        await assert.doesNotReject(send(), `with ${value}`);
      }
    });
  }

  it('are beyond every offset and timestamp, and do not affect another partition of a fetch', async () => {
    const topic = await createRawTopic(clean, 6);
    const { name, partitions } = topic;
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a']));
    const neighbor = partitions.findLast(({ leaderId }) => leaderId === partitions[0]?.leaderId)?.index ?? 0;
    const fetches = [{ partition: neighbor, offset: int64Placeholder }, {}].map((options) =>
      fetchRequest(topic, options),
    );
    const fetchBoth = { ...fetchRequest(topic), topics: fetches.flatMap(({ topics }) => topics) };
    const searches = [{ name, partitions: [{ partitionIndex: 0, timestamp: int64Placeholder }] }];
    const deletions = [{ name, partitions: [{ partitionIndex: 0, offset: int64Placeholder }] }];
    for (const value of largeValues) {
      leader.substituteInt64(value);
      const { responses } = await leader.request(fetchApi, fetchVersion, fetchBoth);
      const fetched = responses.flatMap((response) => response.partitions);
      assert.deepEqual(
        fetched.map(({ errorCode, records }) => [errorCode, ...decodeValues(records)]),
        [[OFFSET_OUT_OF_RANGE], [NONE, 'a']],
      );
      const listed = await leader.request(listOffsetsApi, 7, { replicaId: -1, topics: searches });
      assert.partialDeepStrictEqual(listed.topics[0]?.partitions, [{ errorCode: NONE, offset: -1 }]);
      const deleted = await leader.request(deleteRecordsApi, 2, { topics: deletions, timeoutMs: 10_000 });
      assert.equal(deleted.topics[0]?.partitions[0]?.errorCode, OFFSET_OUT_OF_RANGE);
    }
  });

  for (const value of largeValues) {
    it(`are committed exactly or not at all: ${value}`, async () => {
      const { name, id: topicId } = await createRawTopic(clean, 2);
      const groupId = unique('conformance.group');
      const coordinator = await connectCoordinator(clean, groupId);
      const partitions = [int64Placeholder, 7].map((committedOffset, partitionIndex) => ({
        partitionIndex,
        committedOffset,
        committedMetadata: '',
      }));
      coordinator.substituteInt64(value);
      const commit = { groupId, memberId: '', topics: [{ name, topicId, partitions }] };
      const { topics } = await coordinator.request(offsetCommitApi, 8, commit);
      const isRejected = isEddy() && value >= 2n ** 53n && value !== maxLong;
      assert.deepEqual(
        topics[0]?.partitions.map(({ errorCode }) => errorCode),
        [isRejected ? OFFSET_OUT_OF_RANGE : NONE, NONE],
      );
      coordinator.send(offsetFetchApi, 1, { groupId, topics: [{ name, partitionIndexes: [0] }] });
      // This version ends with the offset, the length of the empty metadata, and an error code.
      const frame = await coordinator.nextFrame();
      assert.equal(frame.readBigInt64BE(frame.length - 12), isRejected ? -1n : value);
    });
  }
});
