/** Tests the evidence that links a dead letter to a message by its time. */
import assert from 'node:assert/strict';
import { getClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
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

  for (const [family, clientId, expected] of [
    ['librdkafka', 'shop', 'known'],
    ['platformatic', 'shop', 'eachFetch'],
    ['go', 'shop@laptop (github.com/segmentio/kafka-go)', 'known'],
    ['python', 'aiokafka-0.15.0', 'known'],
    [getClientFamily('faststream-0.7.9'), 'faststream-0.7.9', 'known'],
    ['unknown', 'shop', 'suspected'],
    ['python', 'shop', 'suspected'],
    ['python', 'kafka-python-3.0.13', 'suspected'],
    ['go', 'kgo', undefined],
    ['go', 'sarama', undefined],
    ['go', 'shop', undefined],
    ['kafkajs', 'kafkajs', undefined],
    ['java', 'consumer-billing-1', undefined],
    ['eddy', 'eddy', undefined],
  ] as const)
    it(`classifies early commits from ${family} as ${clientId}: ${expected ?? 'none'}`, () => {
      const { history } = new HistoryScenario();
      const client = { connectionId: 1, clientId, family };
      history.observe({ type: 'commitSent', at: 0, client, groupId: 'billing', ...message });
      assert.equal(history.earlyCommitters.get('billing'), expected);
    });

  it('lasts beyond later commits only for a client that commits each fetch', () => {
    const results = (['known', 'eachFetch'] as const).map((kind) => {
      const scenario = new HistoryScenario();
      scenario.start().fetch(0, 2).commit(2);
      scenario.history.earlyCommitters.set('billing', kind);
      return scenario.history.wasProcessing(message, (at) => at - scenario.cluster.now - 5_000);
    });
    assert.deepEqual(results, [false, true]);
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
