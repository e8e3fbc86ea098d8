/**
 * Reads calls, lists, settings and constants out of tokens, as the `Program` that rules are held against.
 * What has an operator in it is unknown, so that no part of a name is taken for a whole one.
 */
import { createCall, createMember, createReference } from '../code/expressionReaders.ts';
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
import { type Lexicon, type Token, tokensOf } from './tokens.ts';

export interface Notation extends Lexicon {
  /** The sign between something and its member. */
  readonly member: RegExp;
  /** A word and the one before it, where a value follows without `=`: `#define TOPIC`. */
  readonly constant?: RegExp;
  /** Types, in languages that write them before a variable. */
  readonly type?: RegExp;
}

/** An expression, and the index of the token after it. */
type Read = readonly [value: Expression, next: number];

/** In tokens: a longer chain of calls is a machine's. */
const longestChain = 300;

export function tokenProgram(text: string, notation: Notation): Omit<Program, 'imports'> {
  const reader = new Reader(notation);
  reader.read(tokensOf(text, notation));
  const { calls, structs, declarations } = reader;
  return { text, calls, structs, declarations };
}

class Reader {
  readonly calls: Call[] = [];
  /** Whatever has keys, by the type `Map`. */
  readonly structs: Mapping[] = [];
  readonly declarations = new Map<string, Declaration[]>();
  readonly #notation: Notation;

  constructor(notation: Notation) {
    this.#notation = notation;
  }

  /** Notes all that the tokens call and declare. @returns what stands between their commas */
  read(tokens: readonly Token[]): readonly Argument[] {
    const parts: Token[][] = [[]];
    for (const token of tokens) {
      if (token.text === ',') parts.push([]);
      else parts.at(-1)?.push(token);
    }
    return parts.filter((part) => part.length > 0).map((part) => this.#part(part));
  }

  #part(tokens: readonly Token[]): Argument {
    const name =
      /^(?:=>?|:)$/.test(tokens[1]?.text ?? '') && !this.#isMember(tokens, 1) ? tokens[0]?.text : undefined;
    const first = name === undefined ? 0 : 2;
    let whole: Expression = unknownValue;
    for (let index = 0; index < tokens.length; ) {
      const [value, next] = this.#chain(tokens, index);
      if (index === first && next === tokens.length) whole = value;
      this.#assign(tokens, index, endsValue(tokens[next]) ? value : unknownValue);
      index = next;
    }
    return { name, value: whole };
  }

  /** Declares the name, if any, that is given the value at the index. */
  #assign(tokens: readonly Token[], index: number, value: Expression): void {
    const [name, sign] = [tokens[index - 2], tokens[index - 1]];
    if (sign === undefined) return;
    if (/^\+?=$/.test(sign.text) && name?.kind === 'word' && !this.#isMember(tokens, index - 3))
      this.#declare(name, { value: sign.text === '=' ? value : unknownValue });
    else if (
      sign.kind === 'word' &&
      !tokens[index]?.beginsLine &&
      this.#notation.constant?.test(`${name?.text} ${sign.text}`)
    )
      this.#declare(sign, { value });
  }

  #declare({ text: name, start, block }: Token, what: Pick<Declaration, 'value' | 'type'>): void {
    const same = this.declarations.get(name) ?? [];
    same.push({ name, from: start, to: block.end, ...what });
    this.declarations.set(name, same);
  }

  /** `producer.send("orders").get()` */
  #chain(tokens: readonly Token[], from: number): Read {
    const isNew = tokens[from]?.text === 'new';
    let index = isNew ? from + 1 : from;
    const first = tokens[index];
    if (first === undefined || first.kind === 'sign') return [unknownValue, index + 1];
    let value = this.#single(first);
    // Elixir's pipe hands over the first argument.
    const piped = tokens[from - 1]?.text === '|>' ? [{ value: unknownValue }] : [];
    const form = tokens[from - 1]?.text === '@' ? 'annotation' : 'call';
    let next: Call['form'] = isNew ? 'new' : form;
    for (index += 1; index < from + longestChain; index += 1) {
      const token = tokens[index];
      if (this.#isMember(tokens, index)) {
        index += 1;
        value = createMember(value, tokens[index]?.text ?? '', first.start);
      } else if (token?.text === '(' && !token.beginsLine) {
        value = this.#call(
          createCall(value, [...piped, ...this.read(token.inside)], first.start, next),
          token,
        );
        next = 'call';
      } else break;
    }
    return this.#variable(value, tokens, index) ?? [value, index];
  }

  #call(call: Call, { inside: [name], block }: Token): Call {
    this.calls.push(call);
    // Erlang's `-define(TOPIC, <<"orders">>)`.
    if (simpleName(call.callee) === 'define' && name?.kind === 'word')
      this.#declare({ ...name, block }, { value: call.arguments[1]?.value });
    return call;
  }

  /** What follows a type: `Consumer reader`, `string topic("orders")`, `vector topics{"orders"}`. */
  #variable(before: Expression, tokens: readonly Token[], index: number): Read | undefined {
    const type = simpleName(before) ?? '';
    const [name, given] = [tokens[index], tokens[index + 1]];
    if (name?.kind !== 'word' || name.beginsLine || !this.#notation.type?.test(type)) return undefined;
    if (given?.kind !== 'group') {
      this.#declare(name, { type });
      return undefined;
    }
    const value =
      given.text === '('
        ? this.#call(createCall(before, this.read(given.inside), name.start), given)
        : this.#single(given);
    this.#declare(name, { type, value });
    return [unknownValue, index + 2];
  }

  #single({ kind, text, start, inside }: Token): Expression {
    if (kind === 'word') return createReference(text, start);
    if (kind === 'text') return literal(text, start);
    if (kind !== 'group') return unknownValue;
    const parts = this.read(inside);
    const entries = parts.flatMap(({ name, value }) => (name === undefined ? [] : [{ key: name, value }]));
    if (entries.length === 0) return { kind: 'sequence', items: parts.map(({ value }) => value) };
    const mapping: Mapping = { kind: 'mapping', type: 'Map', entries, offset: start };
    this.structs.push(mapping);
    return mapping;
  }

  #isMember(tokens: readonly Token[], index: number): boolean {
    return tokens[index + 1]?.kind === 'word' && this.#notation.member.test(tokens[index]?.text ?? '');
  }
}

function endsValue(next: Token | undefined): boolean {
  if (next === undefined || next.text === ';') return true;
  return next.beginsLine && (next.kind === 'word' || next.kind === 'group' || next.text === '@');
}

/**
 * One with escapes, or with something filled in, is no name. Groovy fills nothing in between single quotes.
 */
function literal(written: string, at: number): Expression {
  const [, before = '', quote, value = ''] = /^(<*(["']))(.*)\2/.exec(written) ?? [];
  if (value.includes('\\') || (quote === '"' && /\$|#\{/.test(value))) return unknownValue;
  const start = at + before.length;
  return { kind: 'text', value, start, end: start + value.length };
}
