/** Finds the test files that import a source file, directly or through other files. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** The other suites run the bundles, or take minutes for one file. */
const testPatterns = [
  'test/{unit,integration}/**/*.test.ts',
  'test/simulation/{scenarios,*Scenarios,restart}.test.ts',
];
const importPattern =
  /^(?:import|export) (?!type )(?:[^';]* from )?'(\.[^']*\.ts)'|import\('(\.[^']*\.ts)'\)/gm;

export class RelatedTests {
  readonly #root: string;
  readonly #directImports = new Map<string, readonly string[]>();
  readonly #importsByTest = new Map<string, ReadonlySet<string>>();

  constructor(root: string) {
    this.#root = root;
    const tests = globSync(testPatterns, { cwd: root }).map((test) => test.replaceAll('\\', '/'));
    for (const test of tests.sort()) this.#importsByTest.set(test, this.#findAllImports(test));
  }

  /** Returns the tests that import the source directly, or whose folder mirrors its folder or a parent. */
  findNear(source: string): readonly string[] {
    return this.#findAll(source).filter((test) => this.#isNear(test, source));
  }

  /** Returns the other related tests. */
  findFar(source: string): readonly string[] {
    return this.#findAll(source).filter((test) => !this.#isNear(test, source));
  }

  #findAll(source: string): readonly string[] {
    return [...this.#importsByTest].filter(([, imports]) => imports.has(source)).map(([test]) => test);
  }

  #isNear(test: string, source: string): boolean {
    const mirroredFolder = posix.dirname(test).replace(/^test\/\w+\//, 'src/');
    return source.startsWith(`${mirroredFolder}/`) || this.#readImports(test).includes(source);
  }

  #findAllImports(test: string): ReadonlySet<string> {
    const files = new Set([test]);
    // The loop also visits the files that it adds.
    for (const file of files) for (const imported of this.#readImports(file)) files.add(imported);
    return files;
  }

  #readImports(file: string): readonly string[] {
    const cached = this.#directImports.get(file);
    if (cached !== undefined) return cached;
    const imports = [...readFileSync(join(this.#root, file), 'utf8').matchAll(importPattern)]
      .map(([, staticPath, dynamicPath]) => posix.join(posix.dirname(file), staticPath ?? dynamicPath ?? ''))
      // Tests of the linter contain the imports of imaginary projects.
      .filter((imported) => existsSync(join(this.#root, imported)));
    this.#directImports.set(file, imports);
    return imports;
  }
}
