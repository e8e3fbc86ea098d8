import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { localError } from '../../../../../src/client/errors.ts';
import { describeOutcomes } from '../../../../../src/client/produce/describeOutcomes.ts';
import { MessageFile } from '../../../../../src/client/produce/input/messageFile.ts';
import type { LineMessage } from '../../../../../src/client/produce/input/messageReader.ts';
import { PublishPipeline } from '../../../../../src/client/produce/publishPipeline.ts';
import { LineError } from '../../../../../src/formats/messages/lineError.ts';

/** The length is a power of two, so that a change can start exactly at the end of a chunk. */
const line = `{"a":"${'x'.repeat(1_015)}"}\n`;
const original = line.repeat(128);

/** Reads `original` and then `text` from one file, in pieces of different sizes. */
async function readAgain(text: string): Promise<{ readonly values: string[]; readonly error?: unknown }> {
  let pieces = [original];
  async function* read(): AsyncGenerator<Buffer> {
    for (const piece of pieces) yield Buffer.from(piece);
  }
  const reading = { fileName: 'a.jsonl', encoders: undefined, l10n: englishLocalizer };
  const file = new MessageFile({ sizeBytes: original.length, read }, reading);
  let checkedCount = 0;
  for await (const batch of file.read()) checkedCount += batch.length;
  assert.equal(checkedCount, 128);
  pieces = [text.slice(0, 100), text.slice(100)];
  const values: string[] = [];
  try {
    for await (const batch of file.read()) values.push(...batch.map(({ value }) => `${value}\n`));
  } catch (error) {
    return { values, error };
  }
  return { values };
}

describe('the second pass over a message file', () => {
  it('returns the same messages', async () => {
    assert.deepEqual(await readAgain(original), { values: new Array(128).fill(line) });
  });

  const changes = {
    shortened: line.repeat(64),
    extended: line.repeat(129),
    edited: line.repeat(127) + line.replace('x', 'y'),
  };
  for (const [change, text] of Object.entries(changes))
    it(`stops before the first unchecked message if the file was ${change}`, async () => {
      const { values, error } = await readAgain(text);
      assert.ok(error instanceof LineError);
      assert.match(error.message, /has changed/);
      assert.equal(error.line, values.length + 1);
      assert.ok(original.startsWith(values.join('')));
    });
});

describe('an input that is too large for the queue', () => {
  const message = { line: 1, value: Buffer.alloc(3 * 2 ** 20) };

  /** Validates one message, sends the second pass, and returns the warnings. */
  async function publish(secondPass: LineMessage[], produce = async () => []): Promise<string[]> {
    const warnings: string[] = [];
    const pipeline = new PublishPipeline({
      service: { profile: {}, metadata: () => Promise.reject(new Error('Denied.')), produce } as never,
      registry: undefined,
      topic: 't',
      l10n: englishLocalizer,
      keepsPartition: false,
      produceOptions: {},
      onAcknowledged: () => {},
      onWarning: ({ text }) => warnings.push(text),
    });
    await pipeline.validate(() => [[message]]);
    await pipeline.send(() => [secondPass]);
    return warnings;
  }

  it('causes a warning if its second pass has another number of messages', async () => {
    assert.deepEqual(await publish([message]), []);
    for (const secondPass of [[], [message, message]])
      assert.deepEqual(await publish(secondPass), [
        `The file changed during publishing. Messages checked: 1. Messages sent: ${secondPass.length}.`,
      ]);
  });

  it('is not reported as changed if sending fails', async () => {
    const error = localError('NETWORK', 'The connection was lost.');
    assert.deepEqual(await publish([message], () => Promise.reject(error)), []);
  });

  it('never has a negative number of unsent messages', () => {
    const failure = { error: localError('NETWORK', 'The connection was lost.') };
    assert.match(describeOutcomes(failure, 5, 3, englishLocalizer), /Not sent: all others/);
  });
});
