/**
 * Tests Kafka Streams with `group.protocol=streams` (KIP-1071) and with a classic group. Two instances count
 * words, and one of them is killed and restarted.
 */
import assert from 'node:assert/strict';
import {
  collect,
  connectConsumer,
  connectProducer,
  createTopic,
  type KafkaJsRecord,
} from '../../conformance/kafkajs/clients.ts';
import { cleanUp, eventually, unique } from '../../conformance/support.ts';
import { compileJava, findJarVersion } from '../javaPrograms.ts';
import { createFeatureRecorder } from './featureRecorder.ts';
import { WordCount } from './wordCount.ts';

const words = ['red', 'green', 'blue', 'white'];
const rounds = 50;
/**
 * The coordinator detects a killed instance after `group.streams.session.timeout.ms`. The other instance
 * sends a heartbeat every 5 s.
 */
const failoverTimeoutMs = 240_000;

describe('Kafka Streams', function () {
  this.timeout(600_000);
  const clean = cleanUp();
  let classPath = '';
  const recorder = createFeatureRecorder('Kafka Streams', () => findJarVersion('kafka-streams', classPath));

  before(async () => {
    classPath = await compileJava('java-word-count');
  });

  async function countWords(protocol: string, guarantee: string): Promise<void> {
    const [input, output] = [await createTopic(clean, 2), await createTopic(clean)];
    const configs = {
      'application.id': unique('conformance.words'),
      'group.protocol': protocol,
      'processing.guarantee': guarantee,
      // Only classic members set their session timeout. Streams group members get it from the broker.
      ...(protocol === 'classic' ? { 'session.timeout.ms': '10000' } : {}),
    };
    const options = { classPath, input, output, configs };
    const producer = await connectProducer(clean);
    const produce = () =>
      producer.send({
        topic: input,
        messages: Array.from({ length: rounds * words.length }, (_, index) => ({
          key: String(index),
          value: words[index % words.length] ?? '',
        })),
      });
    const counts = await collect(await connectConsumer(clean, { groupId: unique('reader') }), output);

    const first = await WordCount.start(clean, 'first', options);
    await first.waitForTasks(4);
    const second = await WordCount.start(clean, 'second', options);
    await second.waitForTasks(2);
    await first.waitForTasks(2);
    await produce();
    await waitForCounts(counts, rounds);
    // An instance learns the partitions of the others from a later heartbeat.
    const assertBothOwnWords = async (): Promise<true> => {
      const owners = new Set(await Promise.all(words.map((word) => first.findOwner(word))));
      assert.deepEqual([...owners].sort(), [first.address, second.address]);
      return true;
    };
    await eventually('both instances own words', assertBothOwnWords, 40_000);

    await second.kill();
    await produce();
    await waitForCounts(counts, 2 * rounds, failoverTimeoutMs);
    await first.waitForTasks(4);

    await second.restart().waitForTasks(2);
    await produce();
    await waitForCounts(counts, 3 * rounds);
    if (guarantee !== 'exactly_once_v2') return;
    const expectedCounts = Array.from({ length: 3 * rounds }, (_, index) => String(index + 1));
    for (const word of words)
      assert.deepEqual(getCounts(counts, word), expectedCounts, `every count of ${word}, once`);
  }

  it('keeps counting in a streams group when an instance is killed and restarted, exactly once if configured', async () => {
    await Promise.all(
      ['at_least_once', 'exactly_once_v2'].map((guarantee) => countWords('streams', guarantee)),
    );
    recorder.record('Groups', 'streams');
  });

  it('keeps counting exactly once in a classic group when an instance is killed and restarted', async () => {
    await countWords('classic', 'exactly_once_v2');
    recorder.record('Groups', 'classic');
    recorder.record('Transactions', '`exactly_once_v2`');
  });
});

function getCounts(received: readonly KafkaJsRecord[], word: string): readonly (string | undefined)[] {
  return received.filter(({ key }) => key?.toString() === word).map(({ value }) => value?.toString());
}

async function waitForCounts(
  received: readonly KafkaJsRecord[],
  count: number,
  timeoutMs = 120_000,
): Promise<void> {
  const hasReachedCount = (word: string): boolean => Number(getCounts(received, word).at(-1) ?? 0) >= count;
  await eventually(`${count} of each word`, () => words.every(hasReachedCount) || undefined, timeoutMs);
}
