/**
 * The patterns that select clients for a metrics subscription (KIP-714), such as `client_id=app.*`. The
 * expression must match the whole attribute value.
 */
import { RE2JS } from 're2js';

/** The attributes of a client that a pattern can match. */
export type ClientAttributes = Readonly<Record<string, string | undefined>>;

interface ClientPattern {
  readonly attribute: string;
  readonly expression: RE2JS;
}

const patternSyntax =
  /^\s*(client_(?:instance_id|id|software_name|software_version|source_address|source_port))\s*=([^=]+)$/;

/** @returns undefined if the text is not a valid pattern */
export function parseClientPattern(text: string): ClientPattern | undefined {
  const [, attribute, expression] = patternSyntax.exec(text) ?? [];
  if (attribute === undefined || expression === undefined) return undefined;
  try {
    return { attribute, expression: RE2JS.compile(expression.trim()) };
  } catch {
    return undefined;
  }
}

export function matchesClient(text: string, client: ClientAttributes): boolean {
  const pattern = parseClientPattern(text);
  const value = pattern && client[pattern.attribute];
  return value !== undefined && pattern?.expression.matches(value) === true;
}
