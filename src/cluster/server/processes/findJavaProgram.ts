/** Finds the jar, source file or main class in the arguments of `java`. */
import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { findProgramFile } from './findProgramFile.ts';
import type { ProcessLaunch } from './processSource.ts';
import { type OptionSyntax, skipOptions } from './skipOptions.ts';

const maxArgumentFiles = 8;
const maxArgumentFileBytes = 1024 * 1024;
const syntax: OptionSyntax = {
  complete:
    /^-([DX]|agent(lib|path):|javaagent:|verbose|-(?!module=)[\w-]+=|([ed]s?a|\w+assertions)(:|$)|(server|noverify|showversion|-enable-preview)$)/,
  withValue:
    /^(-cp|-classpath|-p|--(class-path|module-path|add-(modules|opens|exports|reads)|patch-module|enable-native-access|source))$/,
};
const mainClass = /^([\p{L}_][\p{L}\d_]*\.)*\p{Lu}[\p{L}\d_$]*$/u;
/** These main classes start many different applications. */
const launcherClass = /^(org\.(codehaus\.plexus|springframework\.boot\.loader)|com\.intellij\.rt)\./;
const commentOrArgument = /#.*|(?:"(?:\\[\s\S]|[^"\\\n])*"?|'(?:\\[\s\S]|[^'\\\n])*'?|[^\s"'#]+)+/g;

export async function findJavaProgram(launch: ProcessLaunch): Promise<string | undefined> {
  const [first = '', second = ''] = await listOperands(launch);
  if (first === '-jar') return await findProgramFile(second, launch.folder);
  if (first.endsWith('.java')) return await findProgramFile(first, launch.folder);
  const isModule = first === '-m' || first === '--module';
  const name = isModule ? (second.split('/')[1] ?? '') : first;
  return mainClass.test(name) && !launcherClass.test(name) ? name : undefined;
}

async function listOperands({ args, folder, isSplitAtSpaces }: ProcessLaunch): Promise<readonly string[]> {
  let operands = skipOptions(isSplitAtSpaces ? joinValues(args) : args, syntax);
  for (let count = 0; count < maxArgumentFiles; count++) {
    const [first, ...rest] = operands;
    if (!first?.startsWith('@') || folder === undefined) break;
    const expanded = await readArgumentFile(resolve(folder, first.slice(1)));
    // An unreadable file could contain the main class. The rest would then be the application's arguments.
    if (expanded === undefined) return [];
    operands = skipOptions([...expanded, ...rest], syntax);
  }
  return operands;
}

/** Joins each word that could continue a value or a path with the previous word. */
function joinValues(words: readonly string[]): readonly string[] {
  const args: string[] = [];
  for (const word of words) {
    const previous = args.at(-1) ?? '';
    const continuesValue = /^-.*[=:]/.test(previous);
    const continuesPath = previous.includes('/') && !previous.endsWith('.jar') && word.includes('/');
    if ((continuesValue || continuesPath) && !/^[-@]/.test(word)) args.push(`${args.pop()} ${word}`);
    else args.push(word);
  }
  return args;
}

async function readArgumentFile(path: string): Promise<readonly string[] | undefined> {
  try {
    const stats = await stat(path);
    if (!stats.isFile() || stats.size > maxArgumentFileBytes) return undefined;
    const tokens = (await readFile(path, 'utf8')).match(commentOrArgument) ?? [];
    return tokens.filter((token) => !token.startsWith('#')).map((token) => token.replace(/["']/g, ''));
  } catch {
    return undefined;
  }
}
