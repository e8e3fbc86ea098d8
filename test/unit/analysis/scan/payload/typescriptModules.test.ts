/** Tests the cost of resolving the imports of a workspace package. */
import assert from 'node:assert/strict';
import { TypescriptModules } from '../../../../../src/analysis/scan/payload/typescript/typescriptModules.ts';

describe('TypescriptModules', () => {
  it("reads a package's index once for all importers", () => {
    const files = new Map([
      ['bus/package.json', '{ "name": "@shop/names", "main": "lib/index.js" }'],
      ['bus/index.ts', "export const NAME = 'paid';"],
    ]);
    let readCount = 0;
    const modules = new TypescriptModules({
      findFiles: () => ['bus/package.json'],
      read(path) {
        if (path === 'bus/index.ts') readCount++;
        return files.get(path);
      },
    });
    for (const importer of ['app/a.ts', 'app/b.ts']) modules.findInPackages('@shop/names', importer);
    assert.equal(readCount, 1);
  });
});
