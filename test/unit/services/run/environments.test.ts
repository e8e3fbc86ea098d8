/** Tests `.eddy/environments.json`: selection by cluster, validation errors and the CodeLens. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { variablesLens } from '../../../../src/editor/kafkaFiles/fileVariables.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { parseEnvironments, selectEnvironment } from '../../../../src/services/run/environments.ts';

const parse = (text: string) => parseEnvironments(text, 'e.json', englishLocalizer);
const environments = parse(
  '{"$schema":"x","$shared":{"n":1.50,"token":"test"},"Prod":{"token":{"secret":true}}}',
);

describe('environments', () => {
  it('overrides the shared values with those of the cluster', () => {
    assert.deepEqual(selectEnvironment(environments, 'other', 'prod'), {
      name: 'Prod',
      values: new Map([['n', '1.50']]),
      secrets: ['token'],
    });
    const { name, values } = selectEnvironment(environments, 'other');
    assert.deepEqual([name, values.get('token'), environments.problems], [undefined, 'test', []]);
  });

  it('accepts comments and trailing commas', () => {
    const parsed = parse('// Staging\n{ "a": { /* the gateway */ "url": "http://x", }, }');
    assert.deepEqual([parsed.problems, selectEnvironment(parsed, 'a').values.get('url')], [[], 'http://x']);
  });

  for (const invalidEntry of ['"region":"eu"', '"a":{"row":1}', '"a":{"b":{"secret":false}}', '"a":']) {
    it(`reports the line of ${invalidEntry}`, () =>
      assert.match(parse(`{\n${invalidEntry}}`).problems.join(), /^e.json:2: /));
  }

  it('keeps the valid variables of a set, and ignores the other keys of a secret', () => {
    const parsed = parse('{ "a": { "b": [], "row": 1, "c": 1, "d": { "secret": true, "note": "x" } } }');
    assert.deepEqual(selectEnvironment(parsed, 'a'), {
      name: 'a',
      values: new Map([['c', '1']]),
      secrets: ['d'],
    });
    assert.equal(parsed.problems.length, 2);
  });

  it('shows a CodeLens only for a file with variables', () => {
    const environment = {
      ...environments,
      ...selectEnvironment(environments, 'prod'),
      cluster: { id: '1', name: 'prod' },
    };
    const title = (text: string) =>
      variablesLens(parseKafkaFile(text), '', environment, englishLocalizer)[0]?.title;
    assert.equal(
      title('-- @var n = 2\n-- @var b = {{token}}\n-- @var c = 3'),
      '$(symbol-variable) prod: n = 2, token = ••••, b = {{token}}, +1',
    );
    assert.equal(title('PRODUCER\n{{string.uuid}}'), undefined);
  });
});
