/**
 * Suggested names for whole projects: the domain comes from the publishing module, and derived names are not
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

  async function lint(
    files: Record<string, string>,
    format = 'text',
    path = '',
    options: readonly string[] = [],
  ): Promise<string> {
    folder.write(files);
    let output = '';
    const writeOutput = (text: string) => {
      output += text;
    };
    const args = ['--format', format, ...options, join(folder.root, path)];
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

  describe('the domain', () => {
    const expected = ['<service>.billing.event.invoice_created.v1'];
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
      'a name without a separator before "service"': { 'm/package.json': '{ "name": "billingservice" }' },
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
      'package.json': '{ "name": "shop" }',
      'billing/package.json': '{}',
      'billing/src/a.ts': producerSource('invoice-created'),
      'mail/package.json': '{}',
      'mail/a.ts': consumerSource('invoice-created'),
      'mail/a.test.ts': producerSource('invoice-created'),
    };

    it('is the publisher for every occurrence, including those in consumers and tests', async () => {
      assert.deepEqual(await suggestions(project), ['shop.billing.event.invoice_created.v1']);
    });
  });

  describe('the service', () => {
    const order = { 'order-service/a.ts': producerSource('order-created') };
    const sources: Record<string, Record<string, string>> = {
      'the team config': {
        '.eddy/naming.json': '{ "service": "shop" }',
        'package.json': '{ "name": "acme" }',
      },
      'a conforming name': {
        'b.ts': producerSource('shop.mail.event.sent.v1'),
        'package.json': '{ "name": "acme" }',
      },
      'the Gradle settings': { 'settings.gradle': "rootProject.name = 'shop-msa-platform'" },
      'the root manifest': { 'package.json': '{ "name": "shop-gRPC-demo" }' },
    };
    for (const [source, files] of Object.entries(sources)) {
      it(`comes from ${source}`, async () => {
        assert.deepEqual(await suggestions({ ...order, ...files }), ['shop.order.event.created.v1']);
      });
    }

    it('comes from the repository if a single file is checked', async () => {
      const files = {
        ...order,
        '.git/HEAD': '',
        'package.json': '{ "name": "shop" }',
        'order-service/go.mod': '',
      };
      assert.deepEqual(await suggestions(files, 'order-service/a.ts'), ['shop.order.event.created.v1']);
    });

    it('can be a single letter', async () => {
      assert.match(await lint(order, 'text', '', ['--service', 'x']), /x\.order\.event\.created\.v1/);
    });

    it('is a placeholder until --service supplies it, which changes nothing else', async () => {
      const before = await lint(order);
      assert.match(before, /<service>\.order\.event\.created\.v1/);
      assert.equal(await lint(order, 'text', '', ['--service', 'shop']), before.replace('<service>', 'shop'));
    });
  });

  it('interprets the names that the member module sends to the coupon module', async () => {
    const expected = {
      'sign-up-topic': 'shop.member.event.sign_up.v1',
      'sign-up-topic-dlq': 'shop.member.event.sign_up.v1-dlq',
      'member-events': 'shop.member.event.changed.v1',
      'member-log-out': 'shop.member.event.log_out.v1',
      'member-left-retry-dlq': 'shop.member.event.left_retry.v1-dlq',
      'member-delete': 'shop.member.event.deleted.v1',
      'update-member-status': 'shop.member.event.status_updated.v1',
      'member.grade.raised': 'shop.member.event.grade_raised.v1',
      'shop-member-joined': 'shop.member.event.joined.v1',
      'member.after.create': 'shop.member.event.created.v1',
      'member-reactivate-event': 'shop.member.event.reactivated.v1',
      'member-blocked-message': 'shop.member.event.blocked.v1',
      'member-send-message': 'shop.member.event.message_sent.v1',
      'inquiry-events': 'shop.inquiry.event.changed.v1',
      'inquiry-replied': 'shop.inquiry.event.replied.v1',
      'chat-topic': 'shop.chat.event.sent.v1',
      'coupon-requests': 'shop.coupon.cmd.process.v1',
      'coupon-cancel': 'shop.coupon.cmd.cancel.v1',
      'coupon-issue-request': 'shop.coupon.cmd.issue_request.v1',
      'coupon-cancel-result': 'shop.coupon.event.cancel_result.v1',
    };
    const files = {
      'package.json': '{ "name": "shop" }',
      'member-service/a.ts': Object.keys(expected)
        .map((name) => producerSource(name))
        .join(''),
      'coupon-service/a.ts': Object.keys(expected).map(consumerSource).join(''),
    };
    assert.deepEqual(await suggestions(files), Object.values(expected));
  });

  it('keeps the service word in the description if it is the only entity', async () => {
    const files = {
      '.eddy/naming.json': '{ "service": "wallet" }',
      'account-service/a.ts': producerSource('wallet-created'),
    };
    assert.deepEqual(await suggestions(files), ['wallet.account.event.wallet_created.v1']);
  });

  it('gives a dead-letter name without a prefix the service and domain of its topic', async () => {
    const names = ['bank.loan.approved', 'bank.loan.paid', 'loan-paid.DLQ'];
    const files = { 'ledger-service/a.ts': names.map((name) => producerSource(name)).join('') };
    assert.equal((await suggestions(files)).at(-1), 'bank.loan.event.paid.v1.DLQ');
  });

  it('does not let a name in a test take the suggestion of a real topic', async () => {
    const files = {
      'package.json': '{ "name": "shop" }',
      'a.ts': producerSource('order.paid'),
      'b.test.ts': producerSource('order-paid'),
    };
    assert.deepEqual(await suggestions(files), [
      'shop.order.event.paid.v1',
      'shop.order.event.paid_<qualifier>.v1',
    ]);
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
