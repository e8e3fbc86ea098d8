/**
 * Routes registry requests. The registry is a pure function from a request and the state to a response and
 * records for `_schemas`.
 */
import { SchemaError } from '../../formats/schema/schema.ts';
import { deleteConfig, getConfig, updateConfig } from './configHandlers.ts';
import { deleteSubject, deleteVersion } from './deleteHandlers.ts';
import type { HandlerContext, HandlerResult, RegistryQuery } from './handlerContext.ts';
import { schemaTypes } from './model.ts';
import {
  findById,
  findByMetadata,
  findByVersion,
  listContexts,
  listReferrers,
  listSchemas,
  listSubjects,
  listSubjectsOfId,
  listVersions,
  listVersionsOfId,
  respondWithSchemaText,
  respondWithVersion,
} from './readHandlers.ts';
import { checkAgainstVersion, checkForSubject, findBySchemaText, register } from './registerHandlers.ts';
import { RegistryApiError } from './registryApiError.ts';
import type { RegistryStore } from './registryStore.ts';
import { SchemaInspector, type SchemaTools } from './schemaInspector.ts';

export interface RegistryRequest {
  readonly method: string;
  /** Not yet URL-decoded, because a subject may contain `%2F`. */
  readonly path: string;
  readonly query: RegistryQuery;
  readonly body: string;
}

type Handler = (context: HandlerContext) => HandlerResult;

const respondWith =
  (response: unknown): Handler =>
  () => ({ response });

const routes: Readonly<Record<string, Readonly<Record<string, Handler>>>> = {
  '/': { GET: respondWith({}) },
  '/contexts': { GET: listContexts },
  '/mode': { GET: respondWith({ mode: 'READWRITE' }) },
  '/mode/*': { GET: respondWith({ mode: 'READWRITE' }) },
  '/config': { GET: getConfig, PUT: updateConfig, DELETE: deleteConfig },
  '/config/*': { GET: getConfig, PUT: updateConfig, DELETE: deleteConfig },
  '/subjects': { GET: listSubjects },
  '/subjects/*': { POST: respondWithVersion(findBySchemaText), DELETE: deleteSubject },
  '/subjects/*/metadata': { GET: respondWithVersion(findByMetadata) },
  '/subjects/*/versions': { GET: listVersions, POST: register },
  '/subjects/*/versions/*': { GET: respondWithVersion(findByVersion), DELETE: deleteVersion },
  '/subjects/*/versions/*/schema': { GET: respondWithSchemaText(findByVersion) },
  '/subjects/*/versions/*/referencedby': { GET: listReferrers },
  '/schemas': { GET: listSchemas },
  '/schemas/types': { GET: respondWith(schemaTypes) },
  '/schemas/guids/*': { GET: respondWithVersion(findById) },
  '/schemas/ids/*': { GET: respondWithVersion(findById) },
  '/schemas/ids/*/schema': { GET: respondWithSchemaText(findById) },
  '/schemas/ids/*/subjects': { GET: listSubjectsOfId },
  '/schemas/ids/*/versions': { GET: listVersionsOfId },
  '/compatibility/subjects/*/versions': { POST: checkForSubject },
  '/compatibility/subjects/*/versions/*': { POST: checkAgainstVersion },
};

/** Returns true if handling the request may require parsing a schema. */
export function needsSchemaTools({ method, query }: RegistryRequest): boolean {
  return method === 'POST' || query.has('format');
}

/**
 * @param tools required if `needsSchemaTools` returns true
 * @throws {RegistryApiError}
 */
export function handleRegistryRequest(
  request: RegistryRequest,
  store: RegistryStore,
  tools: SchemaTools | undefined,
): HandlerResult {
  const { handler, parameters } = matchRoute(request);
  try {
    return handler({ ...request, store, parameters, schemas: new SchemaInspector(store, tools) });
  } catch (error) {
    throw error instanceof SchemaError
      ? new RegistryApiError('invalidSchema', `Invalid schema: ${error.message}`)
      : error;
  }
}

function matchRoute({ method, path }: RegistryRequest): { handler: Handler; parameters: readonly string[] } {
  const segments = splitPath(path);
  for (const [pattern, handlers] of Object.entries(routes)) {
    const parts = splitPath(pattern);
    const matches = (part: string, index: number): boolean => part === '*' || part === segments[index];
    if (parts.length !== segments.length || !parts.every(matches)) continue;
    const handler = handlers[method];
    if (handler === undefined) throw new RegistryApiError('noMethod', 'HTTP 405 Method Not Allowed');
    return { handler, parameters: segments.filter((_, index) => parts[index] === '*').map(decodeSegment) };
  }
  // Newer clients request `/associations` first and depend on this exact response.
  throw new RegistryApiError('noRoute', 'HTTP 404 Not Found');
}

/** Ignores extra leading slashes, which some clients send if the base URL ends with a slash. */
function splitPath(path: string): readonly string[] {
  return path.replace(/^\/+|\/$/g, '').split('/');
}

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw new RegistryApiError('badRequest', `'${segment}' is not a valid part of a URL. Write % as %25.`);
  }
}
