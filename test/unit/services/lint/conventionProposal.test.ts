/** Tests `eddy lint --suggest-convention`, alone and with `--write-baseline`. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';

describe('eddy lint --suggest-convention', () => {
  const folder = new TestFolder();
  const configFile = (): string => join(folder.root, '.eddy/naming.json');
  const fleet = producerSource('van.parked', 'van.sold', 'depot.opened', 'oldTrips');
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function lint(...args: readonly string[]) {
    const stdout: string[] = [];
    const stderr: string[] = [];
    const code = await runLintCommand([...args, folder.root], scannerInThisThread, '1.2.3', {
      writeOutput: (text) => stdout.push(text),
      writeError: (text) => stderr.push(text),
    });
    return { code, stdout: stdout.join(''), stderr: stderr.join('') };
  }

  it('prints the proposal with the number of names that it covers, and writes nothing', async () => {
    folder.write({ 'a.ts': fleet });
    const { code, stdout, stderr } = await lint('--suggest-convention');
    assert.deepEqual([code, stderr], [0, '']);
    assert.match(
      stdout,
      /^3 of 4 topic names follow \{domain\}\.\{name\}\.\n.*\n {2}not covered: oldTrips\n/,
    );
    assert.deepEqual(JSON.parse((await lint('--suggest-convention', '--format', 'json')).stdout), {
      convention: { template: '{domain}.{name}' },
      covered: 3,
      total: 4,
      uncovered: ['oldTrips'],
    });
    assert.equal((await lint('--suggest-convention', '--format', 'sarif')).code, 2);
    assert.equal(existsSync(configFile()), false);
  });

  it('leads to a passing build in which only a new bad name fails', async () => {
    folder.write({ 'a.ts': fleet });
    assert.equal((await lint('--suggest-convention', '--write-baseline')).code, 0);
    assert.deepEqual(JSON.parse(readFileSync(configFile(), 'utf8')), {
      template: '{domain}.{name}',
      baseline: ['oldTrips'],
    });
    folder.write({ 'b.ts': producerSource('trip.ended') });
    assert.equal((await lint()).code, 0);
    folder.write({ 'c.ts': producerSource('tripPaid') });
    assert.equal((await lint()).code, 1);
  });

  it('reports that there is no common convention, and then writes nothing', async () => {
    folder.write({ 'a.ts': producerSource('van.parked', 'VAN_SOLD', 'depotOpened') });
    const printed = await lint('--suggest-convention');
    assert.equal(printed.code, 0);
    assert.match(printed.stdout, /^No common convention: .* 3 topic names/);
    const written = await lint('--suggest-convention', '--write-baseline');
    assert.deepEqual([written.code, existsSync(configFile())], [2, false]);
    assert.match(written.stderr, /Nothing was written/);
  });
});
