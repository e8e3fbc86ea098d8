/**
 * Tests confluent-kafka, aiokafka and kafka-python, installed in a virtual environment outside the checkout.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { createTopic } from '../../conformance/kafkajs/clients.ts';
import { cleanUp, unique } from '../../conformance/support.ts';
import { hasPython, pythonFolder, pythonWithClients } from '../pythonEnvironment.ts';
import { defineClientScenarios } from './clientScenarios.ts';
import { run, splitLines } from './command.ts';

const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];

describe('Python clients', function () {
  this.timeout(300_000);
  let interpreter = '';

  before(async function prepare() {
    if (!(await hasPython())) this.skip();
    interpreter = await pythonWithClients();
  });

  const python =
    (program: string) =>
    (action: string, ...args: readonly string[]): Promise<string> =>
      run(interpreter, [join(pythonFolder, program), action, bootstrapServers().join(','), ...args]);

  describe('confluent-kafka', () => {
    const clean = cleanUp();
    const runAction = python('confluent.py');
    const recorder = defineClientScenarios(
      {
        name: 'confluent-kafka',
        codecs,
        protocols: ['classic', 'consumer'],
        transactions: true,
        run: runAction,
      },
      clean,
    );

    it('administers groups', async () => {
      const topic = await createTopic(clean, 3);
      const group = unique('conformance.python');
      await runAction('produce', topic, 'none', '100');
      await runAction('consume', topic, group, '100', 'classic');
      const printed = splitLines(await runAction('groups', topic, group));
      assert.deepEqual(printed, ['listed=EMPTY', 'described=EMPTY 0', 'deleted=True']);
      recorder.record('Administration', 'groups');
    });

    it('administers topics', async () => {
      const printed = splitLines(await runAction('admin', unique('conformance.python')));
      assert.deepEqual(printed, ['nodes=3', 'retention=60000', 'partitions=3', 'deleted=True']);
      recorder.record('Administration', 'topics');
    });
  });

  for (const { name, program, ...rest } of [
    { name: 'aiokafka', program: 'asynchronous.py', codecs },
    { name: 'kafka-python', program: 'kafkapython.py', codecs: ['none', 'gzip'] },
  ]) {
    describe(name, () => {
      const clean = cleanUp();
      const runAction = python(program);
      const client = { name, ...rest, protocols: ['classic'], transactions: true, run: runAction } as const;
      const recorder = defineClientScenarios(client, clean);

      it('administers topics', async () => {
        const printed = splitLines(await runAction('admin', unique('conformance.python')));
        assert.deepEqual(printed, ['listed=True', 'deleted=True']);
        recorder.record('Administration', 'topics');
      });
    });
  }
});
