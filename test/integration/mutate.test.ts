/** Runs `npm run mutate` on a small project. */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

const root = join(import.meta.dirname, '..', '..');
const toTest = (imports: string, body: string): string =>
  `import assert from 'node:assert';\n${imports}\ndescribe('a', () => it('b', () => { ${body} }));\n`;
const importCart = "import { add, cart, close } from '../../../src/shop/cart.ts';";
const files: Readonly<Record<string, string>> = {
  '.gitignore': 'node_modules\n',
  'package.json': '{ "type": "module" }',
  'src/shop/cart.ts': [
    "export const cart = { name: '장바구니', price: 0, note: '', state: '' };",
    'export function add(price: number): void {',
    '  cart.price = price;',
    "  cart.note = 'added';",
    '}',
    'export function clear(): void {',
    '  cart.price = 0;',
    '}',
    'export function close(): void {',
    "  cart.state = 'closed';",
    '}\n',
  ].join('\n'),
  'src/till/till.ts': "export { cart, close } from '../shop/cart.ts';\n",
  'test/unit/shop/cart.test.ts': toTest(importCart, 'add(3); assert.equal(cart.price, 3);'),
  'test/unit/shop/broken.test.ts': toTest(importCart, 'add(1); assert.fail();'),
  'test/unit/till/till.test.ts': toTest(
    "import { cart, close } from '../../../src/till/till.ts';",
    "close(); assert.equal(cart.state, 'closed');",
  ),
};

describe('npm run mutate', () => {
  let folder: string;
  let project: string;

  const mutate = async (...args: string[]): Promise<string> => {
    const options = { cwd: project, env: { ...process.env, TMPDIR: folder } };
    const command = [join(root, 'test/mutate/run.ts'), '--jobs', '1', ...args];
    return (await promisify(execFile)(process.execPath, command, options)).stdout;
  };

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy 변이-'));
    project = join(folder, 'project');
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(project, file)), { recursive: true });
      writeFileSync(join(project, file), text);
    }
    symlinkSync(join(root, 'node_modules'), join(project, 'node_modules'), 'junction');
    const settings = [
      '-c',
      'user.name=test',
      '-c',
      'user.email=test@example.com',
      '-c',
      'commit.gpgsign=false',
    ];
    for (const args of [['init'], ['add', '.'], ['commit', '-m', 'Start']])
      execFileSync('git', [...settings, ...args], { cwd: project, stdio: 'pipe' });
  });

  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('lists the mutants of a folder that no passing test detects, and changes no file', async () => {
    const { mtimeMs } = statSync(join(project, 'src/shop/cart.ts'));
    const output = await mutate('src/shop');
    assert.match(output, /broken.test.ts fails without a mutant/);
    assert.match(output, /detected +src\/shop\/cart.ts:3 .*\n +a b\n/);
    assert.deepEqual(output.trim().split('\n\n').slice(1), [
      "survived: src/shop/cart.ts:4\n  - cart.note = 'added';\n  + ;",
      'not covered: src/shop/cart.ts:7\n  - cart.price = 0;\n  + ;',
      '2 of 4 mutants detected',
    ]);
    assert.equal(statSync(join(project, 'src/shop/cart.ts')).mtimeMs, mtimeMs);
    assert.deepEqual(readdirSync(folder), ['project']);
  });

  it('mutates only changed lines and new files by default', async () => {
    appendFileSync(
      join(project, 'src/shop/cart.ts'),
      'export const double = (price: number) => price * 2;\n',
    );
    writeFileSync(join(project, 'src/shop/sale.ts'), 'export const isOnSale = true;\n');
    assert.deepEqual((await mutate('--near')).trim().split('\n\n').slice(1), [
      'not covered: src/shop/cart.ts:12\n  - price * 2\n  + (price / 2)',
      'not covered: src/shop/sale.ts:1\n  - true\n  + false',
      '0 of 2 mutants detected',
    ]);
  });

  it('draws the same sample for the same seed', async () => {
    writeFileSync(join(project, 'src/flags.ts'), `export const flags = [\n${'true,\n'.repeat(50)}];\n`);
    const draw = async (seed: string) =>
      (await mutate('--count', '3', '--seed', seed)).match(/flags.ts:\d+/g);
    const sample = await draw('7');
    assert.equal(sample?.length, 3);
    assert.deepEqual(await draw('7'), sample);
    assert.notDeepEqual(await draw('8'), sample);
  });

  it('rejects an empty selection and an invalid number', async () => {
    await assert.rejects(mutate('src/missing'), { code: 2, stderr: /No source in src or webview/ });
    await assert.rejects(mutate('--count', 'all'), { code: 2, stderr: /--count must be a whole number/ });
  });
});
