/** Tests the choice of the listener or producer that a finding concerns. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Subject } from '../../../src/diagnosis/rule.ts';
import { type CodeReference, locateFinding } from '../../../src/project/locateFinding.ts';

const listener = '@KafkaListener(topics = "orders")';
const listenerOf = (group: string) =>
  `@KafkaListener(id = "orders", topics = "orders", groupId = "${group}")`;
const billing: Subject = { role: 'consumer', groupId: 'billing', topic: 'orders' };

describe('locateFinding', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-locate-'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  /** Each line with "orders" is a reference, and the first folder of a path is its service. */
  function writeFiles(files: Readonly<Record<string, string>>): readonly CodeReference[] {
    return Object.entries(files).flatMap(([path, text]) => {
      const file = join(root, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
      const [service = '', ...rest] = path.split('/');
      return text.split('\n').flatMap((code, line) => {
        const act = code.includes('send(') ? 'writes' : 'reads';
        const reference = {
          name: 'orders',
          path,
          line,
          act,
          service,
          file,
          pathInService: rest.join('/'),
        } as const;
        return code.includes('"orders"') ? [reference] : [];
      });
    });
  }

  async function locate(subject: Subject, files: Readonly<Record<string, string>>): Promise<string[]> {
    const locations = await locateFinding(subject, writeFiles(files));
    return locations.map(({ reference }) => `${reference.path}:${reference.line}`);
  }

  it('selects the listener with the group ID, and the topic name in its line', async () => {
    const references = writeFiles({ 'a/A.java': listenerOf('shipping'), 'b/B.java': listenerOf('billing') });
    const start = listenerOf('billing').lastIndexOf('orders');
    assert.deepEqual(await locateFinding(billing, references), [
      { reference: references[1], start, end: start + 6 },
    ]);
  });

  it('distinguishes the listeners in one file', async () => {
    const text = [listenerOf('shipping'), listenerOf('billing'), listenerOf('billing-retry')].join('\n');
    assert.deepEqual(await locate(billing, { 'a/A.java': text }), ['a/A.java:1']);
  });

  it("does not select another group's listener, even if it is the only one", async () => {
    assert.deepEqual(await locate(billing, { 'a/A.java': listenerOf('shipping') }), []);
  });

  for (const declaration of [
    "kafka.consumer({ groupId: 'billing' })",
    "Consumer({'group.id': 'billing'})",
    'props.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");',
    'kgo.ConsumerGroup("billing"),',
    'private static final String GROUP = "billing";',
  ]) {
    it(`recognizes ${declaration}`, async () => {
      const files = { 'a/a': 'subscribe("orders")', 'b/b': `${declaration}\nsubscribe("orders")` };
      assert.deepEqual(await locate(billing, files), ['b/b:1']);
    });
  }

  it("prefers the service whose configuration has the group ID to one with the group's name", async () => {
    const files = { 'billing-service/A.java': listener, 'b/src/main/java/B.java': listener };
    assert.deepEqual(await locate(billing, files), ['billing-service/A.java:0']);
    const config = { 'b/src/main/resources/application.yml': `consumer:\n  group-id: \${GROUP:billing}\n` };
    assert.deepEqual(await locate(billing, { ...files, ...config }), ['b/src/main/java/B.java:0']);
  });

  it('returns all candidates if nothing distinguishes them', async () => {
    assert.deepEqual(await locate(billing, { 'a/A': listener, 'b/B': listener }), ['a/A:0', 'b/B:0']);
  });

  it('requires a matching group if the finding has no topic', async () => {
    const subject: Subject = { role: 'consumer', groupId: 'billing' };
    assert.deepEqual(await locate(subject, { 'a/A': listener }), []);
    assert.deepEqual(await locate(subject, { 'a/A': listener, 'b/B': listenerOf('billing') }), ['b/B:0']);
  });

  it('selects a producer by its client ID', async () => {
    const files = { 'a/a': 'send("orders")', 'b/b': `clientId: 'shop'\nsend("orders")\n${listener}` };
    assert.deepEqual(await locate({ role: 'producer', topic: 'orders', clientId: 'shop-1' }, files), [
      'b/b:1',
    ]);
  });
});
