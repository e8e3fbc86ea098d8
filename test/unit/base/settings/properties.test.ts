/** Source positions in `.properties` files. The syntax is tested through `readProperties`. */
import assert from 'node:assert/strict';
import { parseProperties } from '../../../../src/base/settings/properties.ts';

describe('parseProperties', () => {
  it('maps a continued value back to the source', () => {
    const [property] = parseProperties('# c\r\n topic = orders\\\r\n  .v\\u0031\n');
    assert.partialDeepStrictEqual(property, {
      key: 'topic',
      value: 'orders.v1',
      keyStart: 6,
      valueStart: 14,
      valueEnd: 33,
    });
    assert.deepEqual(property?.offsets?.[1], { from: 6, source: 25 });
  });
});
