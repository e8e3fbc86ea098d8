/** Tests which texts the plan of a rename receives. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { prepareRename } from '../../../../src/services/rename/prepareRename.ts';
import { installedGrammars } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';

describe('preparing a rename', () => {
  const renames = new Map([['orders', 'sales']]);
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  it('searches unsaved text instead of the file', async () => {
    folder.write({ 'added.txt': '', 'removed.txt': 'orders' });
    const { root } = folder;
    const unsaved = [
      { root, path: 'added.txt', text: '\norders' },
      { root, path: 'removed.txt', text: '' },
    ];
    const { doubtful } = await prepareRename(renames, [{ root, files: [], uses: [], skipped: [] }], {
      unsaved,
    });
    assert.deepEqual(
      doubtful.map(({ file, line }) => [file.path, line]),
      [['added.txt', 1]],
    );
  });

  it("searches the project's own vendor package, but no dependencies", async () => {
    const path = 'src/main/java/shop/vendor/Inbox.java';
    folder.write({
      [path]: '"orders"',
      'go.mod': '',
      'vendor/a.go': '"orders"',
      'static/vendor/a.js': '"orders"',
    });
    const { doubtful } = await prepareRename(renames, [
      { root: folder.root, files: [], uses: [], skipped: [] },
    ]);
    assert.deepEqual(
      doubtful.map(({ file }) => file.path),
      [path],
    );
  });

  it('knows that a file is ignored if only its unsaved text contains the name', async () => {
    folder.write({ '.gitignore': '.env', '.env': '' });
    const { root } = folder;
    const unsaved = [{ root, path: '.env', text: 'orders' }];
    const { doubtful } = await prepareRename(renames, [{ root, files: [], uses: [], skipped: [] }], {
      unsaved,
    });
    assert.deepEqual(
      doubtful.map(({ doubt }) => doubt.kind),
      ['ignored'],
    );
  });

  it('finds the other use of a constant in a file that does not contain the name', async () => {
    folder.write({
      'names.js': `${producerSource()}export const NAME = 'orders';\nproducer.send({ topic: NAME, messages: [] });`,
      'store.js': "import {\n  NAME,\n} from './names.js';\ndb.collection(NAME);",
    });
    const { root } = folder;
    const scan = await new FolderScan(root, installedGrammars).scan();
    const { doubtful } = await prepareRename(renames, [{ root, ...scan }]);
    assert.deepEqual(
      doubtful.map(({ doubt }) => doubt),
      [{ kind: 'sharedConstant', constant: 'NAME', use: { root, path: 'store.js', line: 3 } }],
    );
  });
});
