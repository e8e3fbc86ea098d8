/** Tests the decoder of a consumer block, which expectations and the editor's output share. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseTopicChoices } from '../../../../src/client/schemas/topicChoices.ts';
import { plainText } from '../../../../src/formats/kafkaFile/formats.ts';
import type { ConsumerPlan } from '../../../../src/formats/kafkaFile/plan.ts';
import { createBlockDecoder } from '../../../../src/services/run/consumerChoices.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('the headers of a consumer block', () => {
  const plan = { topic: { text: 'orders' }, keyFormat: plainText, valueFormat: plainText } as ConsumerPlan;
  const headers = ['attempt', 'kafka_deliveryAttempt'].map((key) => ({
    key,
    value: Buffer.from('40400000', 'hex'),
  }));

  async function decode(formats: Readonly<Record<string, string>>) {
    const choices = parseTopicChoices(
      JSON.stringify({ topics: [{ topic: 'orders', headers: formats }] }),
      '/',
    );
    assert.deepEqual(choices.problems, []);
    const context = { choices, registry: undefined, folder: '/', root: undefined, l10n: englishLocalizer };
    const [decoded] = await createBlockDecoder(plan, context).decode([{ ...record(0), headers }]);
    return decoded?.decoded?.headers;
  }

  it('include the well-known ones if the team chose a format for another one', async () => {
    assert.deepEqual(await decode({ attempt: 'float' }), ['3', '1077936128']);
  });

  it("use the team's format for a well-known one", async () => {
    assert.deepEqual(await decode({ kafka_deliveryAttempt: 'float' }), [undefined, '3']);
  });
});
