/**
 * Builds a `Program` from tokens by reading calls, lists, settings and constants. An expression with an
 * operator, such as `"orders-" + region`, has an unknown value. This ensures that part of a name is never
 * mistaken for a whole name.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import {
  type Argument,
  type Call,
  type Declaration,
  type Expression,
  type Mapping,
  type Program,
  simpleName,
  unknownValue,
} from '../code/program.ts';
import { createCall, createMember, createReference } from '../code/syntax/expressionReaders.ts';
import { type Lexicon, type Token, tokenise } from './tokens.ts';

export interface TokenSyntax extends Lexicon {
  /** The member access operator. */
  readonly member: RegExp;
  /** Matches the two words that declare a constant without `=`, as in `#define TOPIC`. */
  readonly constant?: RegExp;
  /** Matches type names, in languages that write the type before a variable. */
  readonly type?: RegExp;
}

/** An expression, and the index of the token after it. */
type ParseResult = readonly [value: Expression, next: number];

/** A longer call chain occurs only in generated code. */
const maxChainTokens = 300;

export function buildTokenProgram(text: string, syntax: TokenSyntax): Omit<Program, 'imports'> {
  const reader = new TokenReader(syntax);
  reader.read(tokenise(text, syntax));
  const { calls, structs, declarations } = reader;
  return { conditionOffsets: new Map(), text, calls, structs, declarations };
}

class TokenReader {
  readonly calls: Call[] = [];
  /** All literals with key-value pairs. They get the type `Map`, so that rules for structs can match them. */
  readonly structs: Mapping[] = [];
  readonly declarations = new Map<string, Declaration[]>();
  readonly #syntax: TokenSyntax;

  constructor(syntax: TokenSyntax) {
    this.#syntax = syntax;
  }

  /** Records the calls and declarations in the tokens, and returns their comma-separated items. */
  read(tokens: readonly Token[]): readonly Argument[] {
    const parts: Token[][] = [[]];
    for (const token of tokens) {
      if (token.text === ',') parts.push([]);
      else parts.at(-1)?.push(token);
    }
    return parts.filter((part) => part.length > 0).map((part) => this.#readArgument(part));
  }

  #readArgument(tokens: readonly Token[]): Argument {
    const name =
      /^(?:=>?|:)$/.test(tokens[1]?.text ?? '') && !this.#isMember(tokens, 1) ? tokens[0]?.text : undefined;
    const first = name === undefined ? 0 : 2;
    let argumentValue: Expression = unknownValue;
    for (let index = 0; index < tokens.length;) {
      const [value, next] = this.#readChain(tokens, index);
      if (index === first && next === tokens.length) argumentValue = value;
      this.#declareAssignment(tokens, index, endsValue(tokens[next]) ? value : unknownValue);
      index = next;
    }
    return { name, value: argumentValue };
  }

  /** If the value at `index` is assigned to a variable or constant, declares that variable or constant. */
  #declareAssignment(tokens: readonly Token[], index: number, value: Expression): void {
    const [name, previous] = [tokens[index - 2], tokens[index - 1]];
    if (previous === undefined) return;
    if (/^\+?=$/.test(previous.text) && name?.kind === 'word' && !this.#isMember(tokens, index - 3))
      this.#declare(name, { value: previous.text === '=' ? value : unknownValue });
    else if (
      previous.kind === 'word' &&
      !tokens[index]?.startsLine &&
      this.#syntax.constant?.test(`${name?.text} ${previous.text}`)
    )
      this.#declare(previous, { value });
  }

  #declare({ text: name, start, block }: Token, properties: Pick<Declaration, 'value' | 'type'>): void {
    addTo(this.declarations, name, { name, from: start, to: block.end, ...properties });
  }

  /** Reads a chain of members and calls: `producer.send("orders").get()`. */
  #readChain(tokens: readonly Token[], from: number): ParseResult {
    const isNew = tokens[from]?.text === 'new';
    let index = isNew ? from + 1 : from;
    const first = tokens[index];
    if (first === undefined || first.kind === 'sign') return [unknownValue, index + 1];
    let value = this.#readToken(first);
    // Elixir's pipe operator supplies the first argument.
    const pipedArguments = tokens[from - 1]?.text === '|>' ? [{ value: unknownValue }] : [];
    const form = tokens[from - 1]?.text === '@' ? 'annotation' : 'call';
    let nextCallForm: Call['form'] = isNew ? 'new' : form;
    for (index += 1; index < from + maxChainTokens; index += 1) {
      const token = tokens[index];
      if (this.#isMember(tokens, index)) {
        index += 1;
        value = createMember(value, tokens[index]?.text ?? '', first.start);
      } else if (token?.text === '(' && !token.startsLine) {
        value = this.#recordCall(
          createCall(value, [...pipedArguments, ...this.read(token.children)], first.start, nextCallForm),
          token,
        );
        nextCallForm = 'call';
      } else break;
    }
    return this.#readTypedVariable(value, tokens, index) ?? [value, index];
  }

  #recordCall(call: Call, { children: [name], block }: Token): Call {
    this.calls.push(call);
    // Erlang's `-define(TOPIC, <<"orders">>)`.
    if (simpleName(call.callee) === 'define' && name?.kind === 'word')
      this.#declare({ ...name, block }, { value: call.arguments[1]?.value });
    return call;
  }

  /**
   * Reads the declaration after a type: `Consumer reader`, `string topic("orders")`,
   * `vector topics{"orders"}`.
   */
  #readTypedVariable(
    typeExpression: Expression,
    tokens: readonly Token[],
    index: number,
  ): ParseResult | undefined {
    const type = simpleName(typeExpression) ?? '';
    const [name, initializer] = [tokens[index], tokens[index + 1]];
    if (name?.kind !== 'word' || name.startsLine || !this.#syntax.type?.test(type)) return undefined;
    if (initializer?.kind !== 'group') {
      this.#declare(name, { type });
      return undefined;
    }
    const value =
      initializer.text === '('
        ? this.#recordCall(
            createCall(typeExpression, this.read(initializer.children), name.start),
            initializer,
          )
        : this.#readToken(initializer);
    this.#declare(name, { type, value });
    return [unknownValue, index + 2];
  }

  #readToken({ kind, text, start, children }: Token): Expression {
    if (kind === 'word') return createReference(text, start);
    if (kind === 'text') return readLiteral(text, start);
    if (kind !== 'group') return unknownValue;
    const parts = this.read(children);
    const entries = parts.flatMap(({ name, value }) => (name === undefined ? [] : [{ key: name, value }]));
    if (entries.length === 0) return { kind: 'sequence', items: parts.map(({ value }) => value) };
    const mapping: Mapping = { kind: 'mapping', type: 'Map', entries, offset: start };
    this.structs.push(mapping);
    return mapping;
  }

  #isMember(tokens: readonly Token[], index: number): boolean {
    return tokens[index + 1]?.kind === 'word' && this.#syntax.member.test(tokens[index]?.text ?? '');
  }
}

function endsValue(next: Token | undefined): boolean {
  if (next === undefined || next.text === ';') return true;
  return next.startsLine && (next.kind === 'word' || next.kind === 'group' || next.text === '@');
}

/**
 * Reads a string literal. One with escapes or interpolation is unknown. Groovy does not interpolate in single
 * quotes.
 */
function readLiteral(raw: string, offset: number): Expression {
  const [, openingQuote = '', quote, value = ''] = /^(<*(["']))(.*)\2/.exec(raw) ?? [];
  if (value.includes('\\') || (quote === '"' && /\$|#\{/.test(value))) return unknownValue;
  const start = offset + openingQuote.length;
  return { kind: 'text', value, start, end: start + value.length };
}
