/** Tests to which service `eddy lint` assigns the code that uses a topic. */
import assert from 'node:assert/strict';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

interface ReportedTopic {
  readonly name: string;
  readonly writes: readonly { readonly service: string }[];
}

/** Returns a Go file that imports packages of the module, and publishes to a topic if one is given. */
function goSource(name: string, imports: readonly string[], topic?: string): string {
  const lines = [`package ${name}`, ...imports.map((path) => `import "example.com/shop/${path}"`)];
  if (topic === undefined) return lines.join('\n');
  lines.push('import "github.com/segmentio/kafka-go"');
  lines.push(`func Run() { w := &kafka.Writer{Topic: "${topic}"}; w.WriteMessages(ctx, message) }`);
  return lines.join('\n');
}

describe('the service of a file', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function listPublishers(): Promise<readonly string[]> {
    let stdout = '';
    await runLintCommand(['--format=json', folder.root], scannerInThisThread, '1.2.3', {
      terminal: undefined,
      writeOutput: (text) => {
        stdout += text;
      },
      writeError: (text) => assert.match(text, /convention is not enforced/),
    });
    const topics: readonly ReportedTopic[] = JSON.parse(stdout).topics;
    return topics.flatMap(({ name, writes }) => writes.map(({ service }) => `${service} → ${name}`));
  }

  it('is the only Go program that imports its package, and otherwise the module', async () => {
    folder.write({
      'shop/go.mod': 'module example.com/shop\n',
      'shop/cmd/order-api/main.go': goSource('main', ['internal/orders']),
      'shop/cmd/billing/main.go': goSource('main', ['internal/orders/audit'], 'invoices'),
      'shop/cmd/billing/main_test.go': goSource('main', ['internal/outbox']),
      'shop/internal/orders/orders.go': goSource('orders', ['internal/outbox', 'internal/orders/audit']),
      'shop/internal/outbox/outbox.go': goSource('outbox', ['internal/orders'], 'orders'),
      'shop/internal/orders/audit/audit.go': goSource('audit', [], 'audit'),
    });
    assert.deepEqual(await listPublishers(), ['shop → audit', 'billing → invoices', 'order-api → orders']);
  });

  it('is the Go module if only one of its programs uses topics', async () => {
    folder.write({
      'shop/go.mod': 'module example.com/shop\n',
      'shop/cmd/server/main.go': goSource('main', ['internal/orders'], 'invoices'),
      'shop/cmd/migrate/main.go': goSource('main', []),
      'shop/internal/orders/orders.go': goSource('orders', [], 'orders'),
    });
    assert.deepEqual(await listPublishers(), ['shop → invoices', 'shop → orders']);
  });

  it('is a Go program even if it has no file main.go', async () => {
    folder.write({
      'shop/go.mod': 'module example.com/shop\n',
      'shop/cmd/till/till.go': goSource('main', ['cmd/till/receipts']),
      'shop/cmd/till/receipts/receipts.go': goSource('receipts', [], 'receipts'),
      'shop/billing/billing.go': goSource('main', [], 'invoices'),
    });
    assert.deepEqual(await listPublishers(), ['billing → invoices', 'till → receipts']);
  });

  for (const manifest of ['requirements.txt', 'setup.py', 'Pipfile']) {
    it(`is the Python project with a ${manifest}`, async () => {
      const source = 'from kafka import KafkaProducer\nKafkaProducer().send("mails", b"")\n';
      folder.write({ [`mailer/${manifest}`]: '', 'mailer/app/main.py': source });
      assert.deepEqual(await listPublishers(), ['mailer → mails']);
    });
  }
});
