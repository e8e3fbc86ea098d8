/** Tests `eddy lint --write-baseline`, and the note about unused baseline entries. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';

async function lint(...args: readonly string[]) {
  const output = { stdout: '', stderr: '' };
  const code = await runLintCommand(args, scannerInThisThread, '1.2.3', {
    writeOutput: (text) => {
      output.stdout += text;
    },
    writeError: (text) => {
      output.stderr += text;
    },
  });
  return { code, ...output };
}

describe('the baseline of eddy lint', () => {
  const folder = new TestFolder();
  const configPath = '.eddy/naming.json';
  const pathTo = (path: string): string => join(folder.root, path);
  const readConfig = (): string => readFileSync(pathTo(configPath), 'utf8');
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  it('accepts the existing names, so that only a new violation fails', async () => {
    folder.write({ 'a.ts': producerSource('refunds', 'invoices', 'shop.order.event.paid.v1') });
    assert.equal((await lint(folder.root)).code, 1);
    const { code, stdout, stderr } = await lint('--write-baseline', folder.root);
    assert.deepEqual([code, stdout], [0, '3 topic names in 1 of 1 file: no problems\n']);
    assert.match(stderr, /2 added, 0 removed, 2 in total/);
    assert.deepEqual(JSON.parse(readConfig()), { preset: 'eddy', baseline: ['invoices', 'refunds'] });
    assert.equal((await lint(folder.root)).code, 0);
    folder.write({ 'b.ts': producerSource('parcels') });
    const later = await lint(folder.root);
    assert.deepEqual([later.code, later.stderr], [1, '']);
  });

  it('does not accept an invalid name', async () => {
    folder.write({ 'a.ts': producerSource('two words') });
    assert.equal((await lint('--write-baseline', folder.root)).code, 1);
    assert.deepEqual(JSON.parse(readConfig()).baseline, []);
  });

  it('reports unused entries, and lists the changes of the next update', async () => {
    const config = (names: string) =>
      `{\n  // Ours.\n  "template": "{a}.{b}",\n  "baseline": [${names}]\n}\n`;
    folder.write({
      [configPath]: config('"faxes", "invoices"'),
      'a.ts': producerSource('invoices', 'mail.sent'),
    });
    const before = await lint(folder.root);
    assert.equal(before.code, 0);
    assert.match(before.stderr, /that no checked file uses: faxes\. To remove them/);
    folder.write({ 'b.ts': producerSource('parcels') });
    const { stderr } = await lint('--write-baseline', folder.root);
    assert.deepEqual(stderr.split('\n').slice(1), ['  added parcels', '  removed faxes', '']);
    assert.equal(readConfig(), config('"invoices", "parcels"'));
  });

  const chain = Array.from({ length: 300 }, (_, index) => `const t${index} = t${index + 1};\n`).join('');
  for (const [title, path, code] of [
    ['a subfolder', 'src', ''],
    ['one file', 'a.ts', ''],
    ['a project whose analysis reaches a limit', '', `${chain}producer.send({ topic: t0, messages: [] });\n`],
  ] as const) {
    it(`neither reports nor removes entries after a scan of ${title}`, async () => {
      const source = producerSource('invoices') + code;
      folder.write({ [configPath]: '{ "baseline": ["faxes"] }', 'a.ts': source, 'src/b.ts': source });
      assert.doesNotMatch((await lint(pathTo(path))).stderr, /faxes/);
      assert.match((await lint('--write-baseline', pathTo(path))).stderr, /unused entries were not removed/);
      assert.deepEqual(JSON.parse(readConfig()).baseline, ['faxes', 'invoices']);
    });
  }

  it('updates the file given by --config', async () => {
    folder.write({ 'ci/rules.json': '{ "baseline": ["faxes"] }', 'a.ts': producerSource('invoices') });
    await lint('--write-baseline', '--config', pathTo('ci/rules.json'), folder.root);
    assert.equal(readFileSync(pathTo('ci/rules.json'), 'utf8'), '{ "baseline": ["invoices"] }');
    assert.ok(!existsSync(pathTo('.eddy')));
  });

  it('creates a configuration only for a single folder', async () => {
    folder.write({ 'x/a.ts': producerSource('invoices'), 'y/b.ts': producerSource('refunds') });
    for (const paths of [['x/a.ts'], ['x', 'y']]) {
      const { code, stderr } = await lint('--write-baseline', ...paths.map(pathTo));
      assert.equal(code, 2);
      assert.match(stderr, /pass only the project's folder/);
    }
  });

  it('leaves an invalid configuration unchanged', async () => {
    folder.write({ [configPath]: '{ "baseline": 1 }', 'a.ts': producerSource('invoices') });
    assert.equal((await lint('--write-baseline', folder.root)).code, 2);
    assert.equal(readConfig(), '{ "baseline": 1 }');
  });

  it('reports a configuration that cannot be written', async () => {
    folder.write({ '.eddy': 'not a folder', 'a.ts': producerSource('invoices') });
    const { code, stderr } = await lint('--write-baseline', folder.root);
    assert.equal(code, 2);
    assert.match(stderr, /^eddy: cannot write the configuration /);
  });
});
