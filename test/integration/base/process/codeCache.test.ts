/** Tests the code cache in child processes, because V8 reuses compiled code within one process. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

const moduleUrl = new URL('../../../../src/base/process/codeCache.ts', import.meta.url);

describe('runWithCodeCache', () => {
  const directory = temporaryDirectory();
  const cacheFolder = (): string => join(directory(), 'eddy', 'code');
  const cacheFiles = (): string[] => readdirSync(cacheFolder()).map((name) => join(cacheFolder(), name));

  /** Runs a bundle that prints `text`, and returns its output. */
  function run(text: string, env: NodeJS.ProcessEnv = {}, statement = ''): string {
    const bundle = join(directory(), 'bundle.cjs');
    writeFileSync(
      bundle,
      `process.stdout.write('${text}');
      module.exports.warmedUp = Promise.resolve().then(() => { ${statement} });`,
    );
    const program = `import('${moduleUrl}').then((m) => m.runWithCodeCache(process.argv[1], 'test'))`;
    return execFileSync(process.execPath, ['-e', program, bundle], {
      encoding: 'utf8',
      env: { ...process.env, XDG_CACHE_HOME: directory(), NODE_DISABLE_COMPILE_CACHE: undefined, ...env },
    });
  }

  it('reuses the code of the same source, but not of another source of the same length', () => {
    assert.equal(run('old'), 'old');
    const [file = ''] = cacheFiles();
    const { mtimeMs } = statSync(file);
    assert.equal(run('old'), 'old');
    assert.equal(statSync(file).mtimeMs, mtimeMs);
    assert.equal(run('new'), 'new');
  });

  it("reuses the code of a run that changes V8's flags", () => {
    const path = JSON.stringify(join(import.meta.dirname, '../../../../src/base/process/setV8Flags.ts'));
    const statement = `require(${path}).setV8Flags('--semi-space-growth-factor=1')`;
    run('text', {}, statement);
    const [file = ''] = cacheFiles();
    const { mtimeMs } = statSync(file);
    run('text', {}, statement);
    assert.equal(statSync(file).mtimeMs, mtimeMs);
  });

  it('replaces a damaged file', () => {
    run('text');
    const [file = ''] = cacheFiles();
    writeFileSync(file, readFileSync(file, 'latin1').replace('text', 'oops'), 'latin1');
    assert.equal(run('text'), 'text');
    assert.ok(!readFileSync(file).includes('oops'));
  });

  it('retains the 20 newest files', () => {
    mkdirSync(cacheFolder(), { recursive: true });
    for (let index = 0; index < 25; index++) writeFileSync(join(cacheFolder(), `old-${index}`), '');
    run('text');
    assert.equal(cacheFiles().length, 20);
    assert.ok(cacheFiles().some((file) => file.startsWith(join(cacheFolder(), 'test-'))));
  });

  it('runs the bundle if the cache is off or cannot be written', () => {
    assert.equal(run('text', { NODE_DISABLE_COMPILE_CACHE: '1' }), 'text');
    assert.ok(!existsSync(cacheFolder()));
    writeFileSync(join(directory(), 'eddy'), 'not a folder');
    assert.equal(run('text'), 'text');
  });
});
