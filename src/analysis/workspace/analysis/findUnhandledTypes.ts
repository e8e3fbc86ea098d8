/**
 * Finds the classes that are published to a topic whose listener has no `@KafkaHandler` for them. It reports
 * a bug, so every doubt gives no result.
 */
import { setImmediate } from 'node:timers/promises';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import type { CodeLocation, DeclaredPayload } from '../../../formats/messages/shape/declaredPayload.ts';
import { hashWord, hasWord } from '../../scan/code/wordSet.ts';
import { ClassIndex } from '../../scan/payload/jvm/classIndex.ts';
import { isAbstract, listClasses } from '../../scan/payload/jvm/jvmClass.ts';
import type { SourceWorkspace, TopicSite } from '../../scan/payload/payloadType.ts';
import { describeError } from '../files/walk.ts';
import type { Grammars } from './grammars.ts';
import type { LocatedUse } from './locatedName.ts';
import { readPayloads, readSources, type ScannedFiles } from './payloadWorkspace.ts';

interface UnhandledType {
  readonly topic: string;
  readonly typeName: string;
  readonly listener: CodeLocation;
  readonly publisher: CodeLocation;
}

export interface UnhandledTypes {
  readonly types: readonly UnhandledType[];
  /** The reason why the check ended early. */
  readonly problem?: string;
}

type Scan = ScannedFiles & { readonly uses: readonly LocatedUse[] };
type ReadSite = (site: TopicSite) => Promise<readonly DeclaredPayload[]>;

const maxSites = 200;

/** Parses no file unless a listener's file mentions `KafkaHandler`. Rejects only after a cancellation. */
export async function findUnhandledTypes(
  scan: Scan,
  grammars: Grammars,
  signal?: AbortSignal,
): Promise<UnhandledTypes> {
  const payloads = new Map<string, readonly DeclaredPayload[]>();
  const read: ReadSite = async (site) => {
    await setImmediate();
    signal?.throwIfAborted();
    const key = JSON.stringify(site);
    if (!payloads.has(key) && payloads.size < maxSites)
      payloads.set(key, await readPayloads(site, scan, grammars));
    return payloads.get(key) ?? [];
  };
  const types: UnhandledType[] = [];
  try {
    for (const listener of listClassListeners(scan))
      types.push(...(await checkListener(listener, read, scan, grammars)));
  } catch (error) {
    signal?.throwIfAborted();
    return { types, problem: describeError(error) };
  }
  if (payloads.size < maxSites) return { types };
  return { types, problem: `only the first ${maxSites} listeners and publishers were read` };
}

function listClassListeners({ uses, files }: Scan): readonly TopicSite[] {
  const listeners = listSites(uses, 'reads');
  const paths = new Set(listeners.map(({ path }) => path));
  const word = hashWord('KafkaHandler');
  const withHandlers = files.filter(
    (file) => file.family === 'jvm' && paths.has(file.path) && hasWord(file.index.words, word),
  );
  return withHandlers.flatMap((file) => listeners.filter(({ path }) => path === file.path));
}

/** A library has one use per service, but only one site. Tests often publish wrong types on purpose. */
function listSites(uses: readonly LocatedUse[], role: TopicSite['role']): readonly TopicSite[] {
  const sites = new Map<string, TopicSite>();
  for (const { name: topic, path, line } of uses.filter((use) => use.role === role))
    if (topic !== '' && !isTestPath(path)) sites.set(`${topic} ${line} ${path}`, { topic, role, path, line });
  return [...sites.values()];
}

async function checkListener(
  listener: TopicSite,
  read: ReadSite,
  scan: Scan,
  grammars: Grammars,
): Promise<readonly UnhandledType[]> {
  const { topic } = listener;
  const publishers = listSites(
    scan.uses.filter(({ name }) => name === topic),
    'writes',
  );
  if (publishers.length === 0) return [];
  const handlers = await read(listener);
  // With another deserializer, the publisher's class does not determine the listener's class.
  const isStrict = handlers.every(
    ({ failsOnOtherTypes, typeId }) => failsOnOtherTypes && typeId?.isIgnored === false,
  );
  if (handlers.length === 0 || !isStrict) return [];
  const found = new Map<string, UnhandledType>();
  for (const site of publishers) {
    for (const published of await read(site)) {
      const { typeName, site: publisher } = published;
      if (found.has(typeName) || handlers.some((handler) => mayHandle(handler, published))) continue;
      if (await readSources(scan, grammars, (workspace) => isExactClass(published, workspace)))
        found.set(typeName, { topic, typeName, listener, publisher });
    }
  }
  return [...found.values()];
}

function mayHandle(handler: DeclaredPayload, published: DeclaredPayload): boolean {
  const header = published.typeId?.values[0];
  if (header === undefined || getClassName(handler) === getClassName(published)) return true;
  return handler.typeId?.values.includes(header) === true;
}

/** Returns false if the published object can be an instance of a subclass, which may have a handler. */
function isExactClass(published: DeclaredPayload, workspace: SourceWorkspace): boolean {
  const index = new ClassIndex(workspace, published.site.path);
  const file = published.declaration && index.readFile(published.declaration.path);
  const declared = file && listClasses(file).find(({ name }) => name === getClassName(published));
  if (declared === undefined || isAbstract(declared)) return false;
  if (declared.kind === 'record') return true;
  const hasSubclass = index
    .findFiles(declared.name, /extends|:/)
    .flatMap(listClasses)
    .flatMap(({ superclass, interfaces }) => [superclass ?? [], interfaces].flat())
    .some((parent) => index.resolve(parent) === declared);
  return !hasSubclass && !workspace.isExhausted;
}

/** Returns `Envelope` for `shop.Envelope<Order>`. */
function getClassName({ typeName }: DeclaredPayload): string {
  return typeName.replace(/[< ].*/s, '').replace(/.*\./, '');
}
