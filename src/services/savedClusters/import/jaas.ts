/** Parses and writes `sasl.jaas.config`: a login module and its options in Java's JAAS syntax. */

const optionName = /[\w.-]+|"[^"]*"/.source;
const optionValue = [
  /"(?:\\.|[^"\\])*"/, // Double quotes
  /'(?:\\.|[^'\\])*'/, // Single quotes
  /[“”„][^“”]*[“”]|[‘’‚][^‘’]*[‘’]/, // Typographic quotes
  /[^\s;]+/, // Unquoted
]
  .map(({ source }) => source)
  .join('|');

export interface LoginModule {
  /** The class name without its package, e.g. `PlainLoginModule`. */
  readonly name: string;
  readonly options: ReadonlyMap<string, string>;
}

/**
 * Also accepts unambiguous input that Java rejects: quotes around the whole text, and typographic quotes.
 * @returns undefined if the text is not a login module
 */
export function readJaas(text: string): LoginModule | undefined {
  const [, module, rest = ''] =
    /^\s*["']?([\w.$]+)["']?\s+(?:required|requisite|sufficient|optional)\b(.*)$/is.exec(text) ?? [];
  if (module === undefined) return undefined;
  const options = new Map<string, string>();
  const option = new RegExp(String.raw`\s*(${optionName})\s*=\s*(${optionValue})|\s*;`, 'gy');
  for (let match = option.exec(rest); match?.[1] !== undefined; match = option.exec(rest)) {
    options.set(unquote(match[1]), unquote(match[2] ?? ''));
  }
  return { name: module.split('.').at(-1) ?? module, options };
}

/** Builds the JAAS text from a module and its options, which Spring configures separately. */
export function writeJaas(module: string, options: ReadonlyMap<string, string>): string {
  const formatted = [...options].map(([name, value]) => ` ${name}="${value.replaceAll(/["\\]/g, '\\$&')}"`);
  return `${module} required${formatted.join('')};`;
}

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** An escape sequence can also have up to three octal digits, as in Java. */
export function unquote(text: string): string {
  if (/^[“”„‘’‚]./.test(text)) return text.slice(1, -1);
  if (!/^["']/.test(text)) return text;
  return text
    .slice(1, -1)
    .replaceAll(/\\(?:([0-3]?[0-7]{1,2})|(.))/gs, (_, octal: string | undefined, letter = '') =>
      octal === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(Number.parseInt(octal, 8)),
    );
}
