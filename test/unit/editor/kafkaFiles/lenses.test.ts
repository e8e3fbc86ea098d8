/** Tests the titles and commands of a block's CodeLenses in each state. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { blockId, keyedBlocks, toBlockReference } from '../../../../src/editor/common/blocks.ts';
import {
  type BlockState,
  createBlockLenses,
  idleProducerState,
} from '../../../../src/editor/kafkaFiles/lenses.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';

const idle: BlockState = { producer: idleProducerState, consumer: 'stopped', cluster: 'Embedded cluster' };

function lenses(text: string, state: Partial<BlockState> = {}) {
  const [keyed] = keyedBlocks(parseKafkaFile(text));
  assert.ok(keyed);
  return createBlockLenses(
    keyed.block,
    { uri: 'file:///a.kafka', key: keyed.key },
    { ...idle, ...state },
    englishLocalizer,
  );
}

/** Returns the lens titles without their icons. */
function titles(text: string, state: Partial<BlockState> = {}): readonly string[] {
  return lenses(text, state).map(({ title }) => title.replace(/^\$\([\w~-]+\) /, ''));
}

const producer = 'PRODUCER a\ntopic: orders\nv';
const scheduled = 'PRODUCER a\ntopic: orders\nevery: 3s\nv';
const consumer = 'CONSUMER g\ntopic: orders';

describe('producer lenses', () => {
  it('offers to publish one, ten or any number of messages, and names the cluster', () => {
    assert.deepEqual(titles(producer), [
      'Publish message',
      'Publish 10 messages',
      'Publish messages…',
      'Embedded cluster',
    ]);
    const [publishOne, publishTen] = lenses(producer);
    assert.deepEqual(
      [publishOne?.command, publishOne?.arguments[1], publishTen?.arguments[1]],
      ['eddy.kafkaFile.produce', 1, 10],
    );
    assert.equal(publishOne?.tooltip, 'Publish to orders on Embedded cluster');
  });

  it('warns first if the message seems to contain a misplaced property', () => {
    const [first, second] = lenses('PRODUCER a\ntopic: orders\nKey: a\nv');
    assert.deepEqual(
      [first?.title, first?.command],
      ['$(warning) Message includes "Key:"', 'eddy.kafkaFile.showMistake'],
    );
    assert.equal(second?.command, 'eddy.kafkaFile.produce');
  });

  it('offers to start the cluster if none is running', () => {
    const last = lenses(producer, { cluster: undefined }).at(-1);
    assert.deepEqual(
      [last?.title, last?.command],
      ['$(circle-slash) Cluster not running: start it', 'eddy.cluster.start'],
    );
  });

  it('shows the number of rows', () => {
    assert.deepEqual(titles('PRODUCER\n-- @messages: lines\na\nb'), [
      'Publish 2 messages',
      'Embedded cluster',
    ]);
    assert.equal(titles('PRODUCER\n-- @messages: a.csv', { rowsInFile: 1200 })[0], 'Publish 1,200 messages');
    assert.equal(titles('PRODUCER\n-- @messages: a.csv')[0], 'Publish messages');
  });

  it('opens the published message in the Messages view', () => {
    const messagesLocation = { topic: 'orders', partition: 1, offset: 7 };
    const open = lenses(producer, {
      producer: { ...idleProducerState, lastResult: 'sent', messagesLocation },
    }).at(-2);
    assert.deepEqual(
      [open?.command, open?.arguments],
      ['eddy.panel.open', [{ view: 'messages', ...messagesLocation }]],
    );
  });

  it('names the other cluster that a block requires', () => {
    assert.equal(titles(producer, { otherCluster: 'prod' }).at(-1), 'Runs only on prod');
  });

  it('starts and stops a schedule', () => {
    assert.ok(titles(scheduled).includes('Start scheduled producer (every 3s)'));
    const running = { producer: { ...idleProducerState, scheduledCount: 12 } };
    const runningLenses = lenses(scheduled, running);
    assert.deepEqual(
      runningLenses
        .filter(({ command }) => command.includes('Schedule'))
        .map(({ title, command }) => [title, command]),
      [['$(debug-stop) Stop scheduled producer (every 3s, 12 sent)', 'eddy.kafkaFile.stopSchedule']],
    );
    assert.ok(titles(scheduled.replace('3s', '10x')).includes('Start scheduled producer (every 10x?)'));
  });

  it('shows the last result, and no actions while publishing', () => {
    const sent = { producer: { ...idleProducerState, lastResult: 'partition 0, offset 12' } };
    assert.equal(titles(producer, sent).at(-2), 'partition 0, offset 12');
    assert.deepEqual(titles(producer, { producer: { ...idleProducerState, sending: true } }), [
      'Publishing…',
      'Embedded cluster',
    ]);
  });
});

describe('consumer lenses', () => {
  it("reflects the consumer's state", () => {
    const first = (state: BlockState['consumer']) => titles(consumer, { consumer: state })[0];
    assert.deepEqual(
      [first('stopped'), first('starting'), first('running'), first('stopping')],
      ['Start consumer', 'Starting…', 'Stop consumer', 'Stopping…'],
    );
  });
});

describe('block references', () => {
  it('keeps keys stable across edits and distinguishes blocks with the same label', () => {
    const keys = (text: string) => keyedBlocks(parseKafkaFile(text)).map(({ key }) => key);
    assert.deepEqual(keys(`${consumer}\n${consumer}\nPRODUCER`), [
      'consumer g 1',
      'consumer g 2',
      'producer  1',
    ]);
    assert.deepEqual(keys(consumer.replace('orders', 'other')), keys(consumer));
  });

  it('rejects command arguments that are not block references', () => {
    const reference = { uri: 'file:///a', key: 'consumer g 1' };
    assert.deepEqual(toBlockReference(reference), reference);
    assert.equal(blockId(reference), 'file:///a\nconsumer g 1');
    for (const other of [undefined, null, 'x', {}, { uri: 1, key: 'a' }, { uri: 'a' }]) {
      assert.equal(toBlockReference(other), undefined);
    }
  });
});
