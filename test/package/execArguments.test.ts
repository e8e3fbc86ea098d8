/** Tests `eddy exec` without `--`, which PowerShell removes from the arguments of npm's `eddy.ps1`. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');

function exec(...args: readonly string[]) {
  return spawnSync(process.execPath, [cli, 'exec', '--no-file', ...args], { encoding: 'utf8' });
}

describe('exec without --', () => {
  it('passes all arguments after the name to the program', () => {
    const script = 'process.argv.slice(1).concat(process.env.KAFKA_BOOTSTRAP_SERVERS).join()';
    const command = [process.execPath, '-p', script, 'test', '--help', '--brokers', '2', '--', '-h'];
    const { status, stdout, stderr } = exec('--brokers', '1', ...command);
    assert.equal(status, 0, stderr);
    assert.match(stdout, /^test,--help,--brokers,2,--,-h,127\.0\.0\.1:\d+\n$/);
  });

  for (const [args, message] of [
    [['--brokrs', '1', 'mvn'], /Did you mean --brokers\?/],
    [['--brokers', '1'], /missing command/],
    [['--fail-on-findings', 'true', '--', 'mvn'], /--fail-on-findings takes no value/],
  ] as const) {
    it(`rejects "${args.join(' ')}"`, () => {
      const { status, stderr } = exec(...args);
      assert.match(stderr, message);
      assert.equal(status, 2);
    });
  }
});
