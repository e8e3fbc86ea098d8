/** Tests that samples continue a counter from the topic, also if the cluster identifies no test messages. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import { createTopicDecoder } from '../../../src/client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../../src/client/formats/loadTopicShape.ts';
import { noChoices } from '../../../src/client/schemas/topicChoices.ts';
import { createTopicSample } from '../../../src/services/run/topicSample.ts';
import { cleanUp } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';

describe('the counter of a sample', () => {
  const clean = cleanUp();

  it('counts from 20001 to 20012 in twelve rounds of sampling and publishing', async () => {
    const application = openClient(clean, 'shop');
    // Like separate commands, the sampler does not have the ranges that the publisher has sent.
    const [sampler, publisher] = [openClient(clean), openClient(clean)];
    const topic = await createTestTopic(clean, application, 1, 1);
    const ids = Array.from({ length: 12 }, (_, index) => index + 1);
    await application.produce(
      ids.map((id) => ({ topic, key: bytes(`${id}`), value: bytes(`{"id":${id}}`) })),
    );
    const decoder = createTopicDecoder(topic, {
      registry: undefined,
      teamChoices: noChoices,
      detects: true,
      l10n,
    });
    const schemas = { registry: undefined, choices: noChoices, folder: '.', l10n };

    for (let id = 20_001; id <= 20_012; id++) {
      const shape = await loadTopicShape(sampler, topic, decoder, { readsNewestIds: true });
      const { line } = await createTopicSample(
        topic,
        { found: undefined, shape, schemas },
        undefined,
        'type',
      );
      const { key, value } = JSON.parse(line);
      assert.deepEqual([key, value], [`${id}`, { id }]);
      await publisher.produce([{ topic, key: bytes(key), value: bytes(JSON.stringify(value)) }]);
    }
  });
});
