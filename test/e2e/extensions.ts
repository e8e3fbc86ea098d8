/** The extensions of a test workbench. `test/run.ts` prepares them once for all workbenches. */
import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { getCodeServerFolder, installExtension, usesOldestWorkbench } from '../../scripts/codeServer.ts';

/**
 * The built-in extensions that the tests need: themes, the languages of the sample, and the Markdown preview.
 */
const requiredBuiltins: ReadonlySet<string> = new Set([
  'theme-defaults',
  'theme-seti',
  'ini',
  'java',
  'javascript',
  'json',
  'xml',
  'yaml',
  'markdown-basics',
  'markdown-language-features',
]);

/** The workbench runs no task until some extension has used these contribution points. */
const taskContributions = { problemMatchers: [], problemPatterns: [], taskDefinitions: [] };

/** Creates the folders `extensions`, with Eddy, and `builtin` in `folder`. */
export async function prepareExtensions(folder: string, vsix: string): Promise<void> {
  await installExtension(folder, vsix);
  prepareBuiltins(folder);
}

/** Creates the folder `builtin` in `folder`. The workbench must be installed. */
export function prepareBuiltins(folder: string): void {
  const builtins = findBuiltins();
  for (const manifest of globSync('*/package.json', { cwd: builtins })) {
    const id = dirname(manifest);
    const target = join(folder, 'builtin', id);
    // Old versions validate the schemas of MCP tools with this extension, and accept every schema without it.
    const validatesTools = id === 'json-language-features' && usesOldestWorkbench();
    if (requiredBuiltins.has(id) || validatesTools) {
      cpSync(join(builtins, id), target, { recursive: true });
      continue;
    }
    // An empty extension takes its place. If the server lacks a built-in extension, the browser tries to load
    // the web version.
    const { name, publisher, version, engines } = JSON.parse(readFileSync(join(builtins, manifest), 'utf8'));
    mkdirSync(target, { recursive: true });
    const contributes = id === 'npm' ? taskContributions : undefined;
    const stub = { name, publisher, version, engines, contributes };
    writeFileSync(join(target, 'package.json'), JSON.stringify(stub));
  }
}

/** Copies the prepared built-in extensions into `folder`, adds the debugger, and returns the copy. */
export function copyWithDebugger(builtins: string, folder: string): string {
  const id = 'ms-vscode.js-debug';
  const copy = join(folder, 'builtin-with-debugger');
  cpSync(builtins, copy, { recursive: true });
  cpSync(join(findBuiltins(), id), join(copy, id), { recursive: true });
  return copy;
}

function findBuiltins(): string {
  return join(getCodeServerFolder(), 'lib', 'vscode', 'extensions');
}
