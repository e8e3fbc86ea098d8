/**
 * Which clients a subscription to metrics is for (KIP-714): `client_id=app.*`, with an expression for the
 * whole of what a client says.
 */
import { RE2JS } from 're2js';

/** What a client may be known by. */
export type ClientAttributes = Readonly<Record<string, string | undefined>>;

interface ClientPattern {
  readonly attribute: string;
  readonly expression: RE2JS;
}

const patternSyntax =
  /^\s*(client_(?:instance_id|id|software_name|software_version|source_address|source_port))\s*=([^=]+)$/;

/** @returns undefined when the text is no pattern */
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
