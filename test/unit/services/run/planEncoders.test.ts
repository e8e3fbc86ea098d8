import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { emptyText, planProducerText } from '../../../../src/formats/kafkaFile/producerText.ts';
import { withEncoders } from '../../../../src/services/run/planEncoders.ts';

describe('the encoders of a plan', () => {
  it("requests the value's schema without waiting for that of the key", async () => {
    const planned = planProducerText({ ...emptyText, tombstone: false, topic: 'a', key: 'k', value: 'v' });
    assert.ok('plan' in planned);
    const requested: string[] = [];
    void withEncoders(
      planned.plan,
      () => assert.fail('No format selects a schema.'),
      (_, side) => new Promise(() => requested.push(side)),
    );
    await setImmediate();
    assert.deepEqual(requested, ['key', 'value']);
  });
});
