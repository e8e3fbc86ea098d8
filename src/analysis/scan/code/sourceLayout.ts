/**
 * Finds the methods, statements, comments and imports of a Java or Scala file by its punctuation, without a
 * parser.
 */
import { messageWord, stringLikeType } from './callPatterns.ts';
import type { Import } from './program.ts';

export interface OffsetRange {
  readonly start: number;
  /** The end offset, exclusive. */
  readonly end: number;
}

/** A method. Its range covers the body without the braces. */
export interface MethodBody extends OffsetRange {
  readonly name: string;
  readonly takesTopic: boolean;
  /** True if the return type can hold a string. Also true for a constructor, which sets fields. */
  readonly mayReturnString: boolean;
  /** The offset of the `@Test` annotation, if there is one. No code calls a test method. */
  readonly testStart: number | undefined;
  /** The statements that end in a semicolon and contain no block, in source order. */
  readonly statements: readonly OffsetRange[];
}

export interface SourceLayout {
  readonly methods: readonly MethodBody[];
  /** The contents of the block comments outside of methods. */
  readonly comments: readonly OffsetRange[];
  /** The imports. They are collected only for Java. */
  readonly imports: readonly (OffsetRange & Import)[];
  /** The fields that methods can assign or add topic names to. */
  readonly stringFields: readonly string[];
  /**
   * The names of the records, classes and functions that have a string parameter and are not listed in
   * `methods`. Excerpts always keep their code.
   */
  readonly otherCallables: readonly string[];
}

type OpenMethod = Omit<MethodBody, 'end' | 'statements'> & {
  readonly statements: OffsetRange[];
  readonly depth: number;
};

/**
 * The maximum length of a method header. A method with a longer header is not recognised, so its body stays
 * in the excerpt.
 */
const maxHeaderLength = 2_000;

const tokenPattern =
  /"""[\s\S]*?"""|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)'|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|[{};]/g;
const javaMethod =
  /(?<![\w$.])([\w$.]+(?:<[^(){};=]*>)?(?:\[\])*)\s+([\w$]+)\s*\(([^=]*)\)\s*(?:throws[\w\s.,]+)?$/;
const scalaMethod = /^def\s+([\w$]+)([[(][\s\S]*)?:\s*([^:()=]+?)\s*=\s*$/;
const javaImport = /^\s*import\s+(?:static\s+)?([\w$.]*[\w$])(\.\*)?$/;
const stringField =
  /\bString\b[^\n(=]{0,80}?([\w$]+)\s*(?:$|=\s*(?:new|null)\b)|\bvar\s+([\w$]+)\s*:[^\n=]{0,80}String/g;
const callableWithString = /(?<![\w$.])([\w$]+)(?:\[[^\]]*\]|<[^>]*>)?\([^()]{0,500}\bString\b/g;

/** Returns undefined if the braces do not match. */
export function scanLayout(text: string, isJava: boolean): SourceLayout | undefined {
  const layout = {
    methods: [] as MethodBody[],
    comments: [] as OffsetRange[],
    imports: [] as (OffsetRange & Import)[],
    stringFields: [] as string[],
    otherCallables: [] as string[],
  };
  let depth = 0;
  let currentMethod: OpenMethod | undefined;
  /** The end of the last brace, semicolon or comment between declarations. */
  let previousTokenEnd = 0;
  for (const { 0: token, index } of text.matchAll(tokenPattern)) {
    const end = index + token.length;
    if (token.length > 1 && (currentMethod !== undefined || !token.startsWith('/*'))) continue;
    if (token === '}') depth -= 1;
    if (currentMethod === undefined) {
      const start = Math.max(previousTokenEnd, index - maxHeaderLength);
      const precedingText = text.slice(start, index);
      const header = token === '{' ? parseMethodHeader(precedingText, start, isJava) : undefined;
      if (header !== undefined) currentMethod = { ...header, start: end, statements: [], depth };
      else
        for (const [, name = ''] of precedingText.matchAll(callableWithString))
          layout.otherCallables.push(name);
      if (token.length > 4) layout.comments.push({ start: index + 2, end: end - 2 });
      const [, module, wildcard] = (isJava && token === ';' && javaImport.exec(precedingText)) || [];
      if (module !== undefined)
        layout.imports.push({ start, end, module, local: wildcard ? undefined : module.split('.').at(-1) });
      else
        for (const [, java, scala] of precedingText.matchAll(stringField))
          layout.stringFields.push(java ?? scala ?? '');
    } else if (token === ';' && isJava) {
      currentMethod.statements.push({ start: previousTokenEnd, end });
    } else if (token === '}' && currentMethod.depth === depth) {
      layout.methods.push({ ...currentMethod, end: index });
      currentMethod = undefined;
    }
    if (token === '{') depth += 1;
    previousTokenEnd = end;
  }
  return depth === 0 ? layout : undefined;
}

/** Parses the text before an opening brace. `start` is the offset of that text. */
function parseMethodHeader(
  precedingText: string,
  start: number,
  isJava: boolean,
): Omit<MethodBody, keyof OffsetRange | 'statements'> | undefined {
  const java = isJava ? javaMethod.exec(precedingText) : null;
  const scala = isJava
    ? null
    : scalaMethod.exec(precedingText.slice(Math.max(0, precedingText.lastIndexOf('def '))));
  const [type = '', name, parameters = ''] = java?.slice(1) ?? [scala?.[3], scala?.[1], scala?.[2]];
  if (name === undefined || type === 'record') return undefined;
  const isTest = isJava ? /^\s*@(?:Parameterized)?Test\b/.test(precedingText) : false;
  return {
    name,
    takesTopic: stringLikeType.test(parameters) || messageWord.test(parameters),
    mayReturnString: /^(?:public|protected|private|new)$/.test(type) || stringLikeType.test(type),
    testStart: isTest ? start : undefined,
  };
}
