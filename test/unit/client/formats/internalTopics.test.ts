/** Tests the decoding of internal topics. The hex records were written by the named Kafka release. */
import assert from 'node:assert/strict';
import { decodeInternalRecord, type InternalFormat } from '../../../../src/client/formats/internalTopics.ts';
import { groupMetadataValue } from '../../../../src/formats/protocol/messages/groupMetadataRecord.ts';
import * as streamsRecords from '../../../../src/formats/protocol/messages/streamsGroupRecords.ts';
import { encodePrefixed } from '../../../../src/formats/protocol/prefixedMessage.ts';

const offsetKey = '0001 0007636c6173736963 000174 00000002';
const offsetValue = '0003 0000000000000002 00000000 0000 000001a2b1219893';
const groupKey = '0002 0007636c6173736963';

function decode(key: string, value: string | Buffer | null, format: InternalFormat = 'consumer-offsets') {
  const unhex = (hex: string) => Uint8Array.from(Buffer.from(hex.replaceAll(/\s/g, ''), 'hex'));
  const record = { key: unhex(key), value: typeof value === 'string' ? unhex(value) : value };
  return {
    key: decodeInternalRecord(format, 'key', record),
    value: decodeInternalRecord(format, 'value', record),
  };
}

describe('decodeInternalRecord', () => {
  it('decodes an offset commit of Kafka 3.9 without the fields of other versions', () => {
    const expected = {
      key: '{"type":"OffsetCommit","group":"classic","topic":"t","partition":2}',
      value: '{"offset":2,"leaderEpoch":0,"metadata":"","commitTimestamp":1798268098707}',
    };
    assert.deepEqual(decode(offsetKey, offsetValue), expected);
    assert.deepEqual(decode(offsetKey.replace('0001', '0000'), offsetValue), expected);
    assert.equal(decode(offsetKey, null).value, 'null');
  });

  it('decodes the subscription and assignment in a classic group of Kafka 4.4', () => {
    const memberId = '0026632d64353963303937632d373366302d346263352d393233642d636234636561363733326365';
    const { key, value } = decode(
      groupKey,
      `0003 0008636f6e73756d6572 00000001 000572616e6765 ${memberId} 000001a2b1210d10
      00000001 ${memberId} ffff 000163 000a2f3132372e302e302e31 000493e0 0000afc8
      00000017 000300000001000174ffffffff00000000ffffffffffff
      0000001d 00030000000100017400000003000000000000000100000002ffffffff`,
    );
    assert.equal(key, '{"type":"GroupMetadata","group":"classic"}');
    const [{ subscription, assignment }] = JSON.parse(value).members;
    assert.deepEqual(subscription.topics, ['t']);
    assert.deepEqual(assignment.assignedPartitions, [{ topic: 't', partitions: [0, 1, 2] }]);
  });

  it('keeps the bytes of another protocol type and of an invalid subscription', () => {
    const member = { memberId: 'm', clientId: 'c', clientHost: 'h', sessionTimeout: 1 };
    const members = [{ ...member, subscription: Buffer.alloc(10), assignment: Buffer.of(1) }];
    const decodeMember = (protocolType: string) => {
      const group = { protocolType, generation: 1, protocol: null, leader: null, members };
      return JSON.parse(decode(groupKey, encodePrefixed(3, groupMetadataValue, 3, group)).value).members[0];
    };
    assert.deepEqual(decodeMember('connect').subscription, { base64: 'AAAAAAAAAAAAAA==' });
    assert.deepEqual(decodeMember('consumer').assignment, { base64: 'AQ==' });
  });

  it('keeps all digits of the hash in consumer and share groups of Kafka 4.4', () => {
    assert.deepEqual(decode('0003 0008636f6e73756d6572', '0000 00000003 010008669b4af110a7a5a1'), {
      key: '{"type":"ConsumerGroupMetadata","groupId":"consumer"}',
      value: '{"epoch":3,"metadataHash":7393585612485797281}',
    });
    assert.deepEqual(decode('000b 00057368617265', '0000 00000002 669b4af110a7a5a1 00'), {
      key: '{"type":"ShareGroupMetadata","groupId":"share"}',
      value: '{"epoch":2,"metadataHash":7393585612485797281}',
    });
  });

  it('decodes the partition metadata of Kafka 3.9, which later releases no longer write', () => {
    const value = '0000 02 2b5d3696dbcb4e89aaaa467d736f2abc 0274 00000003 010000';
    assert.deepEqual(JSON.parse(decode('0004 0008636f6e73756d6572', value).value).topics, [
      { topicId: 'K102ltvLTomqqkZ9c28qvA', topicName: 't', numPartitions: 3, partitionMetadata: [] },
    ]);
  });

  it('names the member state, which streams groups number differently', () => {
    const stateOf = (key: string, value: string | Buffer) => JSON.parse(decode(key, value).value).state;
    assert.equal(stateOf('0008 000167 00016d', '0000 00000002 00000000 01 010100'), 'UnrevokedPartitions');
    assert.equal(stateOf('0008 000167 00016d', '0000 00000002 00000000 7f 010100'), 127);
    const streamsValue = encodePrefixed(0, streamsRecords.streamsGroupCurrentMemberAssignmentValue, 0, {
      memberEpoch: 2,
      previousMemberEpoch: 1,
      state: 1,
      activeTasks: [],
      standbyTasks: [],
      warmupTasks: [],
      activeTasksPendingRevocation: [],
      standbyTasksPendingRevocation: [],
      warmupTasksPendingRevocation: [],
    });
    assert.equal(stateOf('0016 000167 00016d', streamsValue), 'Stable');
  });

  it('decodes a transaction of Kafka 4.4', () => {
    const { key, value } = decode(
      '0000 00027478',
      `0001 0000000000000000 0001 0000ea60 02 020274020000000200 000001a2b1210b2f 000001a2b1210ae6
      020008000000000000000002020002`,
      'transaction-state',
    );
    assert.equal(key, '{"type":"TransactionLog","transactionalId":"tx"}');
    assert.partialDeepStrictEqual(JSON.parse(value), {
      producerEpoch: 1,
      transactionStatus: 'PrepareCommit',
      transactionPartitions: [{ topic: 't', partitionIds: [2] }],
    });
  });

  it('rejects unknown types and versions, damaged bytes and a missing key', () => {
    assert.throws(() => decode('0063 000167', null), /key .* __consumer_offsets: unknown record type 99\./);
    assert.throws(() => decode(offsetKey, null, 'transaction-state'), /unknown record type 1\./);
    assert.throws(() => decode(offsetKey, '0009'), /OffsetCommitValue v9: unsupported message version/);
    assert.throws(() => decode(offsetKey, offsetValue.slice(0, -2)), /value .* 8 bytes expected, 7 left/);
    assert.throws(() => decode(`${offsetKey}00`, null), /extra bytes at the end/);
    const record = { key: null, value: null };
    assert.throws(() => decodeInternalRecord('consumer-offsets', 'value', record), /it has no key/);
  });
});
