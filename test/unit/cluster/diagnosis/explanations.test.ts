/**
 * Compares the texts of all rules, for each kind of evidence and each client library, with `explanations.txt`.
 * `EDDY_REWRITE=1` regenerates that file, to be reviewed as a diff.
 */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { Rule, Subject } from '../../../../src/cluster/diagnosis/rule.ts';
import { ruleIds } from '../../../../src/cluster/diagnosis/ruleIds.ts';
import { blockedRebalance } from '../../../../src/cluster/diagnosis/rules/blockedRebalance.ts';
import { commitOffByOne } from '../../../../src/cluster/diagnosis/rules/commitOffByOne.ts';
import { duplicateInstanceId } from '../../../../src/cluster/diagnosis/rules/duplicateInstanceId.ts';
import { emptyAssignment } from '../../../../src/cluster/diagnosis/rules/emptyAssignment.ts';
import { failedConnector } from '../../../../src/cluster/diagnosis/rules/failedConnector.ts';
import { ignoredCommits } from '../../../../src/cluster/diagnosis/rules/ignoredCommits.ts';
import { missingSourceTopic } from '../../../../src/cluster/diagnosis/rules/missingSourceTopic.ts';
import { mixedFormats } from '../../../../src/cluster/diagnosis/rules/mixedFormats.ts';
import { mixedPartitioners } from '../../../../src/cluster/diagnosis/rules/mixedPartitioners.ts';
import { mixedSubscriptions } from '../../../../src/cluster/diagnosis/rules/mixedSubscriptions.ts';
import { neverCommits } from '../../../../src/cluster/diagnosis/rules/neverCommits.ts';
import { openTransaction } from '../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { pollTimeout } from '../../../../src/cluster/diagnosis/rules/pollTimeout.ts';
import { producerPerMessage } from '../../../../src/cluster/diagnosis/rules/producerPerMessage.ts';
import { rejectedRequests } from '../../../../src/cluster/diagnosis/rules/rejectedRequests.ts';
import { skippedMessages } from '../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { stuckConsumer } from '../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import { uncompactedWorkerTopic } from '../../../../src/cluster/diagnosis/rules/uncompactedWorkerTopic.ts';
import { unknownTopic } from '../../../../src/cluster/diagnosis/rules/unknownTopic.ts';
import { unreadableType } from '../../../../src/cluster/diagnosis/rules/unreadableType.ts';
import { unsupportedRequest } from '../../../../src/cluster/diagnosis/rules/unsupportedRequest.ts';

const path = join(import.meta.dirname, 'explanations.txt');
const place: Subject = {
  role: 'consumer',
  groupId: 'billing',
  topic: 'orders',
  partition: 2,
  offset: 7,
  clientId: 'app',
};
const libraries: Readonly<Record<string, Partial<Subject>>> = {
  java: { family: 'java' },
  librdkafka: { family: 'librdkafka' },
  kafkajs: { family: 'kafkajs' },
  nestjs: { family: 'kafkajs', clientId: 'nestjs-consumer' },
  platformatic: { family: 'platformatic' },
  python: { family: 'python' },
  faust: { family: 'python', clientId: 'faust-0.15.3' },
  sarama: { family: 'go', clientId: 'sarama' },
  'kafka-go': { family: 'go', clientId: 'github.com/segmentio/kafka-go' },
};

/** Lists the texts for an unknown library. For the first evidence, it adds the fixes that differ by library. */
function explain<Evidence>(
  rule: Pick<Rule<Evidence>, 'id' | 'severity' | 'explain'>,
  variants: readonly NoInfer<Evidence>[],
  subject: Partial<Subject> = {},
): string {
  const lines = [`# ${rule.id} (${rule.severity})`];
  for (const evidence of variants) {
    const explainFor = (client: Partial<Subject>) =>
      rule.explain({ key: '', subject: { ...place, ...client, ...subject }, evidence }, englishLocalizer);
    const { label, message, fix } = explainFor({});
    lines.push(`${label}: ${message}`, `  fix: ${fix}`);
    if (evidence !== variants[0]) continue;
    for (const [name, client] of Object.entries(libraries))
      if (explainFor(client).fix !== fix) lines.push(`  ${name}: ${explainFor(client).fix}`);
  }
  return `${lines.join('\n')}\n`;
}

const stall = { durationMs: 20_400, hasCommitted: true, isLastMessage: true, count: 4 };
const payload = { side: 'value', kind: 'text', sizeBytes: 4 } as const;
const outlier = {
  offset: 7,
  difference: { type: 'payload', payload, usualKind: 'json', otherCount: 9 },
} as const;
const published = { ...outlier, publisher: { clientId: 'shop', family: 'java' } } as const;
const untyped = { offset: 7, difference: { type: 'missingTypeHeader', otherCount: 9 } } as const;
const position = { partition: 2, offset: 7 };
const formats = { ...position, kind: 'text', otherKind: 'framed', otherClientId: 'shop' } as const;
const usualHash = { ...position, hash: 'murmur2', topic: 'orders', clientId: 'shop' } as const;
const otherHash = { ...usualHash, partition: 1, clientId: undefined };
const subscriptions = [
  { clientId: 'app', topics: ['orders'] },
  { clientId: 'shop', topics: ['refunds'] },
];
const type = { typeId: 'com.shop.Order', service: 'billing' };
const request = { apiKey: 8, api: { name: 'OffsetCommit', minVersion: 2, maxVersion: 10 } };
const errors = [
  'TOPIC_AUTHORIZATION_FAILED',
  'MESSAGE_TOO_LARGE',
  'PRODUCER_FENCED',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'INVALID_TOPIC_EXCEPTION',
] as const;

function explainConsumerRules(): readonly string[] {
  return [
    explain(blockedRebalance, [{ member: 'app-1', waitedSeconds: 20 }]),
    explain(
      commitOffByOne,
      [1, 2].map((partitionCount) => ({ committedOffset: 7, partitionCount })),
    ),
    explain(duplicateInstanceId, [{ instanceId: 'worker', error: 'FENCED_INSTANCE_ID' }]),
    explain(emptyAssignment, [{ partitionCount: 3 }]),
    explain(ignoredCommits, [{ committed: 4, startOffset: 7, skippedCount: 3 }]),
    explain(missingSourceTopic, [{ missingTopics: ['orders', 'refunds'], hasStopped: true }]),
    explain(mixedSubscriptions, [{ subscriptions, unreadPartitions: ['orders-2'], unreadCount: 1 }]),
    explain(neverCommits, [{ restartOffset: 4 }]),
    explain(pollTimeout, [{ count: 2, cause: 'pollInterval' }]),
    explain(pollTimeout, [{ count: 2, cause: 'sessionTimeout' }]),
    explain(skippedMessages, [{ skippedCount: 3 }]),
    explain(skippedMessages, [{ skippedCount: 20, addedPartitions: [1, 2] }]),
    explain(skippedMessages, [{ skippedCount: 26, restartedPartitions: [{ partition: 1, offset: 4 }] }]),
    explain(stuckConsumer, [
      { ...stall, symptom: 'stopped', outlier, isLastMessage: false },
      { ...stall, symptom: 'waiting', outlier, mayHaveSkipped: true },
      { ...stall, symptom: 'waiting', outlier: published, mayHaveSkipped: true },
      { ...stall, symptom: 'waiting', outlier: untyped, headerRequiredBy: 'billing' },
      { ...stall, symptom: 'waiting', headerRequiredBy: 'billing' },
      { ...stall, symptom: 'retries', hasCommitted: false },
      { ...stall, symptom: 'restarts', hasCommitted: false },
    ]),
    explain(unreadableType, [
      { ...type, reason: 'untrusted', localClass: type.typeId },
      { ...type, reason: 'missing', localClass: 'com.billing.Order' },
      { ...type, reason: 'missing', localClass: undefined },
    ]),
  ];
}

function explainOtherRules(): readonly string[] {
  return [
    explain(mixedFormats, [
      { ...formats, type: 'key' },
      { ...position, type: 'typeHeader' },
      { ...position, type: 'schemaId', schemaId: 5 },
    ]),
    explain(mixedFormats, [{ ...formats, type: 'value', otherClientId: undefined }], {
      clientId: undefined,
      family: 'go',
    }),
    explain(mixedPartitioners, [
      { keyCount: 9, uses: [usualHash, { ...otherHash, hash: 'CRC32' }] },
      {
        keyCount: 9,
        uses: [usualHash, { ...otherHash, hash: 'FNV-1a', topic: 'clicks' }],
        joinGroupId: 'stats',
      },
    ]),
    explain(openTransaction, [{ transactionalId: 'checkout', openSeconds: 21, lastStableOffset: 7 }]),
    explain(producerPerMessage, [{ producerCount: 200, durationMs: 400 }]),
    explain(
      rejectedRequests,
      errors.map((error) => ({ api: 'Produce', error, count: 3 })),
      { groupId: undefined },
    ),
    explain(rejectedRequests, [{ api: 'JoinGroup', error: 'INCONSISTENT_GROUP_PROTOCOL', count: 3 }], {
      topic: undefined,
    }),
    explain(unknownTopic, [
      { type: 'missing', errorCount: 5, similarTopic: undefined },
      { type: 'abandoned', similarTopic: 'order' },
      { type: 'notRetried' },
    ]),
    explain(unknownTopic, [{ type: 'autoCreated', similarTopic: 'order' }], { role: 'producer' }),
    explain(unsupportedRequest, [
      { ...request, version: 1 },
      { ...request, version: 11 },
      { apiKey: 200, version: 1, api: undefined },
    ]),
  ];
}

function explainConnectRules(): readonly string[] {
  const failure = { connector: 'order outbox', workerId: 'localhost:8083', cause: 'IOException: disk full' };
  return [
    explain(failedConnector, [
      { ...failure, task: 0, failedTaskCount: 1 },
      { ...failure, task: 1, failedTaskCount: 2, hasWorker: false },
      { ...failure, failedTaskCount: 0, cause: undefined },
    ]),
    explain(uncompactedWorkerTopic, [
      { setting: 'offset.storage.topic', cleanupPolicy: 'delete', partitionCount: 3 },
      { setting: 'config.storage.topic', cleanupPolicy: 'delete', partitionCount: 3 },
    ]),
  ];
}

describe('the explanations of findings', () => {
  it('match the transcript, which covers every rule', () => {
    const text = [...explainConsumerRules(), ...explainOtherRules(), ...explainConnectRules()].join('\n');
    assert.deepEqual(
      ruleIds.filter((id) => !text.includes(`# ${id} `)),
      [],
    );
    if (process.env.EDDY_REWRITE === '1') writeFileSync(path, text);
    assert.equal(text, readFileSync(path, 'utf8'));
  });
});
