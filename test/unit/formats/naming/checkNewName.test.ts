/** Tests the check of a name against the topics of a cluster. */
import assert from 'node:assert/strict';
import { checkNewName } from '../../../../src/formats/naming/checkNewName.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';

describe('checkNewName', () => {
  it('finds a collision with a topic that was added to the same list', () => {
    const existing: string[] = [];
    const colliding: string[] = [];
    for (const name of ['mail', 'stock', 'shop.orders', 'shop_orders']) {
      const findings = checkNewName(name, defaultConvention, { existing }, undefined);
      if (findings.some(({ level }) => level === 'collision')) colliding.push(name);
      existing.push(name);
    }
    assert.deepEqual(colliding, ['shop_orders']);
  });
});
