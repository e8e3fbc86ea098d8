/** `.eddy/environments.json`: which set a cluster gets, what is refused, and what the lens says of it. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { parseKafkaFile } from '../../../src/kafkaFile/parse.ts';
import { parseEnvironments, selectEnvironment } from '../../../src/run/environments.ts';
import { variablesLens } from '../../../src/ui/editor/fileVariables.ts';

const parse = (text: string) => parseEnvironments(text, 'e.json', englishLocalizer);
const environments = parse(
  '{"$schema":"x","$shared":{"n":1.50,"token":"test"},"Prod":{"token":{"secret":true}}}',
);

describe('environments', () => {
  it('lay the set of a cluster over the shared one', () => {
    assert.deepEqual(selectEnvironment(environments, 'other', 'prod'), {
      name: 'Prod',
      values: new Map([['n', '1.50']]),
      secrets: ['token'],
    });
    const { name, values } = selectEnvironment(environments, 'other');
    assert.deepEqual([name, values.get('token'), environments.problems], [undefined, 'test', []]);
  });

  for (const invalidEntry of ['"region":"eu"', '"a":{"row":1}', '"a":{"b":{"secret":false}}', '"a":']) {
    it(`name the line of ${invalidEntry}`, () =>
      assert.match(parse(`{\n${invalidEntry}}`).problems.join(), /^e.json:2: /));
  }

  it('stand above a file that has variables', () => {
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
