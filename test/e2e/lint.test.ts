/**
 * Tests `cli.cjs lint` and the editor's lint thread from the built bundles. The parser and its grammars ship
 * as separate files, and only these tests check that they are found.
 */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LintThread } from '../../src/services/threads/lintThread.ts';
import { projects } from '../corpus/projects.ts';
import { producerSource, TestFolder } from '../unit/analysis/workspace/testFolder.ts';

const root = join(import.meta.dirname, '..', '..');

interface JsonName {
  readonly file: string;
  readonly line: number;
  readonly name: string;
}

describe('bundled linter', function () {
  this.timeout(300_000);
  const folder = new TestFolder();
  let dist = '';
  before(() => {
    // Copy the bundles out of the project, so that nothing resolves from node_modules.
    dist = mkdtempSync(join(tmpdir(), 'eddy-dist-'));
    const isShipped = (path: string): boolean => !path.endsWith('.map') && !path.endsWith('.vsix');
    cpSync(join(root, 'dist'), dist, { recursive: true, filter: isShipped });
  });
  after(() => rmSync(dist, { recursive: true, force: true }));
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  function lint(...args: readonly string[]) {
    const cli = [join(dist, 'cli.cjs'), 'lint', ...args];
    return spawnSync(process.execPath, cli, {
      cwd: folder.root,
      encoding: 'utf8',
      env: { ...process.env, EDDY_CACHE_DIR: join(folder.root, 'cache') },
    });
  }

  it('reports an invalid topic name and exits with 1', () => {
    folder.write({ 'src/a.ts': producerSource('orders'), '.eddy/naming.json': '{ "service": "shop" }' });
    const { status, stdout, stderr } = lint('.');
    assert.equal(stderr, '');
    assert.match(stdout, /^src\/a\.ts:3:31: warning: "orders" is missing/m);
    assert.equal(status, 1);
  });

  it('exits with 0 without problems, and with 2 on a usage error', () => {
    folder.write({ 'a.ts': producerSource('shop.order.event.created.v1') });
    assert.equal(lint('.').status, 0);
    const { status, stdout, stderr } = lint('nowhere');
    assert.deepEqual([status, stdout], [2, '']);
    assert.match(stderr, /^eddy: file or folder not found: nowhere\n$/);
  });

  it('includes its version in SARIF output', () => {
    folder.write({ 'a.ts': producerSource('orders') });
    const { driver } = JSON.parse(lint('--format=sarif', '.').stdout).runs[0].tool;
    const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    assert.deepEqual([driver.name, driver.version], ['Eddy', version]);
  });

  it('prints the version with --version', () => {
    const { stdout } = spawnSync(process.execPath, [join(dist, 'cli.cjs'), '--version'], {
      encoding: 'utf8',
    });
    assert.match(stdout, /^\d+\.\d+\.\d+\n$/);
  });

  it('lists its options in --help', () => {
    const { stdout } = spawnSync(process.execPath, [join(dist, 'cli.cjs'), 'lint', '--help'], {
      encoding: 'utf8',
    });
    assert.match(stdout, /eddy lint \[options\] \[PATH/);
    for (const option of ['--format', '--all', '--fail-on', '--config'])
      assert.ok(stdout.includes(option), option);
  });

  it('ships a grammar for every language in the corpus', () => {
    // One project per file kind is enough.
    const projectsByKind = new Map(projects().map((project) => [project.kind, project]));
    for (const { name, files, names: expected } of projectsByKind.values()) {
      const texts = Object.entries(files).map(([path, text]) => [`${name}/${path}`, text]);
      folder.write(Object.fromEntries(texts));
      const { status, stdout, stderr } = lint('--all', '--format=json', name);
      assert.equal(status === 0 || status === 1, true, `${name}: ${stderr}`);
      assert.doesNotMatch(stderr, /could not be parsed/);
      const names = JSON.parse(stdout).names as readonly JsonName[];
      const actual = names.map((entry) => `${entry.file}:${entry.line} ${entry.name}`);
      assert.deepEqual(actual.toSorted(), expected.map((entry) => `${name}/${entry}`).toSorted());
    }
  });

  it('caches a large folder in EDDY_CACHE_DIR, unless --no-cache is given', () => {
    folder.write(
      Object.fromEntries(
        Array.from({ length: 200 }, (_, index) => [`src/${index}.ts`, producerSource(`t${index}`)]),
      ),
    );
    const cache = join(folder.root, 'cache', 'lint');
    const uncached = lint('--no-cache', '--format=json', 'src').stdout;
    assert.equal(existsSync(cache), false);
    assert.equal(lint('--format=json', 'src').stdout, uncached);
    assert.equal(readdirSync(cache).length, 1);
    assert.equal(lint('--format=json', 'src').stdout, uncached);
  });

  it('survives a file that exhausts the heap of its thread, and reports that file', async () => {
    const calls = Array.from({ length: 150_000 }, () => 'f(g(a.b));\n').join('');
    folder.write({
      'a.ts': producerSource('before'),
      'huge.ts': producerSource('lost') + calls,
      'z.ts': producerSource('after'),
    });
    const thread = new LintThread(join(dist, 'lintWorker.cjs'), { maxHeapMb: 48 });
    const { files, skipped } = await thread.scan(folder.root).finally(() => thread.close());
    assert.deepEqual(
      files.map(({ path }) => path),
      ['a.ts', 'z.ts'],
    );
    assert.deepEqual(skipped, [{ path: 'huge.ts', reason: 'incomplete' }]);
  });

  describe('LintThread', () => {
    let thread: LintThread;
    beforeEach(() => {
      thread = new LintThread(join(dist, 'lintWorker.cjs'));
    });
    afterEach(() => thread.close());

    it('finds names in a folder and in unsaved text, and reports progress', async () => {
      folder.write({ 'a.ts': producerSource('saved') });
      const progressCounts: number[] = [];
      const result = await thread.scan(folder.root, {
        progress: ({ finished }) => progressCounts.push(finished),
      });
      assert.deepEqual(
        result.files.map(({ path, names }) => [path, names[0]?.name]),
        [['a.ts', 'saved']],
      );
      assert.deepEqual(progressCounts, [0, 1]);
      const typed = await thread.findNames(folder.root, 'a.ts', producerSource('typed'));
      assert.deepEqual(
        typed.names.map(({ name }) => name),
        ['typed'],
      );
    });

    it('analyses unsaved text during a scan, and stops a cancelled scan', async () => {
      const files = Array.from(
        { length: 400 },
        (_, index) => [`${index}.ts`, producerSource(`t${index}`)] as const,
      );
      folder.write(Object.fromEntries(files));
      const controller = new AbortController();
      let typed: Promise<unknown> | undefined;
      const progress = () => {
        typed ??= thread
          .findNames(folder.root, 'a.ts', producerSource('typed'))
          .then(() => controller.abort());
      };
      const scan = thread.scan(folder.root, { signal: controller.signal, progress });
      await assert.rejects(scan, /cancelled/);
      await typed;
      const rescan = await thread.scan(folder.root);
      assert.equal(rescan.files.length, 400);
    });

    it('reports a file that cannot be parsed and scans the others', async () => {
      rmSync(join(dist, 'grammars', 'tree-sitter-python.wasm.br'));
      folder.write({
        'a.ts': producerSource('a'),
        'b.py': "from kafka import KafkaProducer\nKafkaProducer().send('b')\n",
      });
      const result = await thread.scan(folder.root);
      assert.deepEqual(
        result.files.map(({ path }) => path),
        ['a.ts'],
      );
      assert.deepEqual(
        result.skipped.map(({ path, reason }) => [path, reason]),
        [['b.py', 'failed']],
      );
      await assert.rejects(
        thread.findNames(folder.root, 'b.py', readFileSync(join(folder.root, 'b.py'), 'utf8')),
      );
      cpSync(
        join(root, 'dist', 'grammars', 'tree-sitter-python.wasm.br'),
        join(dist, 'grammars', 'tree-sitter-python.wasm.br'),
      );
    });
  });

  it('is included in the package', () => {
    const ignored = readFileSync(join(root, '.vscodeignore'), 'utf8');
    assert.match(ignored, /^!dist\/grammars\/\*\.wasm$/m);
    assert.match(ignored, /^!dist\/grammars\/\*\.wasm\.br$/m);
    for (const file of ['lint.cjs', 'lintWorker.cjs', 'treeSitter.cjs'])
      assert.ok(existsSync(join(dist, file)), file);
  });
});
