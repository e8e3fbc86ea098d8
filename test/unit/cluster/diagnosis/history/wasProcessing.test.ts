/** Tests the evidence that links a dead letter to a message by its time. */
import assert from 'node:assert/strict';
import { HistoryScenario } from '../historyScenario.ts';

const message = { topic: 'orders', partition: 0, offset: 0 };

describe('DeliveryHistory.wasProcessing', () => {
  it('is true from the delivery to the commit, within the resolution of the history', () => {
    const scenario = new HistoryScenario();
    const consumer = scenario.start().fetch(0, 1);
    const receivedAt = scenario.cluster.now;
    const wasProcessing = (elapsedMs: number): boolean =>
      scenario.history.wasProcessing(message, (at) => at - receivedAt - elapsedMs);
    assert.deepEqual([-501, -500, 60_000].map(wasProcessing), [false, true, true]);
    scenario.cluster.now += 5_000;
    consumer.commit(1);
    assert.deepEqual([5_500, 5_501].map(wasProcessing), [true, false]);
  });

  it('lasts beyond the commit only after a late copy whose original is known', () => {
    const scenario = new HistoryScenario();
    scenario.start().fetch(0, 1).commit(1);
    const { history } = scenario;
    const getDelayMs = (at: number): number => at - scenario.cluster.now - 5_000;
    const results = [undefined, message, undefined].map((original) => {
      history.addCopy(message.topic, original, getDelayMs);
      return [history.earlyCommitters.size, history.wasProcessing(message, getDelayMs)].join();
    });
    assert.deepEqual(results, ['1,false', '1,true', '1,true']);
  });

  for (const [family, clientId, isEarly] of [
    ['librdkafka', 'shop', true],
    ['platformatic', 'shop', true],
    ['go', 'shop@laptop (github.com/segmentio/kafka-go)', true],
    ['python', 'aiokafka-0.15.0', true],
    ['python', 'kafka-python-3.0.13', false],
    ['python', 'faust-0.15.6', false],
    ['go', 'kgo', false],
    ['go', 'sarama', false],
    ['kafkajs', 'kafkajs', false],
    ['java', 'consumer-billing-1', false],
  ] as const)
    it(`${isEarly ? 'expects' : 'does not expect'} early commits from ${family} as ${clientId}`, () => {
      const { history } = new HistoryScenario();
      const client = { connectionId: 1, clientId, family };
      history.observe({ type: 'commitSent', at: 0, client, groupId: 'billing', ...message });
      assert.equal(history.earlyCommitters.has('billing'), isEarly);
    });

  it('needs one group that has received the message', () => {
    const scenario = new HistoryScenario();
    scenario.start().fetch(0, 1);
    scenario.start('audit');
    const messages = [message, { ...message, offset: 1 }, { ...message, topic: 'refunds' }];
    assert.deepEqual(
      messages.map((position) => scenario.history.wasProcessing(position, () => 0)),
      [true, false, false],
    );
  });
});
