/** Tests `eddy lint`: its output formats, config lookup and exit codes. */
import assert from 'node:assert/strict';
import { readFileSync, symlinkSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import type { TerminalInfo } from '../../../../src/services/lint/report/terminalReport.ts';
import { requireFeature } from '../../../requireFeature.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder, whileUnreadable } from '../../analysis/workspace/testFolder.ts';

interface CommandResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

const lint = (...args: readonly string[]): Promise<CommandResult> => lintInTerminal(undefined, args);

async function lintInTerminal(
  terminal: TerminalInfo | undefined,
  args: readonly string[],
): Promise<CommandResult> {
  let stdout = '';
  let stderr = '';
  const code = await runLintCommand(args, scannerInThisThread, '1.2.3', {
    terminal,
    writeOutput: (text) => {
      stdout += text;
    },
    writeError: (text) => {
      stderr += text;
    },
  });
  return { code, stdout, stderr };
}

const conforming = 'shop.order.event.created.v1';

describe('eddy lint', () => {
  const folder = new TestFolder();
  const pathTo = (path: string): string => join(folder.root, path);
  /** The output has slashes on every platform. */
  const toOutputPath = (path: string): string => pathTo(path).replaceAll(sep, '/');
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  it('reports a file that was not fully analysed on standard error and in JSON, and keeps its names', async () => {
    const chain = Array.from({ length: 300 }, (_, index) => `const t${index} = t${index + 1};\n`).join('');
    folder.write({
      'a.ts': `${producerSource(conforming)}${chain}producer.send({ topic: t0, messages: [] });\n`,
    });
    const warning = `eddy: topic names may be missing, because the analysis reached a limit: ${toOutputPath('a.ts')}\n`;
    const text = await lint(folder.root);
    assert.deepEqual([text.code, text.stderr], [0, warning]);
    const json = await lint('--format=json', '--all', folder.root);
    const { names, incomplete } = JSON.parse(json.stdout);
    assert.deepEqual([names.length, incomplete, json.stderr], [1, [toOutputPath('a.ts')], warning]);
  });

  it("escapes the control characters of a folder's name in a pipe", async function () {
    // Windows allows no control characters in a name.
    if (process.platform === 'win32') this.skip();
    const name = 'a\x1b[2J\n\x9bb';
    folder.write({ [`${name}/a.ts`]: producerSource('Bad_Name'), [`${name}/b.ts`]: '\0\0\0' });
    for (const format of ['text', 'mermaid', 'asyncapi', 'json', 'sarif']) {
      const { stdout, stderr } = await lint('--all', `--format=${format}`, folder.root);
      assert.doesNotMatch(`${stdout}${stderr}`.replaceAll('\n', ''), /\p{Cc}/u, format);
      if (format === 'json') assert.ok(JSON.stringify(JSON.parse(stdout)).includes('\x9bb/a.ts'), stdout);
      if (format === 'text') assert.ok(stdout.includes('a\\u001b[2J\\n\\u009bb/a.ts:'), stdout);
    }
  });

  it('checks the current folder, and lists its topics on a terminal until it has a convention', async () => {
    folder.write({
      'shop/package.json': '{}',
      'shop/a.ts': producerSource('orders'),
      'mail/pom.xml': '<project/>',
      'mail/A.java': `import org.springframework.kafka.annotation.KafkaListener;
class A { @KafkaListener(topics = {"orders", "users"}) void on(String text) {} }`,
    });
    const terminal = { columns: 80, isColoured: false };
    const previous = process.cwd();
    process.chdir(folder.root);
    const { code, stdout } = await lintInTerminal(terminal, []).finally(() => process.chdir(previous));
    assert.equal(code, 0);
    assert.deepEqual(
      stdout
        .replace(/→ \S+\.v1$/gm, '→ NEW')
        .split('\n')
        .slice(0, 14),
      [
        'Topics: 2',
        'orders',
        '  publisher  shop  a.ts:3',
        '  listener   mail  A.java:2',
        'users',
        '  listener   mail  A.java:2',
        '',
        'Information: 2',
        'orders → NEW',
        'users → NEW',
        '',
        'To preview a rename, run "eddy rename OLD" or "eddy rename --all".',
        'To replace <service>, pass --service with one word for the product.',
        'Topic names: 2. Conforming: 0, not conforming: 2, not checked: 0.',
      ],
    );
    folder.write({ '.eddy/naming.json': '{}' });
    assert.doesNotMatch((await lintInTerminal(terminal, [folder.root])).stdout, /^Topics:/m);
  });

  describe('text output', () => {
    it('prints one line per finding with location, severity, reason, suggestion and code, then a summary', async () => {
      folder.write({ 'src/a.ts': producerSource('orders', conforming), 'b.ts': 'export {};\n' });
      const { code, stdout, stderr } = await lint(folder.root);
      assert.deepEqual(stdout.split('\n'), [
        `${toOutputPath('src/a.ts')}:3:31: warning: "orders" is missing service, type, description, version. Expected format: {service}.{domain}.{type}.{description}.{version}. Suggested name: shop.orders.event.changed.v1 [missing-segment]`,
        '2 topic names in 1 of 2 files: 1 warning',
        '',
      ]);
      assert.equal(code, 1);
      assert.match(stderr, /^Naming convention: .*--write-baseline/s);
    });

    it('prints a line for every name with --all', async () => {
      folder.write({ 'a.ts': producerSource(conforming, 'orders-dlt') });
      const { code, stdout } = await lint('--all', folder.root);
      assert.deepEqual(stdout.split('\n'), [
        `${toOutputPath('a.ts')}:3:31: conforming: ${conforming}`,
        `${toOutputPath('a.ts')}:4:31: ignored: orders-dlt`,
        '2 topic names in 1 of 1 file: no problems',
        '',
      ]);
      assert.equal(code, 0);
    });

    it('reports a topic that is never read if most topics are both written and read', async () => {
      const reads = (...topics: readonly string[]) =>
        `import { Kafka } from 'kafkajs';\nnew Kafka({}).consumer().subscribe({ topics: ${JSON.stringify(topics)} });\n`;
      const topics = ['placed', 'paid', 'sent'].map((event) => `shop.order.event.${event}.v1`);
      folder.write({ 'a.ts': producerSource(...topics), 'b.ts': reads(...topics.slice(1)) });
      const { stdout } = await lint(folder.root);
      assert.match(
        stdout,
        /a\.ts:3:31: information: "shop\.order\.event\.placed\.v1" is published to, but never read in this workspace\. \[never-read\]$/m,
      );
      assert.doesNotMatch(stdout, /paid|sent/);
      assert.doesNotMatch((await lint(pathTo('a.ts'))).stdout, /never read/);
      folder.write({ '.eddy/naming.json': '{ "unusedTopics": false }' });
      assert.doesNotMatch((await lint(folder.root)).stdout, /never read/);
    });

    it('lists skipped files by reason, with a count', async () => {
      const vendored = Array.from({ length: 7 }, (_, index) => [`m${index}/node_modules/a.ts`, ''] as const);
      folder.write({ ...Object.fromEntries(vendored), 'a.ts': Buffer.from('\0') });
      const { code, stdout } = await lint(folder.root);
      assert.match(stdout, /^skipped, binary: .*a\.ts$/m);
      assert.match(stdout, /^skipped, third-party code: .*m0\/node_modules, .*, and 2 more$/m);
      assert.equal(code, 0);
    });
  });

  it('prints one line per name in a terminal, and leaves the other formats unchanged', async () => {
    folder.write({ 'a.ts': producerSource('orders', 'orders', conforming) });
    const terminal = { columns: 200, isColoured: false };
    const { code, stdout } = await lintInTerminal(terminal, [folder.root]);
    assert.match(
      stdout,
      /\n\nWarnings: 1\norders → \S+\n {2}lacks service, type, description, version\n {2}\S+a\.ts:3:31, 4:31\n/,
    );
    assert.match(stdout, /^Files read: 1 in \d+\.\d s\.$/m);
    assert.match(stdout, /^Naming convention: .* \(default\)$/m);
    assert.equal(code, 1);
    folder.write({ '.eddy/naming.json': '{}' });
    assert.doesNotMatch((await lintInTerminal(terminal, [folder.root])).stdout, /Naming convention/);
    for (const format of ['--format=json', '--format=sarif'])
      assert.equal(
        (await lintInTerminal(terminal, [format, folder.root])).stdout,
        (await lint(format, folder.root)).stdout,
      );
  });

  describe('JSON output', () => {
    it('has exactly the documented fields', async () => {
      const location = (line: number) => ({
        service: basename(folder.root),
        serviceFolder: '.',
        file: toOutputPath('a.ts'),
        line,
      });
      folder.write({ 'a.ts': producerSource('Order.created', conforming, 'or ders') });
      const { stdout } = await lint('--format=json', folder.root);
      assert.deepEqual(JSON.parse(stdout), {
        names: [
          {
            file: toOutputPath('a.ts'),
            line: 3,
            column: 31,
            name: 'Order.created',
            verdict: 'convention',
            segment: 'service',
            suggestion: 'shop.order.event.created_<qualifier>.v1',
          },
          {
            file: toOutputPath('a.ts'),
            line: 5,
            column: 31,
            name: 'or ders',
            verdict: 'illegal',
            suggestion: 'or-ders',
          },
        ],
        topics: [
          { name: 'Order.created', writes: [location(3)], reads: [], named: [] },
          { name: 'or ders', writes: [location(5)], reads: [], named: [] },
          { name: conforming, writes: [location(4)], reads: [], named: [] },
        ],
      });
    });

    it('adds fields for unknown directions and topics, and keeps the location under "named"', async () => {
      folder.write({
        'shop/package.json': '{}',
        'shop/application.yml': 'kafka:\n  topic: orders\n',
        'shop/a.ts': producerSource('x').replace("'x'", 'row.topic'),
      });
      const { topics, unknownTopics } = JSON.parse((await lint('--format=json', folder.root)).stdout);
      const setting = [
        { service: 'shop', serviceFolder: 'shop', file: toOutputPath('shop/application.yml'), line: 2 },
      ];
      assert.deepEqual(topics, [
        { name: 'orders', writes: [], reads: [], named: setting, unknownDirection: setting },
      ]);
      assert.deepEqual(unknownTopics, {
        writes: [{ service: 'shop', serviceFolder: 'shop', file: toOutputPath('shop/a.ts'), line: 3 }],
        reads: [],
      });
    });

    it('lists the producers and consumers of a topic with their services, and how the name was found', async () => {
      const topics = "export const ORDERS = 'orders';\n";
      const client = "import { Kafka } from 'kafkajs';\nimport { ORDERS } from '../topics';\n";
      folder.write({
        '.git/HEAD': '',
        'topics.ts': topics,
        'shop/package.json': '{}',
        'shop/a.ts': `${client}new Kafka({}).producer().send({ topic: ORDERS, messages: [] });\n`,
        'web/package.json': '{}',
        'web/b.ts': `${client}new Kafka({}).consumer().subscribe({ topic: ORDERS });\n`,
      });
      const all = JSON.parse((await lint('--format=json', '--all', folder.root)).stdout);
      assert.deepEqual(all.names[0].through, { name: 'ORDERS', file: toOutputPath('web/b.ts') });
      assert.deepEqual(all.topics, [
        {
          name: 'orders',
          writes: [{ service: 'shop', serviceFolder: 'shop', file: toOutputPath('shop/a.ts'), line: 3 }],
          reads: [
            {
              service: 'web',
              serviceFolder: 'web',
              file: toOutputPath('web/b.ts'),
              line: 3,
              groupId: { kind: 'unknown' },
            },
          ],
          named: [
            { service: basename(folder.root), serviceFolder: '.', file: toOutputPath('topics.ts'), line: 1 },
          ],
        },
      ]);
      folder.write({ 'shop/src/a.ts': producerSource('parcels') });
      const below = JSON.parse((await lint('--format=json', pathTo('shop/src'), pathTo('shop'))).stdout);
      assert.deepEqual(below.topics.at(-1).writes, [
        { service: 'shop', serviceFolder: '.', file: toOutputPath('shop/src/a.ts'), line: 3 },
      ]);
    });

    it('lists every name with --all, and reports skipped files on standard error', async () => {
      folder.write({ 'a.ts': producerSource(conforming), 'b.ts': Buffer.from('\0') });
      const { stdout, stderr } = await lint('--format', 'json', '--all', folder.root);
      assert.deepEqual(JSON.parse(stdout).names, [
        { file: toOutputPath('a.ts'), line: 3, column: 31, name: conforming, verdict: 'conforming' },
      ]);
      assert.match(stderr, /^eddy: skipped, binary: .*b\.ts\n$/);
    });

    it('omits the names in a minified file, and reports the file on standard error', async () => {
      folder.write({ 'a.min.js': 'require("kafkajs").producer().send({topic:"orders"});'.repeat(100) });
      const { code, stdout, stderr } = await lint('--format=json', '--all', folder.root);
      assert.deepEqual([code, JSON.parse(stdout)], [0, { names: [], topics: [] }]);
      assert.match(stderr, /^eddy: skipped, minified, bundled or compiled: .*a\.min\.js\n$/);
    });

    it('omits names whose severity is off', async () => {
      folder.write({ '.eddy/naming.json': '{ "severity": "off" }', 'a.ts': producerSource('orders') });
      assert.deepEqual(JSON.parse((await lint('--format=json', folder.root)).stdout).names, []);
      const all = JSON.parse((await lint('--format=json', '--all', folder.root)).stdout);
      assert.deepEqual(
        all.names.map(({ verdict }: { verdict: string }) => verdict),
        ['convention'],
      );
    });

    it('keeps the form and order of the path arguments', async () => {
      folder.write({ 'b/b.ts': producerSource('b'), 'a/a.ts': producerSource('a') });
      const b = relative(process.cwd(), pathTo('b'));
      const a = relative(process.cwd(), pathTo('a/a.ts'));
      const { stdout } = await lint('--format=json', `${b}/`, a);
      assert.deepEqual(
        JSON.parse(stdout).names.map(({ file }: { file: string }) => file),
        [`${b}/b.ts`, a].map((path) => path.replaceAll('\\', '/')),
      );
    });
  });

  it('exports the topic map as AsyncAPI and as a Mermaid diagram', async () => {
    folder.write({ 'shop/go.mod': '', 'shop/a.ts': producerSource('orders') });
    assert.match((await lint('--format=asyncapi', folder.root)).stdout, /^ {2}shop\.send\.orders:$/m);
    assert.match((await lint('--format=mermaid', pathTo('shop'))).stdout, /^ {2}service1 --> topic1$/m);
  });

  it('writes SARIF paths relative to the repository root', async () => {
    folder.write({ '.git/HEAD': '', 'services/shop/a.ts': producerSource('or ders') });
    const { stdout } = await lint('--format=sarif', pathTo('services/shop'));
    assert.match(stdout, /"uri": "services\/shop\/a\.ts"/);
  });

  describe('the exit code', () => {
    beforeEach(() => folder.write({ 'a.ts': producerSource('orders') }));

    for (const [failOn, expected] of [
      ['error', 0],
      ['warning', 0],
      ['info', 1],
      ['hint', 1],
    ] as const) {
      it(`is ${expected} for an information finding with --fail-on ${failOn}`, async () => {
        assert.equal((await lint('--fail-on', failOn, folder.root)).code, expected);
      });
    }

    it('is 1 for a warning by default, and 0 with --fail-on error', async () => {
      folder.write({ '.eddy/naming.json': '{}' });
      assert.equal((await lint(folder.root)).code, 1);
      assert.equal((await lint('--fail-on=error', folder.root)).code, 0);
    });

    for (const format of ['--format=text', '--format=json', '--format=sarif'])
      it(`is 1 for many violations only with --fail-on, and a note names that option (${format})`, async () => {
        const names = Array.from({ length: 25 }, (_, index) => `legacy${index}`);
        folder.write({ 'a.ts': producerSource(conforming, ...names) });
        const explicit = await lint(format, '--fail-on=warning', folder.root);
        assert.equal(explicit.code, 1);
        assert.doesNotMatch(explicit.stderr, /too few/i);
        const implicit = await lint(format, folder.root);
        assert.equal(implicit.code, 0);
        assert.match(implicit.stderr, /not enforced.*--fail-on warning/);
      });

    it('is 0 with a note if no name follows the convention', async () => {
      const { code, stderr } = await lint('--format=sarif', folder.root);
      assert.equal(code, 0);
      assert.match(stderr, /not enforced.*create \.eddy\/naming\.json/);
    });

    it('is 1 for an illegal name even with --fail-on error', async () => {
      folder.write({ 'b.ts': producerSource('or ders') });
      assert.equal((await lint('--fail-on=error', folder.root)).code, 1);
    });

    const usageErrors: readonly (readonly [
      description: string,
      args: readonly string[],
      expectedError: RegExp,
    ])[] = [
      ['an unknown option', ['--colour', '.'], /--colour.*Try --help/s],
      [
        'an unknown format',
        ['--format=xml', '.'],
        /expected text, json, sarif, asyncapi, mermaid, got "xml"/,
      ],
      ['an unknown severity', ['--fail-on=bad', '.'], /error, warning, info or hint/],
      ['a missing path', ['nowhere'], /file or folder not found: nowhere/],
      ['a missing config', ['--config', 'nowhere.json', '.'], /cannot read the configuration nowhere\.json/],
    ];
    for (const [description, args, expectedError] of usageErrors) {
      it(`is 2 for ${description}, with a helpful message`, async () => {
        const { code, stdout, stderr } = await lint(...args);
        assert.deepEqual([code, stdout], [2, '']);
        assert.match(stderr, expectedError);
      });
    }

    it('is 2 for a broken symbolic link', async function () {
      requireFeature(this, 'folderLinks');
      symlinkSync(pathTo('gone'), pathTo('link'), 'junction');
      const { code, stderr } = await lint(pathTo('link'));
      assert.equal(code, 2);
      assert.match(stderr, /the link .*link is broken/);
    });

    it('is 3 for an unreadable path argument, which is reported in every format', async function () {
      requireFeature(this, 'fileModes');
      folder.write({ 'closed/a.properties': 'kafka.topic=orders', 'b.properties': 'kafka.topic=orders' });
      for (const path of [pathTo('closed'), pathTo('b.properties')]) {
        for (const format of ['text', 'json', 'sarif']) {
          const { code, stdout, stderr } = await whileUnreadable(path, () =>
            lint(`--format=${format}`, path),
          );
          assert.equal(code, 3);
          assert.match(stderr, /^eddy: cannot read .*(?:closed|b\.properties), so .*: EACCES/);
          if (format === 'sarif') assert.match(stdout, /"executionSuccessful": false/);
        }
      }
    });

    it('depends on the other files if a subfolder is unreadable, which is reported', async function () {
      requireFeature(this, 'fileModes');
      folder.write({ 'closed/c.properties': '' });
      const { code, stdout } = await whileUnreadable(pathTo('closed'), () =>
        lint('--fail-on=hint', folder.root),
      );
      assert.equal(code, 1);
      assert.match(stdout, /^skipped, unreadable: .*closed \(EACCES.*\)$/m);
    });

    it('is 2 for an invalid config, with the line and key of every problem', async () => {
      folder.write({ '.eddy/naming.json': '{\n  "typs": [],\n  "severity": "loud"\n}' });
      const { code, stderr } = await lint(folder.root);
      assert.equal(code, 2);
      assert.match(stderr, /naming\.json:2: Unknown key "typs"/);
      assert.match(stderr, /naming\.json:3: "severity" has an invalid value\. Use one of: error/);
    });
  });

  describe('the config', () => {
    async function verdicts(...args: readonly string[]): Promise<readonly string[]> {
      const { stdout } = await lint('--format=json', '--all', ...args);
      return JSON.parse(stdout).names.map(
        ({ name, verdict }: { name: string; verdict: string }) => `${name} ${verdict}`,
      );
    }

    it('is the nearest one above each path', async () => {
      folder.write({
        '.eddy/naming.json': '{ "preset": "kebab" }',
        'a/deep/a.ts': producerSource('sales-order-created'),
        'b/.eddy/naming.json': '{ "preset": "snake" }',
        'b/src/b.ts': producerSource('sales-order-created'),
      });
      assert.deepEqual(await verdicts(pathTo('a/deep'), pathTo('b/src/b.ts')), [
        'sales-order-created conforming',
        'sales-order-created convention',
      ]);
    });

    it('may start with a byte order mark or be encoded in UTF-16', async () => {
      const config = '\uFEFF{ "severity": "off" }\r\n';
      folder.write({ 'a.ts': producerSource('orders'), 'naming.json': config });
      assert.deepEqual(await lint('--config', pathTo('naming.json'), pathTo('a.ts')), {
        code: 0,
        stdout: '1 topic name in 1 of 1 file: no problems\n',
        stderr: '',
      });
      folder.write({ '.eddy/naming.json': Buffer.from(config, 'utf16le') });
      assert.equal((await lint(folder.root)).code, 0);
    });

    it('is read but not rewritten if it is not valid UTF-8', async () => {
      const config = Buffer.from('{ "preset": "kebab", "ignore": ["café-*"] }', 'latin1');
      folder.write({ 'a.ts': producerSource('orderCreated'), '.eddy/naming.json': config });
      assert.deepEqual(await verdicts(folder.root), ['orderCreated convention']);
      const { code, stderr } = await lint('--write-baseline', folder.root);
      assert.deepEqual(readFileSync(pathTo('.eddy/naming.json')), config);
      assert.equal(code, 2);
      assert.match(stderr, /naming\.json: .*Save it as UTF-8/);
    });

    it('is taken from --config for all paths, with globs relative to its folder', async () => {
      folder.write({
        'rules/naming.json':
          '{ "preset": "kebab", "overrides": [{ "files": ["old/**"], "preset": "snake" }] }',
        'rules/old/b.ts': producerSource('sales-order-created'),
        'rules/new/.eddy/naming.json': '{ "preset": "snake" }',
        'rules/new/a.ts': producerSource('sales-order-created'),
      });
      assert.deepEqual(
        await verdicts('--config', pathTo('rules/naming.json'), pathTo('rules/new'), pathTo('rules/old')),
        ['sales-order-created conforming', 'sales-order-created convention'],
      );
    });

    it('applies overrides, a baseline and a service', async () => {
      folder.write({
        '.eddy/naming.json': `{
          "service": "shop", "baseline": ["orders"],
          "overrides": [{ "files": ["legacy/**"], "ignore": ["old-*"] }]
        }`,
        'a.ts': producerSource('orders', 'old-1', 'order.created'),
        'legacy/a.ts': producerSource('old-1'),
      });
      assert.deepEqual(await verdicts(folder.root), [
        'orders ignored',
        'old-1 convention',
        'order.created convention',
        'old-1 ignored',
      ]);
      assert.match((await lint(folder.root)).stdout, /Suggested name: shop\.order\.event\.created\.v1 /);
    });

    it('detects collisions across all paths that share it', async () => {
      folder.write({
        '.eddy/naming.json': '{}',
        'a/a.ts': producerSource('a.b'),
        'b/b.ts': producerSource('a_b'),
      });
      assert.deepEqual(await verdicts(pathTo('a'), pathTo('b')), ['a.b collision', 'a_b collision']);
      assert.deepEqual(await verdicts(pathTo('a')), ['a.b convention']);
    });
  });
});
