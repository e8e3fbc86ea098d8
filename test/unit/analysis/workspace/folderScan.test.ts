/** Tests FolderScan: the names that it finds, incremental rescans, and how it reports unreadable files. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { findRecogniser } from '../../../../src/analysis/scan/recognisers.ts';
import type { GrammarName, SyntaxTree } from '../../../../src/analysis/scan/syntaxTree.ts';
import { Grammars } from '../../../../src/analysis/workspace/analysis/grammars.ts';
import { locateNames } from '../../../../src/analysis/workspace/analysis/locatedName.ts';
import { FolderScan, type ScanProgress } from '../../../../src/analysis/workspace/folderScan.ts';
import { requireFeature } from '../../../requireFeature.ts';
import { installedGrammarFile } from './analysis/installedGrammars.ts';
import { producerSource, TestFolder, whileUnreadable } from './testFolder.ts';

/** Records the parsed texts. The Python grammar fails to load. */
class RecordingGrammars extends Grammars {
  readonly texts: string[] = [];

  constructor() {
    super((file) =>
      file === 'tree-sitter-python.wasm' ? '/nowhere/python.wasm' : installedGrammarFile(file),
    );
  }

  override parseLoaded(grammar: GrammarName, text: string): SyntaxTree {
    this.texts.push(text);
    return super.parseLoaded(grammar, text);
  }

  /** The number of texts parsed since the last access. */
  get count(): number {
    return this.texts.splice(0).length;
  }
}

describe('FolderScan', () => {
  const folder = new TestFolder();
  let grammars: RecordingGrammars;
  let scan: FolderScan;
  beforeEach(() => {
    folder.create();
    grammars = new RecordingGrammars();
    scan = new FolderScan(folder.root, grammars);
  });
  afterEach(() => folder.remove());

  async function names(): Promise<readonly string[]> {
    const { files } = await scan.scan();
    return files.flatMap((file) => file.names.map(({ name, line }) => `${file.path}:${line} ${name}`));
  }

  it('finds the same names and locations in every encoding', async () => {
    const text = producerSource('orders', 'items').replaceAll('await', '/* 주문 */ await');
    folder.write({
      'euckr.ts': iconv.encode(text, 'euckr'),
      'mark.ts': iconv.encode(text, 'utf8', { addBOM: true }),
      'plain.ts': text,
      'utf16.ts': iconv.encode(text, 'utf16le', { addBOM: true }),
    });
    const locate = async (encoding?: string) => {
      const { files, skipped } = await scan.scan({ encoding });
      assert.deepEqual(skipped, []);
      return files.map(({ names }) => names.map(({ line, start, name }) => `${line}:${start} ${name}`));
    };
    // Without a stated encoding, a column counts the bytes.
    assert.deepEqual((await locate())[0], ['2:41 orders', '3:41 items']);
    assert.deepEqual(await locate('euckr'), Array(4).fill(['2:39 orders', '3:39 items']));
  });

  it('finds the names after a Shift-JIS string whose last byte is a backslash', async () => {
    const text = producerSource('orders', 'items').replace('await', "console.log('予定表');\nawait");
    folder.write({ 'a.ts': iconv.encode(text, 'shiftjis') });
    assert.deepEqual(await names(), ['a.ts:3 orders', 'a.ts:4 items']);
  });

  it('finds a name on the first line after a byte order mark', async () => {
    folder.write({
      'a.env': '\uFEFFKAFKA_TOPIC=orders\n',
      'a.kafka': '\uFEFFPRODUCER\ntopic: orders\n',
      'application.properties': '\uFEFFspring.kafka.template.default-topic=orders\n',
      'application.yml': '\uFEFFspring.kafka.template.default-topic: orders\n',
    });
    const { files } = await scan.scan();
    assert.deepEqual(
      files.map(({ path, names }) => [path, ...names.map(({ line, start }) => `${line}:${start}`)]),
      [
        ['a.env', '0:12'],
        ['a.kafka', '1:7'],
        ['application.properties', '0:36'],
        ['application.yml', '0:37'],
      ],
    );
  });

  it('finds names with their locations', async () => {
    folder.write({
      'b/send.ts': producerSource('orders', 'items'),
      'a.ts': 'export const topic = 1;\n',
      'text.bin': producerSource('no program'),
    });
    const { files, fileCount, skipped } = await scan.scan();
    assert.deepEqual(files, [
      {
        path: 'b/send.ts',
        names: [
          { name: 'orders', line: 2, start: 30, end: 36, isVerbatim: true, mention: false },
          { name: 'items', line: 3, start: 30, end: 35, isVerbatim: true, mention: false },
        ],
      },
    ]);
    assert.deepEqual([fileCount, skipped], [2, []]);
  });

  it('parses only changed files in a rescan, and drops deleted files', async () => {
    folder.write({ 'a.ts': producerSource('a'), 'b.ts': producerSource('b'), 'c.ts': producerSource('c') });
    assert.deepEqual(await names(), ['a.ts:2 a', 'b.ts:2 b', 'c.ts:2 c']);
    assert.equal(grammars.count, 3);
    await names();
    assert.equal(grammars.count, 0);
    folder.write({ 'b.ts': producerSource('bb') });
    rmSync(join(folder.root, 'c.ts'));
    assert.deepEqual(await names(), ['a.ts:2 a', 'b.ts:2 bb']);
    assert.equal(grammars.count, 1);
  });

  it('scans unsaved text without changing the results for the saved file', async () => {
    folder.write({ 'a.ts': producerSource('saved') });
    await scan.scan();
    assert.deepEqual(
      (await scan.scanText('a.ts', producerSource('typed', 'too'))).names.map(({ name }) => name),
      ['typed', 'too'],
    );
    assert.deepEqual((await scan.scanText('a.txt', producerSource('typed'))).names, []);
    assert.deepEqual(await names(), ['a.ts:2 saved']);
  });

  it('reports skipped files with their reasons in every scan, and reads the others', async () => {
    folder.write({
      'a.ts': producerSource('a'),
      'binary.ts': Buffer.from(`${producerSource('a')}\0`),
      'large.ts': producerSource('a') + ' '.repeat(2 * 1024 * 1024),
      'data.json': `{"topic":"a","data":"${'x'.repeat(512 * 1024)}"}`,
      'other.json': `"${'x'.repeat(512 * 1024)}"`,
      'broken.py': "from kafka import KafkaProducer\nKafkaProducer().send('a')\n",
    });
    for (let round = 0; round < 2; round += 1) {
      const { files, skipped, fileCount } = await scan.scan();
      assert.deepEqual([files.map(({ path }) => path), fileCount], [['a.ts'], 6]);
      assert.deepEqual(skipped.map(({ path, reason }) => `${path} ${reason}`).toSorted(), [
        'binary.ts binary',
        'broken.py failed',
        'data.json large',
        'large.ts large',
      ]);
      assert.match(skipped.find(({ reason }) => reason === 'failed')?.detail ?? '', /python|nowhere/i);
    }
  });

  it('reports a requested file that does not exist as unreadable', async () => {
    const { skipped } = await scan.scan({ paths: ['gone.ts'] });
    assert.deepEqual(
      skipped.map(({ path, reason }) => [path, reason]),
      [['gone.ts', 'unreadable']],
    );
  });

  it('reports a file in an inaccessible folder as unreadable', async function () {
    requireFeature(this, 'fileModes');
    folder.write({ 'closed/a.ts': producerSource('a') });
    const paths = ['closed/a.ts'];
    const { skipped } = await whileUnreadable(join(folder.root, 'closed'), () => scan.scan({ paths }));
    assert.deepEqual(
      skipped.map(({ path, reason }) => [path, reason]),
      [['closed/a.ts', 'unreadable']],
    );
  });

  it('scans requested files even if they are ignored', async () => {
    folder.write({ '.gitignore': '*.ts', 'a.ts': producerSource('a') });
    assert.deepEqual(await names(), []);
    const { files } = await scan.scan({ paths: ['a.ts'] });
    assert.deepEqual(
      files.map(({ path }) => path),
      ['a.ts'],
    );
  });

  it('does not parse a file that only mentions a wrapper that it cannot call', async () => {
    folder.write({
      'own.ts': "import { producer } from './kafka';\nconst publish = (topic) => producer.send({ topic });\n",
      'bus.ts':
        "import { producer } from './kafka';\nexport const announce = (topic) => producer.send({ topic });\n",
      'blog.ts': "publish('draft');\n",
      'Blog.java': 'class Blog { void run() { announce("draft"); } }\n',
    });
    await scan.scan();
    assert.deepEqual(
      grammars.texts.filter((text) => text.includes('draft')),
      [],
    );
  });

  it('does not treat a translated label as a topic', async () => {
    const text = '{ "kafka": { "topic": "Thema" } }';
    folder.write({ 'locales/de/views.json': text, 'l10n/de.json': text, 'settings.json': text });
    assert.deepEqual(
      (await scan.scan()).files.map(({ path }) => path),
      ['settings.json'],
    );
  });

  it('serializes concurrent scans, so that each returns all names', async () => {
    folder.write({ 'a.ts': producerSource('orders'), 'b.ts': producerSource('bills') });
    const [first, second] = await Promise.all([scan.scan(), scan.scan()]);
    assert.deepEqual([first.files.length, second.files.length, grammars.count], [2, 2, 2]);
  });

  it('reports its progress, stops when it is aborted, and continues in the next scan', async () => {
    const many = Array.from(
      { length: 50 },
      (_, index) => [`${index}.ts`, producerSource(`t${index}`)] as const,
    );
    folder.write(Object.fromEntries(many));
    const controller = new AbortController();
    const reported: string[] = [];
    const progress = ({ finished, total }: ScanProgress): void => {
      reported.push(`${finished} of ${total}`);
      if (finished === 31) controller.abort(new Error('enough'));
    };
    await assert.rejects(scan.scan({ signal: controller.signal, progress }), /enough/);
    assert.deepEqual([reported[0], reported.at(-1)], ['0 of 50', '31 of 50']);
    assert.equal(grammars.count, 32);
    assert.equal((await names()).length, 50);
    assert.equal(grammars.count, 18);
  });

  it('rescans configuration when the code refers to different keys', async function () {
    // Configuration files are scanned only if they have a recogniser.
    if (findRecogniser('application.yml') === undefined) this.skip();
    const placeholder = (key: string): string => `$\{${key}}`;
    const code = (topic: string): string =>
      [
        'import org.springframework.kafka.annotation.KafkaListener;',
        'class Orders {',
        `  @KafkaListener(topics = "${topic}")`,
        '  void on(String order) {}',
        '}',
      ].join('\n');
    folder.write({
      'application.yml': 'app:\n  places:\n    orders: shop-orders\n    other: shop-other\n',
      'src/Orders.java': code(placeholder('app.places.orders')),
    });
    assert.deepEqual(await names(), ['application.yml:2 shop-orders']);
    folder.write({ 'src/Orders.java': code(placeholder('app.places.other')) });
    assert.deepEqual(await names(), ['application.yml:3 shop-other']);
    folder.write({ 'src/Orders.java': code('orders') });
    assert.deepEqual(await names(), ['src/Orders.java:2 orders']);
  });

  it('does not start if the signal is already aborted', async () => {
    folder.write({ 'a.ts': producerSource('a') });
    await assert.rejects(scan.scan({ signal: AbortSignal.abort(new Error('before')) }), /before/);
    assert.equal(grammars.count, 0);
  });
});

describe('locateNames', () => {
  it('counts lines and UTF-16 code units with any line ending', () => {
    const text = 'one\r\n\r\n😀 "a" "b"\n"c"';
    const occurrence = (name: string) => ({
      name,
      start: text.indexOf(`"${name}"`) + 1,
      end: text.indexOf(`"${name}"`) + 2,
    });
    const located = locateNames(text, [occurrence('c'), occurrence('a'), occurrence('b')]);
    assert.deepEqual(
      located.map(({ name, line, start, end }) => [name, line, start, end]),
      [
        ['a', 2, 4, 5],
        ['b', 2, 8, 9],
        ['c', 3, 1, 2],
      ],
    );
  });

  it('marks a name as verbatim only if the source text equals it', () => {
    const text = "'a\\u002eb' 'a.b'";
    const located = locateNames(text, [
      { name: 'a.b', start: 1, end: 9 },
      { name: 'a.b', start: 12, end: 15, mention: true },
    ]);
    assert.deepEqual(
      located.map(({ isVerbatim, mention }) => [isVerbatim, mention]),
      [
        [false, false],
        [true, true],
      ],
    );
  });
});
