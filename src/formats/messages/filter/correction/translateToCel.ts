/**
 * Translates an expression that mixes CEL with SQL or JavaScript. It parses the whole text, because replacing
 * words would change strings, and the precedence of `not` and `between`.
 */
import { findSimilarName } from '../../../../base/text/findSimilarName.ts';
import { formatFieldPath } from '../fieldPath.ts';
import {
  formatComparedTerm,
  formatTerm,
  isUpperCaseWord,
  negate,
  type Term,
  toOperation,
  translateComparison,
  translateFunction,
  translateLike,
  translateMethod,
  UntranslatableError,
} from './terms.ts';

const maxDepth = 50;
const messageVariables = 'key value headers schema offset partition timestamp size tombstone'.split(' ');
const operators: Readonly<Record<string, string>> = { '=': '==', '===': '==', '!==': '!=', '<>': '!=' };
const namePattern = /^[\p{L}_$@][\p{L}\p{M}\d_$]*/u;
const hyphenatedPart = /^-[\p{L}\p{M}\d_]+/u;
const stringPattern = /^[rb]?(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')/;
/** Does not match `007`, `555-0100` or `2026-11-22`, which are probably texts without quotes. */
const numberPattern = /^(?:0x[\da-f]+|(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?)u?(?![\w.]|[-/]\d)/i;

/**
 * Returns undefined if the text is invalid or ambiguous. The result may still fail to compile.
 * @param valueFields the names that mean a field of the value, even if the message has such a variable
 */
export function translateToCel(text: string, valueFields: readonly string[] = []): string | undefined {
  try {
    return new Translator(text, valueFields).translate();
  } catch (error) {
    if (error instanceof UntranslatableError) return undefined;
    throw error;
  }
}

class Translator {
  #rest: string;
  #depth = 0;
  /** The variables of the message, and those of the enclosing loops. */
  readonly #variables = [...messageVariables];
  readonly #valueFields: readonly string[];

  constructor(text: string, valueFields: readonly string[]) {
    this.#valueFields = valueFields;
    this.#rest = text;
  }

  translate(): string {
    this.#accept(/^where\s+(?=[\p{L}(])/iu);
    const term = this.#readExpression();
    this.#expect(/^;?\s*$/);
    return formatTerm(term);
  }

  #readExpression(): Term {
    if (++this.#depth > maxDepth) throw new UntranslatableError();
    let term = this.#readLogic();
    if (this.#accept(/^\?/)) {
      const ifTrue = formatTerm(this.#readExpression());
      this.#expect(/^:/);
      term = toOperation(`${formatTerm(term)} ? ${ifTrue} : ${formatTerm(this.#readExpression())}`);
    }
    this.#depth--;
    return term;
  }

  /** `and` binds more tightly than `or` in all three languages, so the operands need no grouping. */
  #readLogic(): Term {
    let term = this.#readNegation();
    for (;;) {
      const word = this.#accept(/^(?:&&|\|\||(?:and|or)\b)/i);
      if (word === undefined) return term;
      const operator = /&&|and/i.test(word) ? '&&' : '||';
      const right = this.#readNegation();
      // In `state = NEW or PAID`, the last word is another value, not a condition.
      const isValue = operator === '||' ? right.word !== undefined : isUpperCaseWord(right);
      if (isValue) throw new UntranslatableError();
      term = toOperation(`${formatTerm(term)} ${operator} ${formatTerm(right)}`);
    }
  }

  #readNegation(): Term {
    // `not-before` is a name.
    return this.#accept(/^not(?=[\s(])/i) ? negate(this.#readNegation()) : this.#readComparison();
  }

  #readComparison(): Term {
    const left = this.#readArithmetic();
    const sign = this.#accept(/^(?:={1,3}|!==?|<>|[<>]=?)/);
    if (sign !== undefined) return translateComparison(left, operators[sign] ?? sign, this.#readArithmetic());
    if (this.#accept(/^is\b/i)) {
      const operator = this.#accept(/^not\b/i) ? '!=' : '==';
      const right = this.#readPrimary();
      if (right.kind !== 'literal') throw new UntranslatableError();
      return translateComparison(left, operator, right);
    }
    const isNegated = this.#accept(/^not\s+(?=(?:in|i?like|between)\b)/i);
    const predicate = this.#readPredicate(left);
    return isNegated ? negate(predicate) : predicate;
  }

  #readPredicate(subject: Term): Term {
    const keyword = this.#accept(/^(?:in|i?like|between)\b/i)?.toLowerCase();
    if (keyword === undefined) return subject;
    if (keyword === 'in') return toOperation(`${formatTerm(subject)} in ${this.#readContainer(subject)}`);
    if (subject.kind === 'literal') throw new UntranslatableError();
    if (keyword !== 'between') return translateLike(subject, this.#readPrimary(), keyword === 'ilike');
    const lower = translateComparison(subject, '>=', this.#readArithmetic());
    this.#expect(/^and\b/i);
    const upper = translateComparison(subject, '<=', this.#readArithmetic());
    return toOperation(`${lower.cel} && ${upper.cel}`);
  }

  #readContainer(subject: Term): string {
    const bracket = this.#accept(/^[([]/);
    if (bracket === undefined) {
      // In `gift in value.tags`, the first word is either a text or a field.
      if (subject.word !== undefined) throw new UntranslatableError();
      return formatTerm(this.#readArithmetic());
    }
    if (subject.kind === 'literal') throw new UntranslatableError();
    const items = this.#readItems(bracket === '(' ? /^\)/ : /^\]/);
    // `(value.ids)` is a list with one item in SQL, but not in CEL.
    if (bracket === '(' && items.length === 1 && items[0]?.kind === 'field') throw new UntranslatableError();
    return `[${items.map((item) => formatComparedTerm(subject, item)).join(', ')}]`;
  }

  #readArithmetic(): Term {
    let term = this.#readUnary();
    for (;;) {
      // In SQL, two hyphens start a comment.
      const operator = this.#accept(/^(?!--)[-+*/%]/);
      if (operator === undefined) return term;
      const right = this.#readUnary();
      // `application/json` is a text without quotes.
      if (operator === '/' && term.word && right.word) throw new UntranslatableError();
      term = toOperation(`${formatTerm(term)} ${operator} ${formatTerm(right)}`);
    }
  }

  #readUnary(): Term {
    const sign = this.#accept(/^[!-]/);
    const term = this.#readPath();
    return sign === undefined ? term : toOperation(sign + formatTerm(term));
  }

  #readPath(): Term {
    let term = this.#readPrimary();
    for (;;) {
      // A missing field is null, so `?.` is not needed.
      if (this.#accept(/^(?:\?\.)?\[/)) {
        const index = formatComparedTerm(term, this.#readExpression());
        this.#expect(/^\]/);
        term = { cel: `${formatTerm(term)}[${index}]`, kind: term.kind };
      } else if (this.#accept(/^\??\./)) {
        term = this.#readMember(term);
      } else {
        return term;
      }
    }
  }

  #readMember(owner: Term): Term {
    const name = this.#expect(namePattern);
    if (this.#accept(/^\(/)) return translateMethod(owner, name, this.#readParameters(name));
    if (name === 'length' && owner.kind === 'call') return translateMethod(owner, name, []);
    const fullName = owner.cel === 'headers' ? this.#readHyphens(name) : this.#readFieldName(name);
    return { cel: formatFieldPath([formatTerm(owner), fullName]), kind: owner.kind };
  }

  #readFieldName(start: string): string {
    const isSubtraction = /^-(?:\d|(?:value|key)[.[]|\w+\()/.test(this.#rest);
    if (isSubtraction) return start;
    const name = this.#readHyphens(start);
    // `value.page-size` is also a valid subtraction.
    if (this.#variables.includes(name.slice(start.length + 1))) throw new UntranslatableError();
    return name;
  }

  #readHyphens(start: string): string {
    let name = start;
    while (hyphenatedPart.test(this.#rest)) name += this.#expect(hyphenatedPart);
    return name;
  }

  /** The variable of a loop is written as `item,`, `item =>` or `(item) =>`. */
  #readParameters(method: string): readonly Term[] {
    const isLoop = /^(?:all|exists|exists_one|map|filter|some|every)$/.test(method);
    const head = isLoop && this.#accept(/^(?:\w+\s*(?:,|=>)|\(\w+\)\s*=>)/);
    if (!head) return this.#readItems(/^\)/);
    const variable = head.replace(/\W/g, '');
    this.#variables.push(variable);
    const body = this.#readItems(/^\)/);
    this.#variables.pop();
    return [{ cel: variable, kind: 'field' }, ...body];
  }

  #readPrimary(): Term {
    const literal = this.#accept(stringPattern) ?? this.#accept(numberPattern);
    if (literal !== undefined) return { cel: literal, kind: 'literal' };
    const typographic = this.#accept(/^(?:“[^”]*”|‘[^’]*’)/);
    if (typographic !== undefined) return { cel: JSON.stringify(typographic.slice(1, -1)), kind: 'literal' };
    if (this.#accept(/^\[/)) {
      const items = this.#readItems(/^\]/);
      if (items.some(({ word }) => word !== undefined)) throw new UntranslatableError();
      return { cel: `[${items.map(formatTerm).join(', ')}]`, kind: 'list' };
    }
    if (!this.#accept(/^\(/)) return this.#readName();
    const inner = this.#readExpression();
    this.#expect(/^\)/);
    return inner.kind === 'operation' ? { cel: `(${inner.cel})`, kind: 'group' } : inner;
  }

  #readName(): Term {
    const name = this.#expect(namePattern);
    if (this.#accept(/^\(/)) return translateFunction(name, this.#readItems(/^\)/));
    if (/^(?:true|false|null)$/i.test(name)) return { cel: name.toLowerCase(), kind: 'literal' };
    if (/^(?:undefined|None|nil)$/.test(name)) return { cel: 'null', kind: 'literal' };
    const word = this.#readHyphens(name);
    if (this.#variables.includes(word)) return { cel: this.#resolveVariable(word), kind: 'field' };
    // These can be a field, a misspelled variable, a variable of the shell, or the current time.
    const isUnclear =
      /^(?:now|today|yesterday|sysdate|current_(?:date|timestamp))$|^\$/i.test(word) ||
      findSimilarName(word, messageVariables) !== undefined ||
      /^\.(?:value|key|headers)\b/.test(this.#rest);
    // Inside a loop, the field can belong to the item or to the message.
    const isLoopField = this.#variables.length > messageVariables.length && /[a-z]/.test(word);
    if (isUnclear || isLoopField) throw new UntranslatableError();
    return { cel: formatFieldPath(['value', word]), kind: 'bareField', word };
  }

  #resolveVariable(name: string): string {
    const isLoopVariable = this.#variables.includes(name, messageVariables.length);
    const startsPath = /^(?:value|key|headers|schema)$/.test(name) && /^\s*\??[.[]/.test(this.#rest);
    if (isLoopVariable || startsPath || !this.#valueFields.includes(name)) return name;
    return `value.${name}`;
  }

  #readItems(end: RegExp): readonly Term[] {
    if (this.#accept(end)) return [];
    const items = [this.#readExpression()];
    while (this.#accept(/^,/)) items.push(this.#readExpression());
    this.#expect(end);
    return items;
  }

  /** Consumes and returns the next token if it matches. */
  #accept(pattern: RegExp): string | undefined {
    const rest = this.#rest.trimStart();
    const token = pattern.exec(rest)?.[0];
    if (token !== undefined) this.#rest = rest.slice(token.length);
    return token;
  }

  #expect(pattern: RegExp): string {
    const token = this.#accept(pattern);
    if (token === undefined) throw new UntranslatableError();
    return token;
  }
}
