/**
 * Finds the constant that holds a topic name, and a use of it that is not a topic. This compares text and
 * does not resolve symbols, so a result is only a reason for a review.
 */
import { isTestPath } from '../../base/files/projectPaths.ts';
import { joinWords } from '../../formats/naming/words.ts';
import { type RenameEdit, type RenamePlace, type RenameText, toPlaceKey } from './renamePlan.ts';

interface TopicConstant {
  readonly name: string;
  readonly file: RenameText;
  /** The classes, objects and modules through which another file can refer to the constant. */
  readonly owners: readonly string[];
}

const maxDeclarationLength = 200;
const maxStatementLines = 30;
const maxLineLength = 2_000;
/** The files of one group can use each other's constants. */
const languageGroups: readonly RegExp[] = [
  /\.(?:java|kts?|scala|groovy)$/,
  /\.[cm]?[jt]sx?$/,
  /\.py$/,
  /\.go$/,
  /\.cs$/,
  /\.rs$/,
  /\.rb$/,
  /\.php$/,
  /\.(?:c|cc|cpp|h|hpp)$/,
];
/** These match the text before the name: an assignment, a property of an object, and an enum constant. */
const declarations: readonly RegExp[] = [
  /\b(\w+)(?:[ \t]*:[ \t]*[\w&'[\] ]+| +string)?\s*:?=\s*["'`]$/,
  /\b(\w+):\s*["'`]$/,
  /\b([A-Z][A-Z\d_]+)\(\s*"$/,
];
const argumentName = /^(?:[Tt]opics?|[Nn]ame|value|destination|default|queue|groupId)$/;
const variableDeclaration = /\b(?:const|let|va[lr]|[Ss]tring) +\w+[ :\w]*=\s*.$|:=\s*.$/;
const ownerDeclaration =
  /\b(?:class|interface|enum|object|module|mod) +(\w+)|\b(\w+) *= *(?:Object\.freeze\()?\{|^package (\w+)\r?$/gm;
const stringOrComment = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\/\/.*|(?:^|\s)#\s.*|^\s*\/?\*.*/g;
const importOrExport = /^\s*(?:import|from|using|use|export *\{|module\.exports|exports\.)|\brequire\(/;
const logOrError = /\b_?(?:log|logger|logging|slog|console)\s*\.|\bprint(?:ln|f)?!?\(|\b(?:throw|raise) /i;
const openLine = /(?:[(,[=+]|(?:[(=,:]|import|export|const) *\{)\s*$/;
const otherResource =
  /\b(?:table|collection|document|bucket|queues?|group|lock|sql|query)\b|cache|redis|rabbit|jms|sqs|jdbc|mongo/i;
const otherLabel = /(?:group|\bid|client_?id|table|queue|key)\w*\s*[:=]\s*[\w.]*$/i;

export function findTopicConstant({ file, offset }: RenameEdit): TopicConstant | undefined {
  if (!languageGroups.some((group) => group.test(file.path))) return undefined;
  const before = file.text.slice(Math.max(0, offset - maxDeclarationLength), offset);
  const [name] = declarations.flatMap((pattern) => pattern.exec(before)?.[1] ?? []);
  if (name === undefined) return undefined;
  if (argumentName.test(name) && !variableDeclaration.test(before)) return undefined;
  const isLocal = /^[a-z]+$/.test(name) && argumentName.test(name);
  if (isLocal || /\bprivate\b.*$/.test(before)) return { name, file, owners: [] };
  const types = [...file.text.slice(0, offset).matchAll(ownerDeclaration)].map((match) =>
    match.slice(1).join(''),
  );
  const modules = /([\w-]+)(?:\/index|\/__init__|\/mod)?\.\w+$/.exec(file.path)?.slice(1) ?? [];
  return { name, file, owners: [...types, ...modules] };
}

/** @param topicLines the lines that use the constant's topic. See `toPlaceKey`. */
export function findOtherUse(
  constant: TopicConstant,
  texts: readonly RenameText[],
  topicLines: ReadonlySet<string>,
): RenamePlace | undefined {
  for (const file of texts.filter((candidate) => mayReferTo(candidate, constant))) {
    const { root, path } = file;
    const lines = file.text.split('\n').map(removeStringsAndComments);
    for (const { line, before, after } of findReferences(lines, file, constant)) {
      const statementLines = listStatementLines(lines, line);
      const statement = `${lines.slice(statementLines[0], line).join(' ')} ${before} ${after}`;
      if (importOrExport.test(statement) || /^\s*const *\{/.test(statement) || logOrError.test(statement))
        continue;
      const isKnownUse = statementLines.some((index) =>
        topicLines.has(toPlaceKey({ root, path, line: index })),
      );
      if (otherLabel.test(before)) return { root, path, line };
      if (!isKnownUse && suggestsOtherUse(statement, constant)) return { root, path, line };
    }
  }
  return undefined;
}

/**
 * A constant such as `Topics.ORDERS` often reaches Kafka through an outbox or a getter, so it needs evidence
 * of another resource. Any other constant needs evidence of a topic, such as `record.topic()`.
 */
function suggestsOtherUse(statement: string, { name, owners }: TopicConstant): boolean {
  if (otherResource.test(joinWords(statement.replace(/\W+/g, '_'), ' '))) return true;
  return !/topic|outbox|\bcase\b/i.test([statement, name, ...owners].join(' '));
}

/** Tests are skipped, because their assertions and mocks are meant to follow the constant. */
function mayReferTo(file: RenameText, { name, owners, file: declaringFile }: TopicConstant): boolean {
  if (!file.text.includes(name) || isTestPath(file.path)) return false;
  if (file === declaringFile) return true;
  const isSameLanguage = languageGroups.some(
    (group) => group.test(file.path) && group.test(declaringFile.path),
  );
  return isSameLanguage && owners.some((owner) => file.text.includes(owner));
}

/** Keeps the interpolated expressions of a string, which may refer to a constant. */
function removeStringsAndComments(line: string): string {
  return line.slice(0, maxLineLength).replace(stringOrComment, (text) => {
    if (!/^["']/.test(text)) return '';
    return `"${text.match(/(?<!\$)\{[\w.]+\}|\$\{?[A-Z][\w.]*/g)?.join(' ') ?? ''}"`;
  });
}

/** Yields each reference with the text around it. That text excludes a qualifier such as `Topics.`. */
function* findReferences(
  lines: readonly string[],
  file: RenameText,
  { name, owners, file: declaringFile }: TopicConstant,
): Generator<{ readonly line: number; readonly before: string; readonly after: string }> {
  const reference = new RegExp(`\\b(?:(\\w+)(?:\\.|::))?${name}\\b`, 'g');
  const hasOwnConstant = file !== declaringFile && new RegExp(`\\b${name} *= *["'\`]`).test(file.text);
  const qualifiers = new Set([...owners, 'this', 'self'].map((owner) => owner.toLowerCase()));
  for (const [line, text] of lines.entries()) {
    for (const { 0: match, 1: qualifier, index } of text.matchAll(reference)) {
      const after = text.slice(index + match.length);
      // A declaration, a key or a method has the same name, but does not read the constant.
      if (/^(?: +string)? *=(?![=>])|^ *:=|^[:(]/.test(after)) continue;
      const isSameConstant =
        qualifier === undefined ? !hasOwnConstant : qualifiers.has(qualifier.toLowerCase());
      if (isSameConstant) yield { line, before: text.slice(0, index), after };
    }
  }
}

/** Returns the numbers of the lines from the start of a statement to `line`. */
function listStatementLines(lines: readonly string[], line: number): readonly number[] {
  const numbers = [line];
  for (let first = line; first > 0 && numbers.length < maxStatementLines; first -= 1) {
    const isContinued = openLine.test(lines[first - 1] ?? '') || /^\s*[.+]/.test(lines[first] ?? '');
    if (!isContinued) break;
    numbers.unshift(first - 1);
  }
  return numbers;
}
