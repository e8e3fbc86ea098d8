/**
 * How well names are found: each project of `test/corpus` is looked through as a folder, and what is found is
 * held against what it says itself. Reports recall and precision for each kind of file. `EDDY_CORPUS=DIR`
 * reads another corpus.
 */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../src/lint/folderScan.ts';
import { type Project, projects } from '../../corpus/projects.ts';
import { TestFolder } from './files.ts';
import { installedGrammars } from './installedGrammars.ts';

const leastRecall = 0.97;
const leastPrecision = 0.99;

describe('the corpus of the linter', () => {
  const corpus = projects(process.env.EDDY_CORPUS);
  for (const kind of new Set(corpus.map((project) => project.kind))) {
    it(kind, async () => {
      const all = corpus.filter((project) => project.kind === kind);
      const expected = all.flatMap(({ name, names }) => names.map((one) => `${name} ${one}`));
      const found: string[] = [];
      for (const project of all) found.push(...(await namesIn(project)));
      const missing = without(expected, found);
      const wrong = without(found, expected);
      const right = expected.length - missing.length;
      const recall = expected.length === 0 ? 1 : right / expected.length;
      const precision = found.length === 0 ? 1 : right / found.length;
      process.stdout.write(
        `      ${kind}: ${expected.length} names, recall ${recall.toFixed(3)}, precision ${precision.toFixed(3)}\n`,
      );
      const differences = [...missing.map((one) => `- ${one}`), ...wrong.map((one) => `+ ${one}`)];
      assert.ok(recall >= leastRecall && precision >= leastPrecision, `\n${differences.join('\n')}`);
      const withNames = new Set(expected.map(fileOf));
      const inNegative = wrong.filter((one) => !withNames.has(fileOf(one)));
      assert.deepEqual(inNegative, [], 'names were found in files that contain none');
    });
  }
});

async function namesIn({ name: project, files }: Project): Promise<readonly string[]> {
  const folder = new TestFolder();
  folder.make();
  try {
    folder.write(files);
    const found = await new FolderScan(folder.root, installedGrammars).scan();
    return found.files.flatMap(({ path, names }) =>
      names.map(({ line, name }) => `${project} ${path}:${line + 1} ${name}`),
    );
  } finally {
    folder.remove();
  }
}

/** What `some` has more of, each as often. */
function without(some: readonly string[], others: readonly string[]): readonly string[] {
  const left = [...others];
  return some.filter((one) => {
    const at = left.indexOf(one);
    if (at !== -1) left.splice(at, 1);
    return at === -1;
  });
}

/** `PROJECT PATH:LINE NAME` → `PROJECT PATH` */
function fileOf(name: string): string {
  return name.replace(/:\d+ .*$/, '');
}
