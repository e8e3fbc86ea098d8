/**
 * Scans each project of `test/corpus`, and compares the names found with the expected ones. Reports recall
 * and precision for each kind of file. `EDDY_CORPUS=DIR` selects another corpus.
 */
// @slow

import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { type Project, projects } from '../../../corpus/projects.ts';
import { installedGrammars } from '../workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../workspace/testFolder.ts';

const minRecall = 0.97;
const minPrecision = 0.99;

describe('the linter corpus', () => {
  const corpus = projects(process.env.EDDY_CORPUS);
  for (const kind of new Set(corpus.map((project) => project.kind))) {
    it(kind, async () => {
      const all = corpus.filter((project) => project.kind === kind);
      const expected = all.flatMap(({ name, names }) => names.map((entry) => `${name} ${entry}`));
      const found: string[] = [];
      for (const project of all) found.push(...(await scanProject(project)));
      const missing = subtract(expected, found);
      const unexpected = subtract(found, expected);
      const correctCount = expected.length - missing.length;
      const recall = expected.length === 0 ? 1 : correctCount / expected.length;
      const precision = found.length === 0 ? 1 : correctCount / found.length;
      process.stdout.write(
        `      ${kind}: ${expected.length} names, recall ${recall.toFixed(3)}, precision ${precision.toFixed(3)}\n`,
      );
      const differences = [
        ...missing.map((entry) => `- ${entry}`),
        ...unexpected.map((entry) => `+ ${entry}`),
      ];
      assert.ok(recall >= minRecall && precision >= minPrecision, `\n${differences.join('\n')}`);
      const withNames = new Set(expected.map(toFileKey));
      const inFilesWithoutNames = unexpected.filter((entry) => !withNames.has(toFileKey(entry)));
      assert.deepEqual(inFilesWithoutNames, [], 'names were found in files that contain none');
    });
  }
});

async function scanProject({ name: project, files }: Project): Promise<readonly string[]> {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write(files);
    const result = await new FolderScan(folder.root, installedGrammars).scan();
    return result.files.flatMap(({ path, names }) =>
      names.map(({ line, name }) => `${project} ${path}:${line + 1} ${name}`),
    );
  } finally {
    folder.remove();
  }
}

/** Returns the multiset difference: each item of `others` removes one equal item. */
function subtract(items: readonly string[], others: readonly string[]): readonly string[] {
  const remaining = [...others];
  return items.filter((entry) => {
    const index = remaining.indexOf(entry);
    if (index !== -1) remaining.splice(index, 1);
    return index === -1;
  });
}

/** `PROJECT PATH:LINE NAME` → `PROJECT PATH` */
function toFileKey(name: string): string {
  return name.replace(/:\d+ .*$/, '');
}
