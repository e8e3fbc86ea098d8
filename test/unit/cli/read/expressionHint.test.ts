import assert from 'node:assert/strict';
import { ExpressionHint } from '../../../../src/cli/read/expressionHint.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('ExpressionHint', () => {
  for (const [text, expression, sampledBatches] of [
    ['value.id == 1', 'value.id == 1', 0],
    ['status = PAID', 'value.status == "PAID"', 3],
    ['  "status": "NEW",', 'value.status == "NEW"', 3],
    ['size > 5', 'value.size > 5', 3],
    ['error: timeout', undefined, 3],
    ['PAID', undefined, 0],
    [undefined, undefined, 0],
  ] as const) {
    it(`suggests ${expression ?? 'nothing'} for ${text}`, () => {
      const hint = new ExpressionHint(text);
      const requests = Array.from({ length: 10 }, () => hint.requestBatch());
      assert.equal(requests.filter(Boolean).length, sampledBatches);
      hint.sample([record(0, { value: { status: 'PAID', size: 7 } })]);
      assert.equal(hint.describe()?.split('--where with this expression: ')[1], expression);
    });
  }
});
