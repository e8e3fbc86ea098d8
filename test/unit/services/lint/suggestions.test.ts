/**
 * Suggested names for whole projects: the service comes from the publishing module, and derived names are not
 * renamed.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';

function consumerSource(topic: string): string {
  return `import { Kafka } from 'kafkajs';\nawait new Kafka({}).consumer({}).subscribe({ topic: '${topic}' });\n`;
}

describe('suggested names in a project', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function lint(files: Record<string, string>, format = 'text', path = ''): Promise<string> {
    folder.write(files);
    let output = '';
    const writeOutput = (text: string) => {
      output += text;
    };
    const args = ['--format', format, join(folder.root, path)];
    const writeError = (text: string) =>
      assert.match(text, /^(?:Naming convention: |eddy: .* not enforced|$)/);
    await runLintCommand(args, scannerInThisThread, '1.2.3', { writeOutput, writeError });
    return output;
  }

  /** Returns the distinct suggestions for all occurrences. */
  async function suggestions(files: Record<string, string>, path = ''): Promise<readonly unknown[]> {
    const names: { readonly suggestion?: string }[] = JSON.parse(await lint(files, 'json', path)).names;
    return [...new Set(names.map(({ suggestion }) => suggestion))];
  }

  describe('the service', () => {
    const expected = ['billing.invoice.event.created.v1'];
    const modules: Record<string, Record<string, string>> = {
      'spring.application.name in YAML': {
        'm/pom.xml': '<project><artifactId>other</artifactId></project>',
        'm/src/main/resources/application.yml': 'spring:\n  application:\n    name: billing-service\n',
      },
      'the default of spring.application.name': {
        'm/build.gradle': '',
        'm/src/main/resources/application.properties': `spring.application.name=\${NAME:BillingService}\n`,
      },
      'the artifact ID, not that of the parent': {
        'm/pom.xml': '<parent><artifactId>other</artifactId></parent><artifactId>billing-api</artifactId>',
      },
      'the npm package name': { 'm/package.json': '{ "name": "@acme/billing-svc" }' },
      'the Go module path': { 'm/go.mod': 'module example.com/acme/billing/v2\n' },
      'the Python project name': { 'm/pyproject.toml': '[project]\nname = "billing"\n' },
    };
    for (const [source, files] of Object.entries(modules)) {
      it(`is ${source}`, async () => {
        assert.deepEqual(
          await suggestions({ ...files, 'm/a.ts': producerSource('invoice-created') }),
          expected,
        );
      });
    }

    for (const path of ['billing-service', 'cmd/billing', 'apps/billing/src/services/mail']) {
      it(`is taken from the folder ${path} without a manifest`, async () => {
        assert.deepEqual(
          await suggestions({ [`${path}/a.ts`]: producerSource('invoice-created') }),
          expected,
        );
      });
    }

    it('is the folder above a module with a generic name', async () => {
      const files = {
        'billing/api/package.json': '{',
        'billing/api/a.ts': producerSource('invoice-created'),
      };
      assert.deepEqual(await suggestions(files), expected);
    });

    const project = {
      '.git/HEAD': '',
      'billing/package.json': '{}',
      'billing/src/a.ts': producerSource('invoice-created'),
      'mail/package.json': '{}',
      'mail/a.ts': consumerSource('invoice-created'),
      'mail/a.test.ts': producerSource('invoice-created'),
    };

    it('is the publisher for every occurrence, including those in consumers and tests', async () => {
      assert.deepEqual(await suggestions(project), expected);
    });

    it('is the enclosing module if a single file is checked', async () => {
      assert.deepEqual(await suggestions(project, 'billing/src/a.ts'), expected);
    });

    it('is overridden by the team config', async () => {
      const files = { ...project, '.eddy/naming.json': '{ "service": "shop" }' };
      assert.deepEqual(await suggestions(files), ['shop.invoice.event.created.v1']);
    });

    it('is a placeholder if it would repeat the domain', async () => {
      const files = { 'order-service/a.ts': producerSource('order-created') };
      assert.deepEqual(await suggestions(files), ['<service>.order.event.created.v1']);
    });

    it('is a placeholder if no publisher is found and the name starts with a module', async () => {
      const files = { 'acme-invoices/go.mod': '', 'mail-service/a.ts': consumerSource('invoice-created') };
      assert.deepEqual(await suggestions(files), ['<service>.invoice.event.created.v1']);
    });

    it('is the project if the only use has an unknown direction', async () => {
      const files = {
        'package.json': '{ "name": "shop-gRPC-demo" }',
        'mail-service/application.yml': 'kafka:\n  topic: invoice-created\n',
      };
      assert.deepEqual(await suggestions(files), ['shop.invoice.event.created.v1']);
    });

    it('is the project if the name starts with it', async () => {
      const files = {
        ...project,
        'package.json': '{ "name": "acme" }',
        'mail/b.ts': producerSource('acme-mails'),
      };
      assert.deepEqual(await suggestions(files), [...expected, 'acme.mails.event.<description>.v1']);
    });

    it('is the project if versioned topics already use it as their service', async () => {
      const existing = producerSource('acme.mail.event.sent.v1');
      const files = { ...project, 'package.json': '{ "name": "acme" }', 'mail/b.ts': existing };
      assert.deepEqual(await suggestions(files), ['acme.invoice.event.created.v1']);
    });

    it('is not a service that only reads the topic', async () => {
      const files = { 'package.json': '{ "name": "mail" }', 'a.ts': consumerSource('invoice-created') };
      assert.deepEqual(await suggestions(files), ['<service>.invoice.event.created.v1']);
    });
  });

  describe('a derived name', () => {
    const debezium = 'connector.class=io.debezium.connector.mysql.MySqlConnector\n';
    const cases: readonly (readonly [string, Record<string, string>, RegExp])[] = [
      ['outbox.shop.outbox', {}, /Add a routing transform/],
      ['outbox.event.Order', {}, /Change route\.topic\.replacement/],
      ['process-in-0', {}, /bindings\.process-in-0\.destination/],
      [
        'erp.sales.orders',
        { 'cdc.properties': `${debezium}topic.prefix=erp` },
        /topic\.prefix in cdc\.properties/,
      ],
      [
        'erp.sales.orders',
        { 'register.sh': 'curl localhost/connectors -d "{\\"database.server.name\\": \\"erp\\"}"' },
        /database\.server\.name in register\.sh/,
      ],
      [
        'Order.events',
        { 'cdc.properties': `${debezium}transforms.o.route.topic.replacement=\${routedByValue}.events` },
        /route\.topic\.replacement in cdc/,
      ],
      [
        'erp-orders',
        { 'connectors/erp.json': '{ "connector.class": "JdbcSourceConnector", "topic.prefix": "erp-" }' },
        /topic\.prefix in erp\.json/,
      ],
    ];
    for (const [name, files, advice] of cases) {
      it(`${name} gets advice instead of a rename: ${advice.source}`, async () => {
        const output = await lint({ ...files, 'a.ts': consumerSource(name) });
        assert.match(output, advice);
        assert.match(output, /\[derived-name\]/);
        assert.doesNotMatch(output, /Suggested name/);
      });
    }

    it('is not a name that the code publishes to', async () => {
      const files = {
        'cdc.properties': `${debezium}topic.prefix=erp`,
        'a.ts': producerSource('erp.order.created'),
      };
      assert.deepEqual(await suggestions(files), ['erp.order.event.created.v1']);
    });

    it('is not reported if it follows the convention', async () => {
      const router = `${debezium}route.topic.replacement=erp.\${routedByValue}.event.changed.v1`;
      const files = { 'cdc.properties': router, 'a.ts': consumerSource('erp.order.event.changed.v1') };
      assert.deepEqual(await suggestions(files), []);
    });
  });

  it('SARIF has no fix that inserts a placeholder', async () => {
    const sarif = await lint({ 'billing-service/a.ts': producerSource('invoices') }, 'sarif');
    assert.deepEqual(
      JSON.parse(sarif).runs[0].results.map(({ fixes }: { fixes?: unknown }) => fixes),
      [undefined],
    );
  });

  it('every rule has a section in the manual, and its SARIF help refers to it', async () => {
    const { rules } = JSON.parse(await lint({}, 'sarif')).runs[0].tool.driver;
    const page = readFileSync(
      join(import.meta.dirname, '../../../../docs/reference/naming-rules.md'),
      'utf8',
    );
    const sections = [...page.matchAll(/^## (.*)$/gm)].map(([, code]) => code);
    assert.deepEqual(sections.toSorted(), rules.map(({ id }: { id: string }) => id).toSorted());
    for (const { id, help } of rules)
      assert.ok(help.text.includes(`docs/reference/naming-rules.md#${id}`), id);
  });
});
