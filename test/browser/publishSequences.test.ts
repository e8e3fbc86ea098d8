/** Runs random steps in the Publish form with a slow host. KafkaJS must receive exactly what the form showed. */
import assert from 'node:assert/strict';
import kafkajs from 'kafkajs';
import type { Page } from 'playwright-core';
import { eventually } from '../conformance/support.ts';
import { seededRandom } from '../simulation/seededRandom.ts';
import { openView, selectTopic } from './controls.ts';
import { type Message, recordPresses, takePresses } from './publishSequences/recordPresses.ts';
import { SlowHost } from './publishSequences/slowHost.ts';
import { editSteps, sendSteps, topics } from './publishSequences/steps.ts';
import { listSeeds } from './sequences/listSeeds.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { valueEditor } from './valueEditor.ts';

const quickSeeds = [1, 2, 3];

/** The field `source` reveals a suggestion that is sent to another topic. */
function createTraffic(topic: string): kafkajs.Message[] {
  return [1, 2, 3].map((number) => {
    const id = `${topic}-${number}`;
    const eventId = `c900873a-8709-4c1e-9d55-00000000000${number}`;
    return {
      key: id,
      headers: { 'event-id': eventId },
      value: JSON.stringify({ id, eventId, source: topic }),
    };
  });
}

function toMessage({ topic, message: { key, headers = {}, value } }: kafkajs.EachMessagePayload): Message {
  const texts = Object.entries(headers).map(([name, bytes]) => [name, String(bytes)]);
  return { topic, key: String(key ?? ''), headers: Object.fromEntries(texts), value: String(value) };
}

describe('sequences of steps in the Publish form', function () {
  this.timeout(300_000);
  let consumer: kafkajs.Consumer | undefined;
  after('stop the consumer', () => consumer?.disconnect());
  const bed = new TestBed();
  let cluster: RunningCluster;
  const received: Message[] = [];
  let takenCount = 0;

  /** Returns all messages that the topics have received since the last call. */
  async function takeMessages(): Promise<readonly Message[]> {
    const offsets = await cluster.client.offsets(topics);
    const total = offsets.reduce((sum, { high }) => sum + Number(high), 0);
    await eventually('the consumer', () => received.length >= total, 60_000);
    const messages = received.slice(takenCount);
    takenCount = received.length;
    return messages;
  }

  /** Returns the number of sent messages. */
  async function checkSends(page: Page): Promise<number> {
    await page.waitForFunction(() => document.querySelector('.form-status .sending') === null);
    const presses = await takePresses(page);
    assert.notEqual(presses.length, 0);
    for (const { shown, isEnabled, formText } of presses) {
      const source = /"source": ?"(\w+)"/.exec(shown.value)?.[1];
      if (source !== undefined) assert.equal(source, shown.topic, 'the topic of the suggestion');
      if (!isEnabled) assert.match(formText, /Publishing|Loading a suggestion/);
    }
    const accepted = presses.filter(({ isEnabled }) => isEnabled);
    const [first, second] = accepted;
    for (const id of first?.underlinedIds ?? [])
      assert.ok(!second?.shown.value.includes(`"${id}"`), `Two quick sends have the ID ${id}.`);
    const expected = accepted.map(({ shown }) => shown);
    assert.deepEqual(await takeMessages(), expected);
    return expected.length;
  }

  before('start a cluster with traffic and a consumer', async () => {
    cluster = await bed.startCluster(...topics.flatMap((topic) => ['--topic', `${topic}:1`]));
    await cluster.page.close();
    const kafka = new kafkajs.Kafka({ brokers: cluster.brokers, logLevel: kafkajs.logLevel.NOTHING });
    const producer = kafka.producer();
    await producer.connect();
    for (const topic of topics) await producer.send({ topic, messages: createTraffic(topic) });
    await producer.disconnect();
    consumer = kafka.consumer({ groupId: 'witness', maxWaitTimeInMs: 100 });
    await consumer.subscribe({ topics: [...topics], fromBeginning: true });
    await consumer.run({ eachMessage: async (payload) => void received.push(toMessage(payload)) });
  });

  beforeEach('skip earlier messages', takeMessages);

  for (const seed of listSeeds(quickSeeds)) {
    it(`sends what the form showed with seed ${seed}`, async () => {
      const random = seededRandom(seed);
      const pick = (count: number): number => Math.floor(random() * count);
      const page = await bed.newPage();
      const host = new SlowHost();
      // The number of updates varies, so their delays must not share a generator with the steps.
      await host.attach(page, seededRandom(seed));
      await recordPresses(page);
      await page.goto(cluster.eddy.printed('ui'));
      await openView(page, 'Publish');
      await selectTopic(page, topics[0]);
      await valueEditor(page).filter({ hasText: topics[0] }).waitFor();

      const log: string[] = [];
      const steps = { ...editSteps, ...sendSteps };
      const run = async (name = ''): Promise<void> => {
        const isHeld = random() < 0.5;
        if (isHeld) host.hold();
        log.push(isHeld ? `hold the host, ${name}` : name);
        await (steps[name] ?? assert.fail(name))({ page, host, choice: pick(1000) });
      };
      // Each seed runs every edit. The additional steps return the form to an untouched suggestion.
      const round = [...Object.keys(editSteps), 'reset', 'change the topic'];
      const remaining = [...round, ...round];
      const sendNames = Object.keys(sendSteps);
      let sentCount = 0;
      try {
        while (remaining.length > 0) {
          await run(remaining.splice(pick(remaining.length), 1)[0]);
          if (random() < 0.3 && remaining.length > 0) continue;
          await run(sendNames[pick(sendNames.length)]);
          host.release();
          sentCount += await checkSends(page);
        }
      } catch (cause) {
        throw new Error(`Failed after these steps:\n${log.join('\n')}`, { cause });
      }
      assert.notEqual(sentCount, 0);
      await page.context().close();
    });
  }
});
