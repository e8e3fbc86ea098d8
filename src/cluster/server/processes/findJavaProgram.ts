/** Finds the jar, source file or main class in the arguments of `java`. */
import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { findProgramFile } from './findProgramFile.ts';
import type { ProcessLaunch } from './processSource.ts';
import { listPossibleOptions, type OptionSyntax, skipOptions } from './skipOptions.ts';

const maxArgumentFiles = 8;
const maxArgumentFileBytes = 1024 * 1024;
const maxBundleNameWords = 6;
const syntax: OptionSyntax = {
  complete:
    /^-([DX]|agent(lib|path):|javaagent:|verbose|-(?!module=)[\w-]+=|([ed]s?a|\w+assertions)(:|$)|(jar|server|noverify|showversion|-enable-preview)$)/,
  withValue:
    /^(-cp|-classpath|-p|--(class-path|module-path|add-(modules|opens|exports|reads)|patch-module|enable-native-access|source))$/,
};
const mainClass = /^([\p{L}_][\p{L}\d_]*\.)*\p{Lu}[\p{L}\d_$]*$/u;
/** These main classes start many different applications. */
const launcherClass = /^(org\.(codehaus\.plexus|springframework\.boot\.loader)|com\.intellij\.rt)\./;
/** The rest of a macOS application's name in the path of a jar: `IDEA CE.app/Contents/lib/idea_rt.jar`. */
const bundleNameEnd = /^((\p{L}+|\d[\d.]*) )+[\p{L}\d.]+\.app\/\S*\.jar/u;
const commentOrArgument = /#.*|(?:"(?:\\[\s\S]|[^"\\\n])*"?|'(?:\\[\s\S]|[^'\\\n])*'?|[^\s"'#]+)+/g;

export async function findJavaProgram(launch: ProcessLaunch): Promise<string | undefined> {
  const args = await expandArguments(launch);
  const operands = skipOptions(args, syntax);
  const [first = '', second = ''] = operands;
  // Other options can stand between `-jar` and the file.
  const isJar = args.slice(0, args.length - operands.length).includes('-jar');
  if (isJar || first.endsWith('.java')) return await findProgramFile(first, launch.folder);
  const isModule = first === '-m' || first === '--module';
  const name = isModule ? (second.split('/')[1] ?? '') : first;
  return mainClass.test(name) && !launcherClass.test(name) ? name : undefined;
}

export async function listJavaOptions(launch: ProcessLaunch): Promise<readonly string[]> {
  return listPossibleOptions(await expandArguments(launch), syntax);
}

/** Replaces the `@argument` files before the program with their contents. */
async function expandArguments({ args, folder, isSplitAtSpaces }: ProcessLaunch): Promise<readonly string[]> {
  let expanded = isSplitAtSpaces ? joinValues(args) : args;
  for (let count = 0; count < maxArgumentFiles; count++) {
    const operands = skipOptions(expanded, syntax);
    const [first, ...rest] = operands;
    if (!first?.startsWith('@') || folder === undefined) break;
    const options = expanded.slice(0, -operands.length);
    const contents = await readArgumentFile(resolve(folder, first.slice(1)));
    // An unreadable file could contain the main class. The rest would then be the application's arguments.
    if (contents === undefined) return options;
    expanded = [...options, ...contents, ...rest];
  }
  return expanded;
}

/** Joins each word that could continue a value or a path with the previous word. */
function joinValues(words: readonly string[]): readonly string[] {
  const args: string[] = [];
  let expectsJar = false;
  for (const [index, word] of words.entries()) {
    const previous = args.at(-1) ?? '';
    const isJar = expectsJar && /\.[jw]ar$/.test(word);
    const following = words.slice(index, index + maxBundleNameWords);
    const isContinued = /^-.*[=:]/.test(previous) ? !isJar : continuesPath(previous, following);
    if (isContinued && !/^[-@]/.test(word)) args.push(`${args.pop()} ${word}`);
    else args.push(word);
    if (word === '-jar') expectsJar = true;
  }
  return args;
}

function continuesPath(previous: string, following: readonly string[]): boolean {
  if (!previous.includes('/') || previous.endsWith('.jar')) return false;
  return following[0]?.includes('/') || bundleNameEnd.test(following.join(' '));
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
