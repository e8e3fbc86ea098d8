/** Tests the hints of the commands that do not apply to their block. */
import assert from 'node:assert/strict';
import { resetUser, stub, user, withStubs, workspace } from '../fakeVscode.ts';

const { Consumers } = await import('../../../../src/editor/kafkaFiles/consumers.ts');
const { Producers } = await import('../../../../src/editor/kafkaFiles/producers.ts');

const text = 'CONSUMER billing\ntopic: orders\n###\nPRODUCER order\ntopic: orders\nhello\n';
const consumer = { uri: 'orders.kafka', key: 'consumer billing 1' };
const producer = { uri: 'orders.kafka', key: 'producer order 1' };

describe('a command that does not apply to its block', () => {
  const { openTextDocument } = workspace;
  const cluster = withStubs({ connect: () => assert.fail('offered to start a cluster') }) as never;
  const producers = new Producers(stub, stub, stub, stub);
  const consumers = new Consumers(stub, stub, stub, stub);

  beforeEach(() => {
    resetUser();
    workspace.openTextDocument = async () => ({ version: 1, getText: () => text });
  });
  after(() => {
    workspace.openTextDocument = openTextDocument;
  });

  for (const [run, hint] of [
    [() => consumers.start(cluster, producer), 'needs a CONSUMER block'],
    [() => producers.produce(cluster, consumer, 1), 'needs a PRODUCER block'],
    [() => producers.produce(cluster, { ...producer, key: 'producer refund 1' }, 1), 'no longer exists'],
    [() => producers.startSchedule(cluster, producer), 'every: 5s'],
    [() => producers.stopSchedule(producer), 'no running scheduled producer'],
    [() => consumers.stop(consumer), 'no running consumer'],
  ] as const) {
    it(`shows a hint with "${hint}"`, async () => {
      await run();
      assert.match(user.messages.join('\n'), new RegExp(`^.*${hint}.*$`));
    });
  }
});
