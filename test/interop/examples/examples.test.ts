/**
 * Runs each example project in a temporary folder, with its published dependencies and the local build of
 * Eddy.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isInstalled, run } from '../clients/command.ts';
import { createPythonEnvironment, hasPython } from '../pythonEnvironment.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const timeoutMs = 280_000;

describe('examples', function () {
  this.timeout(2 * timeoutMs);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-example-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const runInFolder = (command: string, ...args: readonly string[]): Promise<string> =>
    run(command, args, { cwd: folder, timeoutMs });

  async function install(name: string): Promise<void> {
    cpSync(join(root, 'examples', name), folder, { recursive: true });
    const manifest = join(folder, 'package.json');
    writeFileSync(manifest, readFileSync(manifest, 'utf8').replace('file:../..', `file:${root}`));
    // Skips the install scripts, because Eddy is already built.
    await runInFolder('npm', 'install', '--ignore-scripts', '--no-audit', '--no-fund', '--silent');
  }

  /**
   * Copies an example without a package.json. Only the PATH provides `eddy`, as after a global installation.
   */
  async function execExample(name: string, ...command: readonly string[]): Promise<void> {
    const [project, bin] = [join(folder, name), join(folder, 'bin')];
    cpSync(join(root, 'examples', name), project, { recursive: true });
    mkdirSync(bin);
    const launcher = `#!/bin/sh\nexec "${process.execPath}" "${join(root, 'dist', 'cli.cjs')}" "$@"\n`;
    writeFileSync(join(bin, 'eddy'), launcher, { mode: 0o755 });
    const path = `PATH=${bin}:${process.env.PATH}`;
    await run('env', [path, 'eddy', 'exec', '--', ...command], { cwd: project, timeoutMs });
  }

  for (const name of ['node-test', 'mocha', 'vitest', 'jest']) {
    it(name, async () => {
      await install(name);
      await runInFolder('npm', 'test');
    });
  }

  it('pytest', async function () {
    if (!(await hasPython())) this.skip();
    const requirements = join(root, 'examples', 'pytest', 'requirements.txt');
    const python = await createPythonEnvironment(join(folder, 'environment'), requirements);
    await execExample('pytest', python, '-m', 'pytest', '-q');
  });

  it('go', async function () {
    if (!(await isInstalled('go', 'version'))) this.skip();
    await execExample('go', 'go', 'test', '-count=1', './...');
  });

  it('spring-boot', async () => {
    await execExample('spring-boot', 'mvn', '-q', '-B', 'test');
  });
});
