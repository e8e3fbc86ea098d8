/** Tests that the key, the value and the headers of a message survive a round trip through every format. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { type ProducerPlan, planProducer } from '../../../../src/formats/kafkaFile/plan.ts';
import {
  planProducerText,
  readProducerText,
  writeProducerText,
} from '../../../../src/formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../../src/formats/kafkaFile/render.ts';
import { csvHeader, writeCsvRow } from '../../../../src/formats/messages/csv/csvRow.ts';
import { writeJsonLine } from '../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { readJsonText } from '../../../../src/formats/messages/jsonLines/readJsonLine.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { toProducerText } from '../../../../src/formats/messages/producerForm.ts';
import { formatRecordJson } from '../../../../src/views/dashboard/messages/exportRecords.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { readInput } from '../../client/produce/input/readInput.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { countingFunctions } from '../kafkaFile/countingFunctions.ts';
import { anyMessage, type RandomMessage, toComparable } from './randomMessages.ts';

type Comparable = Parameters<typeof toComparable>[0];

const roundTrips: Readonly<Record<string, (message: RandomMessage) => Comparable | Promise<Comparable>>> = {
  'a JSON line': (message) => {
    const line = writeJsonLine(message);
    assert.doesNotMatch(line, /[\r\n\x85\u2028\u2029]/);
    const result = readJsonText(line);
    assert.ok('message' in result, JSON.stringify(result));
    assert.equal(result.message.timestamp, message.timestamp);
    return result.message;
  },
  'a file of JSON Lines': (message) => readFromFile(message, `${writeJsonLine(message)}\n`),
  'a JSON array': (message) => readFromFile(message, `[\n${formatRecordJson(stored(message))}\n]\n`),
  'a CSV row': (message) =>
    readFromFile(message, `\uFEFF${csvHeader}\r\n${writeCsvRow(stored(message))}\r\n`),
  'a .kafka block': (message) => {
    const text = writeProducerText(toProducerText({ ...message, topic: 'orders' }));
    const [located, ...others] = parseKafkaFile(text).blocks;
    assert.ok(located?.block.kind === 'producer' && others.length === 0, text);
    return renderPlan(planProducer(located.block, countingFunctions()), text);
  },
  'a .kafka block with CRLF line endings': (message) => {
    const text = writeProducerText(toProducerText({ ...message, topic: 'orders' })).replaceAll('\n', '\r\n');
    const [located] = parseKafkaFile(text).blocks;
    assert.ok(located?.block.kind === 'producer', text);
    return renderPlan(planProducer(located.block, countingFunctions()), text);
  },
  'a block in the Publish form': (message) => {
    const text = writeProducerText(toProducerText({ ...message, topic: 'orders' }));
    const form = readProducerText(text);
    assert.ok(form !== undefined);
    return renderPlan(planProducerText(form, countingFunctions()), text);
  },
  'the Publish form': (message) => {
    const form = toProducerText({ ...message, topic: 'orders' });
    return renderPlan(planProducerText(form, countingFunctions()), JSON.stringify(form));
  },
};

/** Reads an export back from its bytes, including encoding detection. */
async function readFromFile({ partition, timestamp }: RandomMessage, text: string) {
  const { messages, error } = await readInput(text, { fileName: 'export' });
  const [message, ...others] = messages;
  assert.ok(message !== undefined && others.length === 0, `${text}\n${error}`);
  assert.deepEqual([message.partition, message.timestamp], [partition, timestamp]);
  return message;
}

function stored(message: RandomMessage): StoredRecord {
  return { ...record(message.offset), ...message };
}

function renderPlan(planned: { readonly plan: ProducerPlan } | object, text: string) {
  assert.ok('plan' in planned, `${text}\n${JSON.stringify(planned)}`);
  const result = renderRecord(planned.plan, 1, 0, countingFunctions());
  assert.ok('value' in result, JSON.stringify(result));
  return result.value;
}

describe('message round trip', () => {
  const extraSeed = Number(process.env.EDDY_SEED ?? 1_000);
  for (const [form, roundTrip] of Object.entries(roundTrips)) {
    for (const seed of [4711, extraSeed]) {
      it(`preserves a message in ${form}, seed ${seed}`, async () => {
        await fc.assert(
          fc.property(anyMessage, async (message) => {
            assert.deepEqual(toComparable(await roundTrip(message)), toComparable(message));
          }),
          { numRuns: scaleRuns(1000), seed },
        );
      });
    }
  }
});
