/**
 * What people and input methods type in place of what the language asks for: full-width letters, other blanks
 * and quotes, capitals, a "=" for the ":", a letter too many. It only recognises; whether a line is meant so
 * is decided elsewhere.
 */

/** The same text with the plain character for each that looks like it; no offset changes. */
export function plain(text: string): string {
  return text.replace(
    /[\u00a0\u200b-\u200d\u2013\u2014\u2018-\u201f\u2060\u2236\u3000\ufe55\ufeff-\uff5e]/g,
    (one) => {
      if (one >= '\uff01') return String.fromCharCode(one.charCodeAt(0) - 0xfee0);
      if (/[\u2013\u2014]/.test(one)) return '-';
      if (/[\u2018-\u201b]/.test(one)) return "'";
      if (/[\u201c-\u201f]/.test(one)) return '"';
      return /[\u2236\ufe55]/.test(one) ? ':' : ' ';
    },
  );
}

/** A line that looks like `name: value`. */
export interface NamedLine {
  readonly name: string;
  readonly value: string;
  /** Behind the separator. */
  readonly end: number;
}

const namedLine = /^\s*["'`]?([a-z][a-z0-9]*(?:[ _-][a-z]+)?)["'`]?\s*[:=]/i;

export function readNamedLine(line: string): NamedLine | undefined {
  const match = namedLine.exec(plain(line.slice(0, 100)));
  const [written, name] = match ?? [];
  if (written === undefined || name === undefined) return undefined;
  return { name, value: line.slice(written.length).trim(), end: written.length };
}

/** Which of the names is meant, and whether it is the name itself but for its spelling. */
export function meantName<Name extends string>(
  written: string,
  names: readonly Name[],
): { readonly name: Name; readonly isCertain: boolean } | undefined {
  const letters = (text: string): string => text.toLowerCase().replace(/[ _-]/g, '');
  const typed = letters(written);
  const same = names.find((name) => letters(name) === typed);
  if (same !== undefined) return { name: same, isCertain: true };
  const near = names.find((name) => isSlip(typed, letters(name)));
  return near === undefined ? undefined : { name: near, isCertain: false };
}

/**
 * One letter too many, too few or another; or two that have changed places. Short words are too near to
 * others.
 */
function isSlip(typed: string, name: string): boolean {
  let at = 0;
  while (at < name.length && typed[at] === name[at]) at += 1;
  const [rest, wanted] = [typed.slice(at), name.slice(at)];
  const isSwapped =
    rest[0] === wanted[1] && rest[1] === wanted[0] && rest.length > 1 && rest.slice(2) === wanted.slice(2);
  const isOther = rest.slice(1) === wanted.slice(1) || rest.slice(1) === wanted || rest === wanted.slice(1);
  return isSwapped || (isOther && name.length > 4);
}
