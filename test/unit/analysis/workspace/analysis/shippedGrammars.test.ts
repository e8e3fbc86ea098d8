/** Checks that the package contains exactly the grammars in use, because each takes up to 5 MB. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findRecogniser } from '../../../../../src/analysis/scan/recognisers.ts';
import { projects } from '../../../../corpus/projects.ts';

const root = join(import.meta.dirname, '../../../../..');

describe('grammars in the package', () => {
  it('are exactly those that the recognisers use', () => {
    const build = readFileSync(join(root, 'scripts/build/bundles.ts'), 'utf8');
    const [, list = ''] = /const languages = \[([^\]]*)\]/.exec(build) ?? [];
    const shipped = [...list.matchAll(/'([\w-]+)'/g), ...build.matchAll(/tree-sitter-(\w+)\.wasm'/g)];
    // The Scala examples are in a unit test, not in the corpus.
    const paths = [...projects().flatMap(({ files }) => Object.keys(files)), 'Main.scala'];
    const used = new Set(paths.flatMap((path) => findRecogniser(path)?.grammar ?? []));
    assert.deepEqual(shipped.map(([, name]) => name).sort(), [...used].sort());
  });
});
