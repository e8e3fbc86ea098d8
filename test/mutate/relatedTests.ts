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

  /**
   * Returns the unit tests that reach the source through another layer: those in the folder of a file that
   * imports it, and those in a folder with the same name as its own.
   */
  findThroughCallers(source: string): readonly string[] {
    const callers = [...this.#directImports].filter(([, imports]) => imports.includes(source));
    const callerFolders = new Set(callers.map(([file]) => posix.dirname(file)));
    const getFolderName = (file: string): string => posix.basename(posix.dirname(file));
    return this.#findAll(source)
      .filter((test) => test.startsWith('test/unit/'))
      .filter(
        (test) => callerFolders.has(this.#findMirror(test)) || getFolderName(test) === getFolderName(source),
      );
  }

  #findAll(source: string): readonly string[] {
    return [...this.#importsByTest].filter(([, imports]) => imports.has(source)).map(([test]) => test);
  }

  #isNear(test: string, source: string): boolean {
    return source.startsWith(`${this.#findMirror(test)}/`) || this.#readImports(test).includes(source);
  }

  /** Returns the test's folder in `src`. Tests can have subfolders that the sources lack. */
  #findMirror(test: string): string {
    let folder = posix.dirname(test).replace(/^test\/\w+\//, 'src/');
    while (/^src\/.+\//.test(folder) && !existsSync(join(this.#root, folder))) folder = posix.dirname(folder);
    return folder;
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
