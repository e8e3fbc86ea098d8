/** A mock of a registry with contexts. It serves the read routes for a fixed list of schemas on loopback. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import type { SubjectReference } from '../../../../src/client/schemas/registryService.ts';

export interface StoredSchema {
  readonly subject: string;
  readonly id: number;
  readonly schema: string;
  readonly schemaType?: string;
  readonly references?: readonly SubjectReference[];
}

/** Every subject has only version 1. */
export class ContextRegistry {
  /** The decoded path and query of each request. */
  readonly requests: string[] = [];
  /** Returns an error code with which to reject a request. */
  reject: (request: string) => number | undefined = () => undefined;
  /** Omits the subject from the response for an ID, as older registries do. */
  omitsSubject = false;
  readonly schemas: StoredSchema[];
  readonly #server = createServer(({ url = '' }, response) => {
    this.requests.push(decodeURIComponent(url));
    const code = this.reject(decodeURIComponent(url));
    const body = code === undefined ? this.#respond(new URL(url, 'http://127.0.0.1')) : undefined;
    const errorCode = code ?? 40403;
    response.writeHead(body === undefined ? Number(String(errorCode).slice(0, 3)) : 200, {
      connection: 'close',
    });
    response.end(JSON.stringify(body ?? { error_code: errorCode, message: 'Rejected' }));
  });

  constructor(schemas: readonly StoredSchema[]) {
    this.schemas = [...schemas];
  }

  async start(): Promise<RegistryClient> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return new RegistryClient({ url: `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}` });
  }

  close(): void {
    this.#server.close();
  }

  #respond({ pathname, searchParams }: URL): unknown {
    const [, resource, name, id, detail] = pathname.split('/').map(decodeURIComponent);
    const versions = this.schemas.map((schema) => ({ ...schema, version: 1 }));
    if (resource === 'subjects')
      return name === undefined
        ? versions.map(({ subject }) => subject)
        : versions.find(({ subject }) => subject === name);
    if (name === undefined)
      return versions.filter(
        ({ subject }) => split(subject).context === (searchParams.get('subjectPrefix') ?? ''),
      );
    const withId = versions.filter((schema) => String(schema.id) === id);
    const scope = searchParams.get('subject') ?? '';
    const match =
      withId.find(({ subject }) => subject === scope) ??
      withId.find(({ subject }) => split(subject).name === scope) ??
      withId.find(({ subject }) => split(subject).context === (split(scope).context === '' ? '' : scope));
    if (detail === 'versions')
      return match && withId.filter(({ subject }) => split(subject).context === split(match.subject).context);
    return match && this.omitsSubject ? { ...match, subject: undefined } : match;
  }
}

function split(subject: string): { readonly context: string; readonly name: string } {
  const end = subject.lastIndexOf(':') + 1;
  return { context: subject.slice(0, end), name: subject.slice(end) };
}
