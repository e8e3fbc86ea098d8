/**
 * Shortens a long Java or Scala file before it is parsed. The result, called an excerpt, omits the comments
 * and all methods and statements that cannot affect a topic name. In the apache/kafka repository, this
 * removes two thirds of the text.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import { nodeColumn, nodeRowLength, type SyntaxTree } from '../syntaxTree.ts';
import type { Import } from './program.ts';
import { type MethodBody, type OffsetRange, type SourceLayout, scanLayout } from './sourceLayout.ts';

/**
 * Method bodies that are shorter than this are not removed. Getters, setters and factories usually have such
 * short bodies.
 */
const minBodyLength = 120;
/** The maximum number of levels of callers to follow. If there are more levels, the whole file is parsed. */
const maxCallerRounds = 12;

/** Captures the variable that a statement declares or assigns: `String topic = …`, `this.topic = …`. */
const assignment =
  /^(?!(?:return|else|case|default|do|throw|yield|assert)\b)[\w$.<>[\], ?]{0,300}?(?<![\w$])([\w$]+)\s*=(?!=)/;
/** Matches a statement that is only a call, and captures the collection that it adds to, if any. */
const callStatement =
  /^(?!(?:if|for|while|try|switch|return|throw|yield|assert|synchronized|super|this)\s*\()(?:(?:this\.)?([\w$]+)\.(?:add|put|set)\w*|[\w$.]+)\(/;

export interface Excerpt {
  readonly text: string;
  /** The imports that were removed from the text. */
  readonly imports: readonly Import[];
  /** Maps the tree of the excerpt back to the text and offsets of the whole file. */
  restore(tree: SyntaxTree): SyntaxTree;
}

/**
 * Keeps the code that matches one of the `patterns`, and the code whose values flow into it. Returns
 * undefined if the whole file is needed.
 */
export function createExcerpt(
  text: string,
  isJava: boolean,
  patterns: readonly RegExp[],
): Excerpt | undefined {
  const layout = scanLayout(text, isJava);
  const removable = layout && findRemovableCode(text, layout, patterns);
  if (layout === undefined || removable === undefined) return undefined;
  const cuts = [...layout.comments, ...layout.imports, ...removable].sort((a, b) => a.start - b.start);
  const pieces = [...cuts, { start: text.length }].map(({ start }, index) =>
    text.slice(cuts[index - 1]?.end ?? 0, start),
  );
  return {
    text: pieces.join(''),
    imports: layout.imports.map(({ module, local }) => ({ module, local })),
    restore: (tree) => ({ ...tree, text, nodes: restoreOffsets(tree.nodes, cuts) }),
  };
}

/** Returns a pattern that matches any of the words, or an empty list if there are no words. */
export function wordPatterns(words: readonly string[], suffix = String.raw`(?![\w$])`): readonly RegExp[] {
  const escaped = [...new Set(words)].map((word) => word.replace(/\W/g, '\\$&'));
  return escaped.length === 0 ? [] : [new RegExp(String.raw`(?<![\w$])(?:${escaped.join('|')})${suffix}`)];
}

function findRemovableCode(
  text: string,
  { methods, stringFields, otherCallables }: SourceLayout,
  initialPatterns: readonly RegExp[],
): readonly OffsetRange[] | undefined {
  const patterns = [
    ...initialPatterns,
    ...wordPatterns(otherCallables),
    ...wordPatterns(stringFields, String.raw`\s*(?:=(?!=)|\+=|\.(?:add|put)\w*\()`),
  ];
  const neededMethods = new Set<MethodBody>();
  let newPatterns: readonly RegExp[] = patterns;
  for (let round = 0; newPatterns.length > 0; round += 1) {
    if (round === maxCallerRounds) return undefined;
    const roundPatterns = newPatterns;
    const matchingMethods = methods.filter(
      (method) =>
        !neededMethods.has(method) && matchesAny(roundPatterns, text.slice(method.start, method.end)),
    );
    for (const method of matchingMethods) neededMethods.add(method);
    // The callers of a needed method may pass the topic to it.
    newPatterns = wordPatterns(matchingMethods.flatMap(({ name, takesTopic }) => (takesTopic ? [name] : [])));
    patterns.push(...newPatterns);
  }
  return methods.flatMap((method): readonly OffsetRange[] => {
    const { start, end, mayReturnString, testStart } = method;
    if (!neededMethods.has(method) && testStart !== undefined) return [{ start: testStart, end: end + 1 }];
    if (end - start < minBodyLength || mayReturnString) return [];
    return neededMethods.has(method) ? findRemovableStatements(text, method, patterns) : [method];
  });
}

/**
 * Finds the statements of a method that can be removed. Walks the body backwards, and keeps an assignment if
 * the remaining code after it uses the variable.
 */
function findRemovableStatements(
  text: string,
  method: MethodBody,
  patterns: readonly RegExp[],
): readonly OffsetRange[] {
  const usedWords = new Set<string>();
  const removable: OffsetRange[] = [];
  let retainedEnd = method.end;
  for (const statement of method.statements.toReversed()) {
    for (const word of text.slice(statement.end, retainedEnd).match(/[\w$]+/g) ?? []) usedWords.add(word);
    const code = text.slice(statement.start, statement.end);
    const withoutComments = code.replace(/^[ \t]*\/\/.*$/gm, '').trimStart();
    const statementMatch = callStatement.exec(withoutComments) ?? assignment.exec(withoutComments);
    // A fragment with unmatched parentheses must stay. It is the end of a loop header, or of a statement that
    // contains a lambda.
    const isRemovable =
      statementMatch !== null &&
      !usedWords.has(statementMatch[1] ?? '') &&
      isBalanced(code) &&
      !matchesAny(patterns, code);
    if (isRemovable) removable.push({ start: statement.start, end: statement.end - 1 });
    retainedEnd = isRemovable ? statement.start : statement.end;
  }
  return removable;
}

function matchesAny(patterns: readonly RegExp[], code: string): boolean {
  return patterns.some((pattern) => pattern.test(code));
}

function isBalanced(code: string): boolean {
  return code.split('(').length === code.split(')').length;
}

function restoreOffsets(nodes: Int32Array, cuts: readonly OffsetRange[]): Int32Array {
  /**
   * For each removed range, `positions` has its offset in the excerpt, and `shifts` has the total length
   * removed up to and including that range.
   */
  const positions: number[] = [];
  const shifts: number[] = [];
  for (const { start, end } of cuts) {
    positions.push(start - (shifts.at(-1) ?? 0));
    shifts.push((shifts.at(-1) ?? 0) + end - start);
  }
  // The number of cuts before the current node. Nodes are sorted by start offset.
  let cutsBefore = 0;
  for (let row = 0; row < nodes.length; row += nodeRowLength) {
    const start = nodes[row + nodeColumn.start] ?? 0;
    const end = nodes[row + nodeColumn.end] ?? 0;
    while (cutsBefore < positions.length && (positions[cutsBefore] ?? 0) <= start) cutsBefore += 1;
    const containsCut = cutsBefore < positions.length && (positions[cutsBefore] ?? 0) < end;
    const cutsBeforeEnd = containsCut ? partitionPoint(positions, (position) => position < end) : cutsBefore;
    nodes[row + nodeColumn.start] = start + (shifts[cutsBefore - 1] ?? 0);
    nodes[row + nodeColumn.end] = end + (shifts[cutsBeforeEnd - 1] ?? 0);
  }
  return nodes;
}
