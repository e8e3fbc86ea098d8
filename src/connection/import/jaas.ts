/** `sasl.jaas.config`: a login module and its options, in the syntax of Java's JAAS. Pure. */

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
  /** Without the package, e.g. `PlainLoginModule`. */
  readonly name: string;
  readonly options: ReadonlyMap<string, string>;
}

/**
 * Takes what Java refuses, too, where it can mean but one thing: quotes around everything, and those of a
 * word processor.
 * @returns undefined when the text is no login module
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

/** The same text from its parts: Spring has them one by one. */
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

/** Java also takes up to three octal digits for a character. */
function unquote(text: string): string {
  if (/^[“”„‘’‚]./.test(text)) return text.slice(1, -1);
  if (!/^["']/.test(text)) return text;
  return text
    .slice(1, -1)
    .replaceAll(/\\(?:([0-3]?[0-7]{1,2})|(.))/gs, (_, octal: string | undefined, letter = '') =>
      octal === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(Number.parseInt(octal, 8)),
    );
}
