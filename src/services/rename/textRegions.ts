/** Distinguishes the code of a file from its strings and comments, without parsing it. */
import { partitionPoint } from '../../base/collections/partitionPoint.ts';
import type { RenameText } from './renamePlan.ts';

/** `data` is a string, a setting, or text whose syntax is unknown. */
export type TextRegion = 'code' | 'data' | 'prose';

/** A quote without an end takes the rest of its line, so that doubtful text never counts as code. */
const lineString = /"(?:\\\r?.|[^"\\\n]){0,9999}"?|'(?:\\\r?.|[^'\\\n]){0,9999}'?/s;
const textBlock = /""".*?(?:"""|$)|'{3}.*?(?:'{3}|$)|`.*?(?:(?<!\\)`|$)|(?:@\$?|\bR)"[^"]*"/s;
const regexLiteral = /(?<=(?:[(,=:[!&|?]|=>|\breturn) ?)\/(?:\\.|[^/\\\n]){1,200}\//;
const slashComment = /\/\/[^\n]*|\/\*.*?(?:\*\/|$)/s;
const hashComment = /(?<!\S)#(?!\{)[^\n]*/;

/** Ruby, PHP and Rust count as data, because their strings have too many forms. */
const syntaxes = [
  defineSyntax(
    /\.(?:java|kts?|scala|groovy|[cm]?[jt]sx?|go|cs|cc?|cpp|h|hpp|proto)$/,
    'code',
    slashComment,
    textBlock,
    regexLiteral,
  ),
  defineSyntax(/\.py$/, 'code', hashComment, textBlock),
  defineSyntax(/\.(?:rs|php)$/, 'data', slashComment),
  defineSyntax(/\.(?:ya?ml|properties|toml|conf|env|sh|tf|rb)$/, 'data', hashComment),
  defineSyntax(/\.(?:sql|kafka)$/, 'data', /--[^\n]*/),
  defineSyntax(/\.xml$/, 'data', /<!--.*?(?:-->|$)/s),
];
const prosePath = /\.(?:mdx?|adoc|rst|txt|html?|svg|puml|drawio)$/i;

function defineSyntax(
  path: RegExp,
  defaultRegion: TextRegion,
  comment: RegExp,
  ...literals: readonly RegExp[]
) {
  const strings = [...literals, lineString].map(({ source }) => source).join('|');
  return { path, defaultRegion, token: new RegExp(`(${comment.source})|${strings}`, 'gs') };
}

/** Returns a function that looks up the region at an offset. */
export function indexTextRegions({ path, text }: RenameText): (offset: number) => TextRegion {
  const syntax = syntaxes.find((candidate) => candidate.path.test(path));
  if (syntax === undefined) return () => (prosePath.test(path) ? 'prose' : 'data');
  const tokens = Array.from(text.matchAll(syntax.token), ({ 0: token, 1: comment, index }) => ({
    start: index,
    end: index + token.length,
    isComment: comment !== undefined,
  }));
  return (offset) => {
    const token = tokens[partitionPoint(tokens, ({ end }) => end <= offset)];
    if (token === undefined || token.start > offset) return syntax.defaultRegion;
    return token.isComment ? 'prose' : 'data';
  };
}
