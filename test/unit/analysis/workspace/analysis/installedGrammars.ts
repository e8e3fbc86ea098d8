/** Loads the grammars from `node_modules`, so that tests do not need a build. */
import { join } from 'node:path';
import { Grammars } from '../../../../../src/analysis/workspace/analysis/grammars.ts';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import type { Scanner } from '../../../../../src/services/lint/command.ts';

const modules = join(import.meta.dirname, '../../../../../node_modules');

/** Grammars that VS Code does not ship come from their own packages. */
const separatePackages: Readonly<Record<string, string>> = {
  'tree-sitter-kotlin.wasm': '@tree-sitter-grammars/tree-sitter-kotlin',
  'tree-sitter-scala.wasm': 'tree-sitter-scala',
};

export function installedGrammarFile(file: string): string {
  const packageName = separatePackages[file];
  return packageName === undefined
    ? join(modules, '@vscode', 'tree-sitter-wasm', 'wasm', file)
    : join(modules, packageName, file);
}

export const installedGrammars = new Grammars(installedGrammarFile);

/** Creates a scanner for `runLintCommand` that needs no bundled worker. */
export function scannerInThisThread(): Scanner {
  return {
    scan: (folder, options) => new FolderScan(folder, installedGrammars).scan(options),
    close: async () => undefined,
  };
}
