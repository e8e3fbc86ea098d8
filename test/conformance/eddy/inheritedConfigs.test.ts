/** Compares the defaults that Eddy predicts with the values that a topic has without its overrides. */
import assert from 'node:assert/strict';
import { readResourceConfigs } from '../../../src/services/admin/configResource.ts';
import { getInheritedValue } from '../../../src/services/admin/inheritedValue.ts';
import { cleanUp } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';

describe('the inherited values of topic configs', () => {
  const clean = cleanUp();

  it('equal the values without an override, for every config', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const read = () => readResourceConfigs(client.admin, { source: 'dynamic-topic', topic });
    const defaults = Object.fromEntries((await read()).map(({ name, value }) => [name, value ?? '']));
    const changed = {
      'retention.ms': '1000',
      'segment.ms': '2000',
      'segment.jitter.ms': '3',
      'flush.ms': '4',
    };
    await client.admin.alterTopicConfigs(topic, { set: { ...defaults, ...changed } });
    const predicted = (await read()).map((entry) => [
      entry.name,
      getInheritedValue(entry, ['dynamic-topic']),
    ]);
    assert.deepEqual(Object.fromEntries(predicted), defaults);
  });
});
