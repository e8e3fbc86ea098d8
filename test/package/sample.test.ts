/** Tests `eddy sample`, and the sample in the MCP tool `describe`, with the built command line. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { Kafka, logLevel } from 'kafkajs';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { TestFolder } from '../unit/analysis/workspace/testFolder.ts';
import { cliPath, connectMcp, type McpSession } from './mcpClient.ts';

const folder = new TestFolder();
const files = {
  'Billing.java': `import org.springframework.kafka.annotation.KafkaListener;
class Billing {
  @KafkaListener(topics = {"orders", "invoices", "carts", "gifts"})
  void bill(@Payload Order order, @Header(KafkaHeaders.RECEIVED_KEY) String key) {}
}`,
  'Order.java': 'record Order(String orderId, int quantity, org.joda.money.Money total) {}',
  'gifts.kafka': [
    'PRODUCER invalid\ntopic: gifts\n-- @allow-mismatch\n{}',
    'PRODUCER variable\ntopic: gifts\n{"orderId":"{{id}}"}',
    'PRODUCER wrapped\ntopic: gifts\n{"quantity":3}',
    'PRODUCER\ntopic: cards\n{"text":"hi"}',
  ].join('\n###\n'),
  'invoice.avsc': JSON.stringify({ type: 'record', name: 'Invoice', fields: [{ name: 'id', type: 'long' }] }),
  '.eddy/schemas.json': JSON.stringify({ topics: [{ topic: 'invoices', value: { file: 'invoice.avsc' } }] }),
  '.eddy/cluster.json': JSON.stringify({ brokers: 1, topics: { orders: {}, carts: {} } }),
};

async function eddy(args: readonly string[], input = '') {
  const child = spawn(process.execPath, [cliPath, ...args], { cwd: folder.root });
  child.stdin.end(input);
  return await waitForResult(child);
}

describe('the sample of a topic', () => {
  let mcp: McpSession;
  let broker = '';

  before(async () => {
    folder.create();
    folder.write(files);
    mcp = await connectMcp(folder.root);
    [broker = ''] =
      /127\.0\.0\.1:\d+/.exec(JSON.stringify(await mcp.call('cluster', { action: 'start' }))) ?? [];
  });

  after(async () => {
    await mcp.close();
    folder.remove();
  });

  it('is not printed for a misspelt topic', async () => {
    const { code, stdout, stderr } = await eddy(['sample', 'ordres']);
    assert.deepEqual([code, stdout], [2, '']);
    assert.match(stderr, /does not use the topic ordres\. Did you mean orders\?/);
    assert.equal((await eddy(['sample', 'unrelated'])).stdout, '{"value":{}}\n');
  });

  it('is a line that publish accepts, and never becomes the model', async () => {
    const { stdout, stderr } = await eddy(['sample', 'orders']);
    const { key, value } = JSON.parse(stdout);
    assert.deepEqual([key, Object.keys(value)], [value.orderId, ['orderId', 'quantity']]);
    assert.match(stderr, /from Order, which Billing.java reads \(Order.java:1\)\n.*note: The field total/);
    assert.equal((await eddy(['publish', 'orders', '--bootstrap-servers', broker], stdout)).code, 0);
    const [message] = (await mcp.call('read', { topic: 'orders', from: 'earliest' })).untrustedMessages;
    assert.deepEqual([message.key, message.value], [key, value]);
    assert.equal((await mcp.call('describe', { topic: 'orders' })).sample.at, 'Order.java:1');
  });

  it('is empty for an unknown topic', async () => {
    const { code, stdout, stderr } = await eddy(['sample', 'refunds']);
    assert.deepEqual([code, stdout], [0, '{"value":{}}\n']);
    assert.match(stderr, /no listener or publisher was found/);
    assert.match(stderr, /add --from-cluster/);
    assert.equal((await eddy(['sample'])).code, 2);
  });

  it('is a PRODUCER block only on request', async () => {
    const { stdout, stderr } = await eddy(['sample', 'gifts']);
    assert.match(stdout, /orderId/);
    assert.match(stderr, /PRODUCER block, set --type to one of: wrapped/);
    assert.match(stderr, /need variables: gifts.kafka:6/);
    assert.equal((await mcp.call('describe', { topic: 'gifts' })).sample.at, 'Order.java:1');
    assert.equal((await eddy(['sample', 'cards'])).stdout, '{"value":{}}\n');
  });

  it("names a block's schema file relative to the current folder", async () => {
    folder.write({
      'shop/bills.kafka':
        'PRODUCER bill\ntopic: bills\nvalue-format: avro\nvalue-schema: ../invoice.avsc\n{"id":1}',
    });
    const { stdout } = await eddy(['sample', 'bills', '--type', 'bill', '--workspace', 'shop']);
    assert.match(stdout, /"value-format":"avro","value-schema":"invoice.avsc"/);
  });

  it('has the selected type', async () => {
    assert.equal((await eddy(['sample', 'gifts', '--list'])).stdout, 'wrapped\nOrder\n');
    assert.equal((await eddy(['sample', 'gifts', '--type', 'wrapped'])).stdout, '{"value":{"quantity":3}}\n');
    const { code, stderr } = await eddy(['sample', 'gifts', '--type', 'Toy']);
    assert.equal(code, 2);
    assert.match(stderr, /Use one of: wrapped, Order/);
    const { sample } = await mcp.call('describe', { topic: 'gifts', type: 'Order' });
    assert.deepEqual([sample.at, sample.untrustedTypes], ['Order.java:1', ['wrapped', 'Order']]);
  });

  it('prefers the schema to the listener', async () => {
    const { stdout, stderr } = await eddy(['sample', 'invoices']);
    assert.deepEqual(Object.keys(JSON.parse(stdout).value), ['id']);
    assert.match(stderr, /from invoice.avsc\n$/);
    const { sample } = await mcp.call('describe', { topic: 'invoices' });
    assert.equal(sample.source, 'Suggested from invoice.avsc');
    await mcp.call('publish', { topic: 'invoices', messages: [sample.untrustedMessage] });
  });

  it("prefers the application's messages in describe and with --from-cluster", async () => {
    const producer = new Kafka({
      clientId: 'shop',
      brokers: [broker],
      logLevel: logLevel.NOTHING,
    }).producer();
    await producer.connect();
    await producer.send({ topic: 'carts', messages: [{ value: '{"cartId":7}' }] });
    await producer.disconnect();
    const { stderr } = await eddy(['sample', 'carts', '--from-cluster', '--bootstrap-servers', broker]);
    assert.match(stderr, /Suggested from the last message/);
    const { source, untrustedMessage } = (await mcp.call('describe', { topic: 'carts' })).sample;
    assert.deepEqual(
      [source, untrustedMessage],
      ['Suggested from the last message', { value: { cartId: 20_001 } }],
    );
  });
});
