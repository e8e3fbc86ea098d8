/** Tests the template functions, which are backed by Faker. */
// @slow

import assert from 'node:assert/strict';
import { faker } from '@faker-js/faker/locale/en';
import {
  parseTemplate,
  renderTemplate,
  unknownCallProblems,
} from '../../../../src/formats/kafkaFile/template.ts';
import { createTemplateFunctions } from '../../../../src/services/run/templateFunctions.ts';

const functions = createTemplateFunctions(faker);

function render(text: string, seed = 1): string {
  functions.seed(seed);
  const template = parseTemplate(text);
  assert.deepEqual([...template.problems, ...unknownCallProblems(template, functions)], [], text);
  return renderTemplate(template, 0, functions);
}

describe('template functions', () => {
  it('limits the counts of a call, but not its other numbers', () => {
    for (const call of ['string.alpha(4000000)', 'helpers.fromRegExp("a{20000000}")'])
      assert.throws(() => render(`{{${call}}}`), /too large/);
    assert.match(render('{{number.int(1000000000)}} {{string.alpha(5)}}'), /^\d+ \w{5}$/);
  });

  it('returns the same value only for the same seed', () => {
    assert.equal(render('{{string.uuid}}'), render('{{string.uuid}}'));
    assert.notEqual(render('{{string.uuid}}', 1), render('{{string.uuid}}', 2));
    assert.match(render('{{string.uuid}}'), /^[0-9a-f-]{36}$/);
  });

  it('accepts all argument syntaxes', () => {
    assert.match(render("{{helpers.arrayElement(['a','b'])}}"), /^[ab]$/);
    assert.match(render('{{number.int({min: 3, "max": 4})}}'), /^[34]$/);
    assert.match(render('{{number.int(9)}}'), /^\d$/);
    assert.match(render('{{person.firstName(female)}}'), /^\w+$/);
    assert.equal(render('{{lorem.words(2)}}').split(' ').length, 2);
  });

  it('provides the commonly used functions', () => {
    for (const name of [
      'person.fullName',
      'internet.email',
      'location.city',
      'commerce.productName',
      'date.past',
      'datatype.boolean',
      'finance.amount',
      'phone.number',
    ]) {
      assert.notEqual(render(`{{${name}}}`), '', name);
    }
  });

  it('rejects anything that is not a Faker function', () => {
    for (const [module, method] of [
      ['string', 'constructor'],
      ['string', 'toString'],
      ['constructor', 'call'],
      ['definitions', 'x'],
      ['__proto__', 'toString'],
    ] as const) {
      assert.throws(() => functions.call(module, method, []), /is not a template function/);
      assert.notEqual(functions.modules.get(module)?.has(method), true);
    }
  });
});
