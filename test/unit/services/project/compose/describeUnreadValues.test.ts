/** Tests the note of `eddy init` about topic resources, with the results of a real scan. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { buildWorkspaceModel } from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { initFolder } from '../../../../../src/cli/init/initCommand.ts';
import { parseClusterFile } from '../../../../../src/services/project/parseClusterFile.ts';
import { installedGrammars } from '../../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../../analysis/workspace/testFolder.ts';
import { oneBroker } from './temporaryProject.ts';

const strimzi = `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: stock
spec:
  partitions: 6
`;
const terraform = (name: string): string =>
  `resource "kafka_topic" "main" {\n  name = "${name}"\n  partitions = 6\n}\n`;

describe('the note about the values of topic resources', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function init(files: Readonly<Record<string, string>>, args: readonly string[]) {
    folder.write({ 'compose.yaml': oneBroker, ...files });
    const { root } = folder;
    const model = buildWorkspaceModel([{ ...(await new FolderScan(root, installedGrammars).scan()), root }]);
    const notes: string[] = [];
    const output = await initFolder(root, args, {
      code: { read: async () => model },
      note: (text) => notes.push(text),
    });
    const { content } = parseClusterFile(readFileSync(join(root, '.eddy/cluster.json'), 'utf8'));
    return { output, notes, topics: content?.topics };
  }

  it('names the files of the added topics, but not on standard output', async () => {
    const { output, notes, topics } = await init(
      { 'app.js': producerSource('loans'), 'loans.tf': terraform('loans'), 'stock.yaml': strimzi },
      ['--add-topics'],
    );
    assert.deepEqual(topics, { loans: {}, stock: {} });
    assert.match(
      notes.join('\n'),
      /^Eddy did not read the partitions and configs in loans\.tf, stock\.yaml\. /,
    );
    assert.doesNotMatch(output, /loans\.tf|stock\.yaml/);
  });

  it('omits settings, ACLs, tests and the resources of other topics', async () => {
    const files = {
      'app.js': producerSource('loans'),
      'application.yml': 'spring.kafka.template.default-topic: loans',
      'acl.tf': 'resource "kafka_acl" "main" {\n  resource_name = "loans"\n}\n',
      'test/loans.tf': terraform('loans'),
      'other.tf': terraform('other'),
    };
    const { notes, topics } = await init(files, ['--add-topics']);
    assert.deepEqual(
      [topics, notes],
      [{ loans: {} }, ['Topics added from your code get these partition counts: 1 for loans.']],
    );
  });

  it('names at most ten files', async () => {
    const files = [...'abcdefghijkl'].flatMap((name) => [
      [`${name}.tf`, terraform(`loans-${name}`)],
      [`${name}.js`, producerSource(`loans-${name}`)],
    ]);
    const { notes } = await init(Object.fromEntries(files), ['--add-topics']);
    assert.match(notes.join('\n'), /, j\.tf and 2 more\. /);
  });

  it('is absent if no topic is added', async () => {
    assert.doesNotMatch((await init({ 'stock.yaml': strimzi }, [])).notes.join('\n'), /stock\.yaml/);
  });
});
