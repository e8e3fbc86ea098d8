/**
 * The registry as a function: a request and the state in, a response and records for `_schemas` out. It
 * changes nothing itself.
 */
import { SchemaError } from '../schema/schema.ts';
import type { Call, Outcome } from './call.ts';
import { deleteSubject, deleteVersion } from './deleting.ts';
import { deleteLevel, getLevel, setLevel } from './levels.ts';
import { schemaTypes } from './model.ts';
import {
  byId,
  byVersion,
  describing,
  listReferrers,
  listSubjects,
  listSubjectsOfId,
  listVersions,
  listVersionsOfId,
  textOf,
} from './reading.ts';
import { Refusal } from './refusal.ts';
import { byText, checkAgainstVersion, checkForSubject, register } from './registering.ts';
import { Schemas, type SchemaTools } from './schemas.ts';
import type { Store } from './store.ts';

export interface RegistryRequest {
  readonly method: string;
  /** Still encoded: a subject may contain `%2F`. */
  readonly path: string;
  readonly query: ReadonlyMap<string, string>;
  readonly body: string;
}

type Handler = (call: Call) => Outcome;

const always =
  (response: unknown): Handler =>
  () => ({ response });

const routes: Readonly<Record<string, Readonly<Record<string, Handler>>>> = {
  '/': { GET: always({}) },
  '/contexts': { GET: always(['.']) },
  '/mode': { GET: always({ mode: 'READWRITE' }) },
  '/mode/*': { GET: always({ mode: 'READWRITE' }) },
  '/config': { GET: getLevel, PUT: setLevel, DELETE: deleteLevel },
  '/config/*': { GET: getLevel, PUT: setLevel, DELETE: deleteLevel },
  '/subjects': { GET: listSubjects },
  '/subjects/*': { POST: describing(byText), DELETE: deleteSubject },
  '/subjects/*/versions': { GET: listVersions, POST: register },
  '/subjects/*/versions/*': { GET: describing(byVersion), DELETE: deleteVersion },
  '/subjects/*/versions/*/schema': { GET: textOf(byVersion) },
  '/subjects/*/versions/*/referencedby': { GET: listReferrers },
  '/schemas/types': { GET: always(schemaTypes) },
  '/schemas/guids/*': { GET: describing(byId) },
  '/schemas/ids/*': { GET: describing(byId) },
  '/schemas/ids/*/schema': { GET: textOf(byId) },
  '/schemas/ids/*/subjects': { GET: listSubjectsOfId },
  '/schemas/ids/*/versions': { GET: listVersionsOfId },
  '/compatibility/subjects/*/versions': { POST: checkForSubject },
  '/compatibility/subjects/*/versions/*': { POST: checkAgainstVersion },
};

/** Whether `handle` may have to parse a schema. */
export function needsTools({ method, query }: RegistryRequest): boolean {
  return method === 'POST' || query.has('format');
}

/** @param tools required where `needsTools` says so @throws {Refusal} */
export function handle(request: RegistryRequest, store: Store, tools: SchemaTools | undefined): Outcome {
  const { handler, parameters } = route(request);
  try {
    return handler({ ...request, store, parameters, schemas: new Schemas(store, tools) });
  } catch (error) {
    throw error instanceof SchemaError
      ? new Refusal('invalidSchema', `Invalid schema: ${error.message}`)
      : error;
  }
}

function route({ method, path }: RegistryRequest): { handler: Handler; parameters: readonly string[] } {
  const segments = segmentsOf(path);
  for (const [pattern, handlers] of Object.entries(routes)) {
    const parts = segmentsOf(pattern);
    const fits = (part: string, index: number): boolean => part === '*' || part === segments[index];
    if (parts.length !== segments.length || !parts.every(fits)) continue;
    const handler = handlers[method];
    if (handler === undefined) throw new Refusal('noMethod', 'HTTP 405 Method Not Allowed');
    return { handler, parameters: segments.filter((_, index) => parts[index] === '*').map(decode) };
  }
  // Newer clients ask for `/associations` first, and rely on this response.
  throw new Refusal('noRoute', 'HTTP 404 Not Found');
}

/** A base URL that ends with a slash makes some clients send two. */
function segmentsOf(path: string): readonly string[] {
  return path.replace(/^\/+|\/$/g, '').split('/');
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw new Refusal('badRequest', `'${segment}' is not a valid part of a URL. Write % as %25.`);
  }
}
