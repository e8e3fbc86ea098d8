/** Placeholders: where their values come from, and which are asked for. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders of Spring look like those of JavaScript.
import assert from 'node:assert/strict';
import { lookUpPlaceholder, resolvePlaceholders } from '../../../../src/connection/import/placeholders.ts';
import type { ConfigDocument } from '../../../../src/connection/import/settings.ts';

const none = new Map<string, string>();

function toDocument(settings: Readonly<Record<string, string>>): ConfigDocument {
  return new Map(Object.entries(settings).map(([key, text]) => [key, { text, where: '' }]));
}

function resolve(value: string, known: Readonly<Record<string, string>> = {}) {
  const { settings, missing } = resolvePlaceholders(toDocument({ key: value }), (name) => known[name]);
  return [settings.get('key'), ...missing.map(({ name }) => name)];
}

describe('a placeholder', () => {
  it('becomes what is known, else its default', () => {
    assert.deepEqual(resolve('a ${X} b ${Y:z}', { X: '1' }), ['a 1 b z']);
    assert.deepEqual(resolve('${KAFKA:localhost:9092}'), ['localhost:9092']);
    assert.deepEqual(resolve('${A:${B:deep}}'), ['deep']);
    assert.deepEqual(resolve('${A:-shell}'), ['shell']);
    assert.deepEqual(resolve('${EMPTY:}'), ['']);
  });

  it('may be one of Maven, but not within a password', () => {
    const settings = toDocument({
      'bootstrap.servers': '@host@:9092',
      user: '@user@',
      password: 'p@ss@word',
    });
    const { settings: resolved, missing } = resolvePlaceholders(settings, (name) => ({ host: 'a' })[name]);
    assert.deepEqual([...resolved.values()], ['a:9092', '', 'p@ss@word']);
    assert.deepEqual(missing, [{ name: 'user', key: 'user' }]);
  });

  it('is missed only when it is needed', () => {
    assert.deepEqual(resolve('${A:${B}}', { A: '1' }), ['1']);
    assert.deepEqual(resolve('${A:${B}} ${C} ${C}'), ['  ', 'B', 'C']);
  });

  it('may lead to another one, but not in circles', () => {
    assert.deepEqual(resolve('${a}', { a: '${b}', b: 'x' }), ['x']);
    assert.match(String(resolve('${a}', { a: '${a}' })[0]), /\$\{a\}/);
  });

  it('is left as it is when it has no end', () => {
    assert.deepEqual(resolve('100 ${ and $5'), ['100 ${ and $5']);
  });

  it('is looked up where Spring does: typed, environment, file', () => {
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

  it('in lower case with dashes is also known by its relaxed names', () => {
    const environment = { DEMO_ITEMPRICE: '1', DEMO_OLD_WAY: '2' };
    const file = toDocument({ 'demo.netPrice': '3', 'demo.item-price': '4' });
    const lookUp = (name: string) => lookUpPlaceholder(name, { typed: none, environment, file });
    assert.deepEqual(['demo.item-price', 'demo.old-way', 'demo.net-price'].map(lookUp), ['1', '2', '3']);
    assert.equal(lookUp('demo.net_price'), undefined);
  });

  it('of a configuration provider is not taken for a default', () => {
    assert.deepEqual(resolve('${file:/etc/secrets:password}'), ['', 'file:/etc/secrets:password']);
  });

  it('of Spring has a default behind the first colon, whatever its name', () => {
    const spring = (value: string, known: Readonly<Record<string, string>> = {}) =>
      resolvePlaceholders(toDocument({ key: value }), (name) => known[name], 'spring').settings.get('key');
    assert.equal(spring('kafka.${env:dev}:9092'), 'kafka.dev:9092');
    assert.equal(spring('kafka.${env:dev}:9092', { env: 'prod', dev: 'x' }), 'kafka.prod:9092');
  });
});
