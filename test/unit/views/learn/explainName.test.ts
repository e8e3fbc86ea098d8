/** Tests the explanation of the user's topic name in the last lesson. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { defaultConvention, type NamingConvention } from '../../../../src/formats/naming/convention.ts';
import { explainEnvironment, explainSegments } from '../../../../src/views/learn/explainName.ts';

const goodName = 'shop.payment.cmd.refund.v2';

function explain(name: string, keys: Partial<NamingConvention> = {}): readonly string[] {
  const parts = explainSegments(name, { ...defaultConvention, ...keys }, englishLocalizer);
  return parts.map(({ label, text }) => `${label} = ${text}`);
}

describe('the explanation of a topic name', () => {
  it('has the meaning of each predefined segment and type', () => {
    assert.deepEqual(explain(goodName), [
      'shop = service: the product',
      'payment = domain: business area',
      'cmd = type: kind of message\n• event: a past fact\n• cmd: a request to act\n• log: data for analysis',
      'refund = description: subject',
      'v2 = version: data format',
    ]);
  });

  it('has only the names of custom segments and types', () => {
    assert.deepEqual(explain('eu-cdc', { template: '{region}-{type}', types: ['cdc', 'log'] }), [
      'eu = region',
      'cdc = type: kind of message\n• cdc\n• log: data for analysis',
    ]);
  });

  it('has no segments if the linter accepts a name only because it is off or ignores the name', () => {
    assert.deepEqual(explain('orders', { severity: 'off' }), []);
    assert.deepEqual(explain(goodName, { ignore: ['shop.*'] }), []);
  });

  it("quotes the linter on the environment, unless the convention has an environment's segment", () => {
    assert.match(
      explainEnvironment(goodName, defaultConvention, englishLocalizer) ?? '',
      /^For prod\.shop\.payment\.cmd\.refund\.v2, .*"prod" is an environment name/,
    );
    const convention = { ...defaultConvention, template: '{env}.{domain}' };
    assert.equal(explainEnvironment('dev.payment', convention, englishLocalizer), undefined);
  });
});
