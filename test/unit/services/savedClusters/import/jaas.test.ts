/** Tests parsing and writing login modules in sasl.jaas.config. */
import assert from 'node:assert/strict';
import { readJaas, writeJaas } from '../../../../../src/services/savedClusters/import/jaas.ts';

const read = (text: string): unknown => {
  const module = readJaas(text);
  return module && [module.name, Object.fromEntries(module.options)];
};

describe('readJaas', () => {
  it('parses the module name and quoted or unquoted options', () => {
    assert.deepEqual(
      read(
        `org.apache.kafka.common.security.scram.ScramLoginModule required username="me" password='s;e"c=r' serviceName=kafka;`,
      ),
      ['ScramLoginModule', { username: 'me', password: 's;e"c=r', serviceName: 'kafka' }],
    );
  });

  it('supports multiple lines and escapes', () => {
    assert.deepEqual(
      read('org.x.PlainLoginModule   required\n  username = "a\\"b"\n  password="c\\\\d" ;\n'),
      ['PlainLoginModule', { username: 'a"b', password: 'c\\d' }],
    );
  });

  it('supports Java escapes, surrounding quotes and typographic quotes', () => {
    assert.deepEqual(read('x.PlainLoginModule required username="a\\tb" password="\\101\\08";'), [
      'PlainLoginModule',
      { username: 'a\tb', password: 'A\x008' },
    ]);
    const expected = ['PlainLoginModule', { username: 'me', password: 'a b' }];
    assert.deepEqual(read('"x.PlainLoginModule required username="me" password="a b";"'), expected);
    assert.deepEqual(read('"x.PlainLoginModule" required username="me" password="a b";'), expected);
    assert.deepEqual(read('x.PlainLoginModule required username=“me” password=‘a b’;'), expected);
  });

  it('round-trips with writeJaas', () => {
    const options = new Map([
      ['username', 'a"b'],
      ['password', 'c\\d;'],
    ]);
    assert.deepEqual(readJaas(writeJaas('org.x.PlainLoginModule', options)), {
      name: 'PlainLoginModule',
      options,
    });
  });

  it('returns undefined for other text', () => {
    for (const text of ['', 'ENC(abc)', 'PlainLoginModule', 'x y z']) assert.equal(readJaas(text), undefined);
  });
});
