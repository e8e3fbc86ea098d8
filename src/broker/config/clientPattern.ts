/**
 * Which clients a subscription to metrics is for (KIP-714): `client_id=app.*`, with an expression for the
 * whole of what a client says.
 */
import { RE2JS } from 're2js';

/** What a client may be known by. */
export type ClientFacts = Readonly<Record<string, string | undefined>>;

interface ClientPattern {
  readonly fact: string;
  readonly expression: RE2JS;
}

const form =
  /^\s*(client_(?:instance_id|id|software_name|software_version|source_address|source_port))\s*=([^=]+)$/;

/** @returns undefined when the text is no pattern */
export function clientPattern(text: string): ClientPattern | undefined {
  const [, fact, expression] = form.exec(text) ?? [];
  if (fact === undefined || expression === undefined) return undefined;
  try {
    return { fact, expression: RE2JS.compile(expression.trim()) };
  } catch {
    return undefined;
  }
}

export function matchesClient(text: string, client: ClientFacts): boolean {
  const pattern = clientPattern(text);
  const value = pattern && client[pattern.fact];
  return value !== undefined && pattern?.expression.matches(value) === true;
}
