/** Runs `.ci/run` with programs that only log their arguments, and checks which tests each stage starts. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { selectPhases } from '../interop/steps.ts';
import { findTests } from '../runner/findTests.ts';
import { selectJobs } from '../runner/suites.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const root = join(import.meta.dirname, '..', '..');
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** The command in `FAILING` fails. */
const fakeProgram = `#!/bin/bash
line="\${0##*/} $*"
echo "$line" >>commands.log
[[ $line != "$FAILING" ]]
`;

/** Returns the test files that a logged command runs. */
function listTestFiles(command: string): readonly string[] {
  const [, script = '', args = ''] = /^npm (?:run )?(test\S*)(?: -- (.*))?$/.exec(command) ?? [];
  const line = `${scripts[script]} ${args}`.trim();
  if (line.endsWith('test/wine/run.ts')) return findTests(['wine/*']);
  const [, runner, ...names] = line.split(' ');
  if (runner === 'test/run.ts')
    return selectJobs(names.length > 0 ? names : ['quick']).flatMap(({ files }) => files);
  if (runner !== 'test/interop/run.ts') return [];
  return (selectPhases(names.join(' ')) ?? assert.fail(command)).flat().flatMap(({ files }) => files);
}

describe('the stages of CI', () => {
  const directory = temporaryDirectory();
  const path = (name: string): string => join(directory(), name);

  before(function skipOnOtherSystems() {
    if (process.platform !== 'linux') this.skip();
  });

  beforeEach(() => {
    cpSync(join(root, '.ci/run'), path('.ci/run'));
    mkdirSync(path('node_modules/.bin'), { recursive: true });
    for (const name of ['apt-get', 'node', 'npm', 'npx'])
      writeFileSync(path(`node_modules/.bin/${name}`), fakeProgram, { mode: 0o755 });
  });

  function run(stages: readonly string[] = [], failing = '') {
    writeFileSync(path('commands.log'), '');
    const env = { PATH: `${path('node_modules/.bin')}${delimiter}${process.env.PATH}`, FAILING: failing };
    const { status, stdout, stderr } = spawnSync('bash', [path('.ci/run'), ...stages], {
      env,
      encoding: 'utf8',
    });
    const commands = readFileSync(path('commands.log'), 'utf8').split('\n').slice(0, -1);
    return { status, output: stdout + stderr, commands };
  }

  function pass(...stages: readonly string[]): readonly string[] {
    const { status, output, commands } = run(stages);
    assert.equal(status, 0, output);
    return commands;
  }

  it('run every test file, and leave only some interop and Wine tests to the release', () => {
    const releaseFiles = pass('release').flatMap(listTestFiles);
    const defaultFiles = new Set(pass().flatMap(listTestFiles));
    const omitted = findTests(['**/*'], ['corpus/**/*']).filter((file) => !defaultFiles.has(file));
    assert.deepEqual(
      omitted.filter((file) => !releaseFiles.includes(file)),
      [],
    );
    const essential = findTests(['interop/{browser,clients,diagnosis,explorer}/*']);
    assert.deepEqual(
      omitted.filter((file) => essential.includes(file) || !/^test\/(interop|wine)\//.test(file)),
      [],
    );
  });

  it('run each part of the release alone', () => {
    const releaseCommands = pass('release');
    for (const [stage, command] of [
      ['soak', 'npm test -- soak'],
      ['oldest', 'npm test -- oldest'],
      ['wine', 'npm run test:wine'],
      ['simulate', 'npm run simulate -- --seeds 60 --seconds 20'],
      ['interop-remaining', 'npm run test:interop -- remaining'],
    ] as const) {
      assert.ok(releaseCommands.includes(command), command);
      assert.deepEqual(
        pass(stage).filter((line) => /^npm (run )?(test|simulate)/.test(line)),
        [command],
      );
    }
  });

  it('run nothing after a failed installation', () => {
    const { status, commands } = run([], 'apt-get update -qq');
    assert.deepEqual({ status, commands }, { status: 1, commands: ['apt-get update -qq'] });
  });

  for (const failing of ['npm test -- soak', 'npm run simulate -- --seeds 60 --seconds 20'])
    it(`fail if "${failing}" fails, but run the later stages`, () => {
      const { status, commands } = run(['release'], failing);
      assert.equal(status, 1);
      assert.ok(commands.includes('npm run test:interop -- remaining'));
    });
});
