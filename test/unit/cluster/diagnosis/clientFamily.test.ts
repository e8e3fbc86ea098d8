import assert from 'node:assert/strict';
import {
  getClientFamily,
  getClientLibrary,
  isDefaultClientId,
  removeNestJsPostfix,
} from '../../../../src/cluster/diagnosis/clientFamily.ts';

describe('the recognition of client libraries', () => {
  const cases = [
    ['kafka-python-3.0.13', '', 'billing', 'python', 'python'],
    ['shop', 'kafka-python', 'billing', 'python', 'python'],
    ['aiokafka-producer-1', '', undefined, 'python', 'python'],
    ['faust-0.11.3', '', 'billing', 'python', 'faust'],
    ['shop', 'platformatic-kafka', 'billing', 'platformatic', 'platformatic'],
    ['nestjs-consumer-client', '', undefined, 'kafkajs', 'nestjs'],
    ['shop-server', 'kafkajs', 'billing-server', 'kafkajs', 'nestjs'],
    ['shop-server', 'kafkajs', 'billing', 'kafkajs', 'kafkajs'],
    ['shop-server', 'apache-kafka-java', 'billing-server', 'java', 'java'],
    ['kgo', 'kgo', 'billing', 'go', 'franz-go'],
    ['shop', 'kgo', 'billing', 'go', 'go'],
    ['sarama', '', 'billing', 'go', 'sarama'],
    ['shop@laptop (github.com/segmentio/kafka-go)', '', 'billing', 'go', 'kafka-go'],
    ['shop', 'kafkajs', 'billing-server', 'kafkajs', 'kafkajs'],
    ['sarama', 'librdkafka', 'billing', 'librdkafka', 'librdkafka'],
    ['eddy-control', '', undefined, 'eddy', 'eddy'],
    ['eddy-0123456789ab', '', undefined, 'eddy', 'eddy'],
    ['eddy-orders', '', undefined, 'unknown', 'unknown'],
    ['teddy', '', undefined, 'unknown', 'unknown'],
    ['practice-2', '', 'billing', 'eddy', 'eddy'],
    ['shop', '', 'billing', 'unknown', 'unknown'],
  ] as const;
  for (const [clientId, softwareName, groupId, ...expected] of cases) {
    it(`recognises ${clientId} with the name "${softwareName}" in group ${groupId} as ${expected[1]}`, () => {
      const family = getClientFamily(clientId, softwareName);
      assert.deepEqual([family, getClientLibrary({ family, clientId, groupId })], expected);
    });
  }

  it('recognises the IDs that unrelated applications can share', () => {
    assert.deepEqual(['', 'producer-1', 'shop'].map(isDefaultClientId), [true, true, false]);
  });

  it('removes only the postfix of NestJS from an ID', () => {
    assert.deepEqual(['shop-server', 'shop-client', 'shop'].map(removeNestJsPostfix), [
      'shop',
      'shop',
      'shop',
    ]);
  });
});
