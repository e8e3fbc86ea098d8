/** Tests how placeholders are resolved and which ones are reported as missing. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders of Spring look like those of JavaScript.
import assert from 'node:assert/strict';
import {
  lookUpPlaceholder,
  resolvePlaceholders,
} from '../../../../../src/services/savedClusters/import/placeholders.ts';
import type { ConfigDocument } from '../../../../../src/services/savedClusters/import/settings.ts';

const none = new Map<string, string>();

function toDocument(settings: Readonly<Record<string, string>>): ConfigDocument {
  return new Map(Object.entries(settings).map(([key, text]) => [key, { text, where: '' }]));
}

function resolve(value: string, known: Readonly<Record<string, string>> = {}) {
  const { settings, missing } = resolvePlaceholders(toDocument({ key: value }), (name) => known[name]);
  return [settings.get('key'), ...missing.map(({ name }) => name)];
}

describe('placeholders', () => {
  it('resolves to the known value, or else to the default', () => {
    assert.deepEqual(resolve('a ${X} b ${Y:z}', { X: '1' }), ['a 1 b z']);
    assert.deepEqual(resolve('${KAFKA:localhost:9092}'), ['localhost:9092']);
    assert.deepEqual(resolve('${A:${B:deep}}'), ['deep']);
    assert.deepEqual(resolve('${A:-shell}'), ['shell']);
    assert.deepEqual(resolve('${EMPTY:}'), ['']);
  });

  it('resolves Maven placeholders except inside a password', () => {
    const settings = toDocument({
      'bootstrap.servers': '@host@:9092',
      user: '@user@',
      password: 'p@ss@word',
    });
    const { settings: resolved, missing } = resolvePlaceholders(settings, (name) => ({ host: 'a' })[name]);
    assert.deepEqual([...resolved.values()], ['a:9092', '', 'p@ss@word']);
    assert.deepEqual(missing, [{ name: 'user', key: 'user' }]);
  });

  for (const [key, text, expected = text, missing = []] of [
    ['sasl.jaas.config', 'M required username="a" password="p${x}w";'],
    ['sasl.jaas.config', "M required clientSecret = 'p\\'${x:y}${}';"],
    [
      'sasl.jaas.config',
      'M required username="${u}" password="a${SET}";',
      'M required username="" password="a1";',
      [undefined],
    ],
    ['ssl.truststore.password', 'p${x}w'],
    ['basic.auth.user.info', '${u:me}:p${x}w', 'me:p${x}w'],
    ['ssl.key.password', '${x:default}', 'default'],
    ['ssl.key.password', '${x}', '${x}', ['password']],
    ['ssl.key.password', '@x@', '@x@', ['password']],
    ['ssl.key.password', 'a${vault:path:key}', 'a', ['provider']],
  ] as const) {
    it(`resolves the password in ${key}=${text}`, () => {
      const result = resolvePlaceholders(toDocument({ [key]: text }), (name) => ({ SET: '1' })[name]);
      assert.deepEqual(
        [result.settings.get(key), result.missing.map(({ kind }) => kind)],
        [expected, missing],
      );
    });
  }

  it('reports a placeholder inside a password of a Spring file', () => {
    const key = 'ssl.key.password';
    const { missing } = resolvePlaceholders(toDocument({ [key]: 'p${x}w' }), () => undefined, 'spring');
    assert.deepEqual(missing, [{ name: 'x', key }]);
  });

  it('reports a missing placeholder only if its value is needed', () => {
    assert.deepEqual(resolve('${A:${B}}', { A: '1' }), ['1']);
    assert.deepEqual(resolve('${A:${B}} ${C} ${C}'), ['  ', 'B', 'C']);
  });

  it('resolves chained placeholders and stops at a cycle', () => {
    assert.deepEqual(resolve('${a}', { a: '${b}', b: 'x' }), ['x']);
    assert.match(String(resolve('${a}', { a: '${a}' })[0]), /\$\{a\}/);
  });

  it('skips the whole default if it contains braces', () => {
    assert.deepEqual(resolve('${A:{x}y}', { A: '1' }), ['1']);
    assert.deepEqual(resolve('${A:{x}y}'), ['{x}y']);
  });

  it('finds the default after a name that contains a placeholder', () => {
    assert.deepEqual(resolve('${${stage:dev}.host:localhost}'), ['localhost']);
    assert.deepEqual(resolve('${${stage:dev}.host:localhost}', { 'dev.host': 'kafka' }), ['kafka']);
  });

  it('leaves an unterminated placeholder unchanged', () => {
    assert.deepEqual(resolve('100 ${ and $5'), ['100 ${ and $5']);
  });

  it('looks in the entered values, the environment and the file, in that order', () => {
    const environment = { KAFKA_USER: 'env', HOME_SERVER: 'relaxed' };
    const file = toDocument({ KAFKA_USER: 'file', 'app.kafka': 'own' });
    const lookUp = (name: string, typed = none) => lookUpPlaceholder(name, { typed, environment, file });
    assert.equal(lookUp('KAFKA_USER'), 'env');
    assert.equal(lookUp('home.server'), 'relaxed');
    assert.equal(lookUp('app.kafka'), 'own');
    assert.equal(lookUp('KAFKA_USER', new Map([['KAFKA_USER', 'typed']])), 'typed');
    assert.equal(lookUp('env:KAFKA_USER'), 'env');
    assert.equal(lookUp('nobody'), undefined);
  });

  it('applies relaxed binding to kebab-case names', () => {
    const environment = { DEMO_ITEMPRICE: '1', DEMO_OLD_WAY: '2' };
    const file = toDocument({ 'demo.netPrice': '3', 'demo.item-price': '4' });
    const lookUp = (name: string) => lookUpPlaceholder(name, { typed: none, environment, file });
    assert.deepEqual(['demo.item-price', 'demo.old-way', 'demo.net-price'].map(lookUp), ['1', '2', '3']);
    assert.equal(lookUp('demo.net_price'), undefined);
  });

  it('does not mistake a config provider reference for a default', () => {
    assert.deepEqual(resolve('${file:/etc/secrets:password}'), ['', 'file:/etc/secrets:password']);
  });

  it('treats the text after the first colon as the default in Spring files', () => {
    const spring = (value: string, known: Readonly<Record<string, string>> = {}) =>
      resolvePlaceholders(toDocument({ key: value }), (name) => known[name], 'spring').settings.get('key');
    assert.equal(spring('kafka.${env:dev}:9092'), 'kafka.dev:9092');
    assert.equal(spring('kafka.${env:dev}:9092', { env: 'prod', dev: 'x' }), 'kafka.prod:9092');
  });
});
