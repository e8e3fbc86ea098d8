/** Tests the consume options of a CONSUMER block, the checks before a run, and the error descriptions. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { KafkaError } from '../../../../src/client/errors.ts';
import { SendError } from '../../../../src/client/produce/send/sendError.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { type ConsumerPlan, planConsumer } from '../../../../src/formats/kafkaFile/plan.ts';
import {
  describeConsumer,
  joinsGroup,
  toConsumeOptions,
} from '../../../../src/services/run/consumeOptions.ts';
import { checkClusterGuard, checkPartitionsExist } from '../../../../src/services/run/preconditions.ts';
import { describeKafkaError } from '../../../../src/services/savedClusters/failure.ts';

function plan(...lines: readonly string[]): ConsumerPlan {
  const [block] = parseKafkaFile(lines.join('\n')).blocks.map(({ block }) => block);
  assert.ok(block?.kind === 'consumer');
  const planned = planConsumer(block);
  assert.ok('plan' in planned);
  return planned.plan;
}

const offsets = [
  { topic: 't', partition: 0, low: 0, high: 10 },
  { topic: 't', partition: 1, low: 5, high: 7 },
  { topic: 't', partition: 2, low: 0, high: 0 },
];
const partitions = offsets.map(({ partition }) => ({
  partition,
  leader: 1,
  leaderEpoch: 0,
  replicas: [1],
  isr: [1],
  offlineReplicas: [],
  error: undefined,
}));
const topic = { name: 't', id: 'x', internal: false, partitions };

describe('consume options', () => {
  it('joins the group if the block sets no partitions or offset', () => {
    const options = toConsumeOptions(plan('CONSUMER g', 'topic: t', 'from: earliest'), []);
    assert.deepEqual(options, { groupId: 'g', topics: ['t'], from: 'earliest' });
    assert.deepEqual(toConsumeOptions(plan('CONSUMER', 'topic: t'), []), {
      groupId: undefined,
      topics: ['t'],
      from: 'latest',
    });
  });

  it('reads explicit partitions from the start position without joining the group', () => {
    const starts = (from: string) =>
      toConsumeOptions(
        plan('CONSUMER g', 'topic: t', `from: ${from}`, 'partitions: 0-1'),
        offsets,
      ).partitions?.map(({ partition, offset }) => [partition, offset]);
    assert.deepEqual(starts('earliest'), [
      [0, 0],
      [1, 5],
    ]);
    assert.deepEqual(starts('latest'), [
      [0, 10],
      [1, 7],
    ]);
    assert.ok(!joinsGroup(plan('CONSUMER g', 'topic: t', 'partitions: 0')));
    assert.equal(
      toConsumeOptions(plan('CONSUMER g', 'topic: t', 'partitions: 0'), offsets).groupId,
      undefined,
    );
  });

  it('clamps the start offset to the range of each partition', () => {
    const options = toConsumeOptions(plan('CONSUMER', 'topic: t', 'from: 8'), offsets);
    assert.deepEqual(
      options.partitions?.map(({ offset }) => offset),
      [8, 7, 0],
    );
    const low = toConsumeOptions(plan('CONSUMER', 'topic: t', 'from: 2'), offsets);
    assert.deepEqual(
      low.partitions?.map(({ offset }) => offset),
      [2, 5, 0],
    );
  });

  it('lists the partitions that the topic does not have', () => {
    assert.match(checkPartitionsExist([1, 2, 3, 4], topic, englishLocalizer) ?? '', /no partition 3, 4\./);
    assert.equal(checkPartitionsExist(undefined, topic, englishLocalizer), undefined);
  });

  it('describes the start position and the group membership', () => {
    const heading = (...lines: readonly string[]) =>
      describeConsumer(plan(...lines), 'Embedded', englishLocalizer);
    assert.equal(
      heading('CONSUMER g', 'topic: t'),
      'Reading t on Embedded, all partitions, starting at latest. Joined group "g". Reading resumes at its committed offsets.',
    );
    assert.match(
      heading('CONSUMER g', 'topic: t', 'from: 3'),
      /starting at offset 3\. .*does not join group "g"/,
    );
    assert.match(
      heading('CONSUMER', 'topic: t', 'partitions: 0,2'),
      /Reading t on Embedded, partitions 0, 2, starting at latest\./,
    );
  });
});

describe('preconditions', () => {
  const profile = { id: 'embedded', name: 'Embedded cluster', bootstrapServers: [] };

  it('rejects a block that names another cluster', () => {
    assert.equal(checkClusterGuard(undefined, profile, englishLocalizer), undefined);
    assert.equal(checkClusterGuard('Embedded', profile, englishLocalizer), undefined);
    assert.equal(checkClusterGuard('embedded cluster', profile, englishLocalizer), undefined);
    assert.match(
      checkClusterGuard('staging', profile, englishLocalizer) ?? '',
      /This block is for cluster "staging", but "Embedded cluster" is selected\./,
    );
  });

  it('rejects a name that several clusters have, but accepts an ID', () => {
    const check = (text: string, own: typeof profile, other: typeof profile) =>
      checkClusterGuard(text, { ...own, listOtherClusters: () => [other] }, englishLocalizer);
    const staging = { ...profile, id: 'x1', name: 'staging' };
    const duplicate = { ...profile, id: 'x2', name: 'Staging' };
    assert.match(check('staging', staging, duplicate) ?? '', /several clusters have that name/);
    assert.equal(check('x1', staging, duplicate), undefined);
    const namesake = { ...staging, name: 'embedded' };
    assert.match(check('embedded', namesake, profile) ?? '', /several clusters have that name/);
    assert.equal(check('embedded', profile, namesake), undefined);
  });

  it('requires the partition to exist if the topic is known', () => {
    assert.equal(checkPartitionsExist(2, topic, englishLocalizer), undefined);
    assert.equal(checkPartitionsExist(9, undefined, englishLocalizer), undefined);
    assert.match(checkPartitionsExist(3, topic, englishLocalizer) ?? '', /Topic "t" has no partition 3\./);
  });
});

describe('describeKafkaError', () => {
  const failure = (name: string) =>
    describeKafkaError(
      new KafkaError({ code: 1, name, retriable: false, message: 'why' }),
      'orders',
      englishLocalizer,
    );

  it('suggests another attempt without a majority, unless a message is possibly stored', () => {
    const reason = new KafkaError({ code: 1, name: 'NO_MAJORITY', retriable: true, message: 'why' });
    const describeSend = (...inDoubt: readonly number[]): string =>
      describeKafkaError(new SendError(reason, 0, [], new Set(inDoubt)), 'orders', englishLocalizer).message;
    assert.match(describeSend(), /Start a stopped broker, then try again\.$/);
    assert.match(describeSend(0), /Start a stopped broker\.$/);
  });

  it('suggests a remedy', () => {
    assert.deepEqual(failure('UNKNOWN_TOPIC_OR_PARTITION'), {
      message: 'Topic "orders" does not exist.',
      remedy: 'createTopic',
    });
    assert.equal(failure('NETWORK').remedy, 'cluster');
    assert.equal(failure('NOT_ENOUGH_REPLICAS').remedy, 'cluster');
    assert.match(failure('MESSAGE_TOO_LARGE').message, /max\.message\.bytes/);
    assert.deepEqual(failure('SOMETHING_NEW'), { message: 'SOMETHING_NEW: why', remedy: 'none' });
  });
});
