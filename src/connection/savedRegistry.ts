/** The schema registry of a cluster that the user has added: what is kept of it in the open, and how its URL is read. Pure. */
import { unescape as unescapeUrl } from 'node:querystring';

export interface RegistryAddress {
  /** Without credentials and without a slash at its end. */
  readonly url: string;
  readonly login?: { readonly username: string; readonly password: string };
}

/** `user:password@` is taken out of the URL. Undefined when the text is no URL of HTTP or HTTPS. */
export function parseRegistryUrl(text: string): RegistryAddress | undefined {
  if (!/^\s*https?:\/\//i.test(text) || !URL.canParse(text)) return undefined;
  const { origin, pathname, search, hash, username, password } = new URL(text);
  // A password with a slash in it would otherwise be kept as a path.
  if (`${pathname}${search}${hash}`.includes('@')) return undefined;
  const url = origin + pathname.replace(/\/+$/, '');
  return username === ''
    ? { url }
    : { url, login: { username: unescapeUrl(username), password: unescapeUrl(password) } };
}
