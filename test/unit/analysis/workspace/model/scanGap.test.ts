/** Tests that the results without a match name the files that the scan could not analyze. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { describeScanGap } from '../../../../../src/analysis/workspace/model/scanGap.ts';
import { buildWorkspaceModel } from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { initFolder } from '../../../../../src/cli/init/initCommand.ts';
import { lintFolder } from '../../../../../src/services/lint/command.ts';
import { renameIn } from '../../../cli/rename/renameIn.ts';
import { installedGrammars, scannerInThisThread } from '../analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../testFolder.ts';

describe('the gap of a scan', () => {
  const folder = new TestFolder();
  const gap = 'Eddy could not fully analyze large.js, zero.js.';
  let scan: FolderScan;

  beforeEach(() => {
    const large = producerSource('loans').padEnd(2 ** 21 + 1);
    folder.create();
    folder.write({
      'large.js': large,
      'zero.js': `${producerSource('loans')}split('\0');`,
      'package-lock.json': large,
      'node_modules/a.js': '',
    });
    scan = new FolderScan(folder.root, installedGrammars);
  });
  afterEach(() => folder.remove());

  it('replaces the result of rename --all', async () => {
    assert.deepEqual(await renameIn(folder.root, ['--all']), {
      code: 0,
      stdout: '',
      notes: [gap],
    });
  });

  it('prevents the finding that a topic has no publisher', async () => {
    const listener = "new Kafka({}).consumer().subscribe({ topics: ['books', 'fines', 'loans'] });";
    folder.write({ 'app.js': producerSource('books', 'fines') + listener });
    const isReported = async (): Promise<boolean> => {
      const { names } = await lintFolder(folder.root, scannerInThisThread().scan, { service: 'library' });
      return names.flatMap(({ findings }) => findings).some(({ code }) => code === 'never-written');
    };
    assert.equal(await isReported(), false);
    folder.write({ '.ignore': 'large.js\nzero.js\n' });
    assert.equal(await isReported(), true);
  });

  it('does not prevent the warning about a publisher and a listener with similar names', async () => {
    const listener = "new Kafka({}).consumer().subscribe({ topics: ['book-returnd'] });";
    folder.write({ 'app.js': producerSource('book-returned') + listener });
    const { names } = await lintFolder(folder.root, scannerInThisThread().scan, { service: 'library' });
    assert.ok(names.flatMap(({ findings }) => findings).some(({ code }) => code === 'mismatched-topics'));
  });

  it('accompanies a sample without message types', async () => {
    const { searchNotes } = await scan.findTopicPayloads('loans');
    assert.equal(searchNotes?.[0]?.values[0], 'large.js, zero.js');
  });

  it('accompanies the result of init, with the limits of its search for Compose files', async () => {
    const model = buildWorkspaceModel([{ ...(await scan.scan()), root: folder.root }]);
    folder.write({ 'compose.yaml': 'services:'.padEnd(2 ** 20 + 1) });
    const notes: string[] = [];
    await initFolder(folder.root, ['--add-topics'], {
      code: { read: async () => model },
      note: (text) => notes.push(text),
    });
    assert.match(notes.join('\n'), /^compose.yaml is larger than 1 MiB.\n.*folder levels/);
    assert.equal(notes.at(-1), gap);
  });

  it('shortens a long list', () => {
    assert.equal(describeScanGap([...'abcde']), 'Eddy could not fully analyze a, b, c and 2 more.');
    assert.equal(describeScanGap([]), undefined);
  });
});
