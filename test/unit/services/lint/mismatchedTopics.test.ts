/** Tests that each format of `eddy lint` reports a publisher and a listener with similar topic names. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import type { TerminalInfo } from '../../../../src/services/lint/report/terminalReport.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';

async function lint(args: readonly string[], terminal?: TerminalInfo) {
  const output = { stdout: '', stderr: '' };
  const code = await runLintCommand(args, scannerInThisThread, '1.2.3', {
    terminal,
    writeOutput: (text) => {
      output.stdout += text;
    },
    writeError: (text) => {
      output.stderr += text;
    },
  });
  return { code, ...output };
}

describe('eddy lint with mismatched topics', () => {
  const bothPlaces =
    /mail\/b\.ts:2:\d+: information: .* at \S+shop\/a\.ts:3 .*\[mismatched-topics\][\s\S]*shop\/a\.ts:3:\d+: information: .* at \S+mail\/b\.ts:2 /;
  const folder = new TestFolder();

  beforeEach(() => {
    folder.create();
    folder.write({
      'shop/package.json': '{}',
      'shop/a.ts': producerSource('parcel.create.failed'),
      'mail/package.json': '{}',
      'mail/b.ts':
        "import { Kafka } from 'kafkajs';\nnew Kafka({}).consumer().subscribe({ topic: 'parcel.failed' });\n",
    });
  });
  afterEach(() => folder.remove());

  it('reports both places without failing the build', async () => {
    const { code, stdout } = await lint([folder.root]);
    assert.match(stdout, bothPlaces);
    assert.equal(code, 0);
  });

  it('reports the pair on a terminal', async () => {
    const { stdout } = await lint([folder.root], { columns: 300, isColoured: false });
    assert.match(
      stdout,
      /parcel\.failed → .*\n.*probably meant to match parcel\.create\.failed \(\S+a\.ts:3\)/,
    );
  });

  it('links the two places in JSON and SARIF', async () => {
    const [first, second] = JSON.parse(
      (await lint(['--format', 'json', folder.root])).stdout,
    ).mismatchedTopics;
    assert.deepEqual(first.counterpart, { file: second.file, line: 3, name: 'parcel.create.failed' });
    assert.deepEqual(second.counterpart, { file: first.file, line: 2, name: 'parcel.failed' });
    const { results } = JSON.parse((await lint(['--format', 'sarif', folder.root])).stdout).runs[0];
    const result = results.find(({ ruleId }: { ruleId: string }) => ruleId === 'mismatched-topics');
    assert.match(result.relatedLocations[0].physicalLocation.artifactLocation.uri, /shop\/a\.ts$/);
  });

  it('reports the pair on standard error if the output is a map', async () => {
    for (const format of ['mermaid', 'asyncapi']) {
      assert.match((await lint(['--format', format, folder.root])).stderr, bothPlaces);
    }
  });

  it('reports nothing for single files, or if one name is ignored', async () => {
    const files = ['shop/a.ts', 'mail/b.ts'].map((path) => join(folder.root, path));
    assert.doesNotMatch((await lint(files)).stdout, /mismatched/);
    folder.write({ '.eddy/naming.json': '{ "ignore": ["parcel.failed"] }' });
    assert.doesNotMatch((await lint([folder.root])).stdout, /mismatched/);
  });
});
