/** The `schema` command: lists, prints, registers and checks schemas. It does not connect to a broker. */

import { UsageError } from '../../base/errors.ts';
import { lookUpSource, registerSource } from '../../client/schemas/registerSource.ts';
import { getRegistrationStatus, type RegistrationStatus } from '../../client/schemas/registrationStatus.ts';
import { type RegistryAdmin, RegistryError } from '../../client/schemas/registryService.ts';
import { readSchemaFile } from '../../client/schemas/schemaFile.ts';
import { SchemaError, type SchemaSource } from '../../formats/schema/schema.ts';
import { parseClusterArguments, withRegistry } from '../common/clusterCommand.ts';
import { parseChoice } from '../common/formats.ts';
import { getTerminal, ignoreBrokenPipe, printErrorLines } from '../common/output.ts';
import { formatTable } from '../common/table.ts';
import { schemaDefinition } from '../definitions/adminDefinitions.ts';
import { type OutputFormat, parseCount, printResult, printTables, selectSubcommand } from './subcommands.ts';

const maxVersion = 2 ** 31 - 1;

interface SchemaRequest {
  readonly subject: string;
  readonly file: string;
  readonly version: number | 'latest';
  readonly format: OutputFormat;
}

const subcommands = {
  list: { run: listSubjects, operands: [], options: [] },
  get: { run: printSchema, operands: ['SUBJECT'], options: ['version'] },
  register: { run: registerSchema, operands: ['SUBJECT', 'FILE'], options: [] },
  check: { run: checkSchema, operands: ['SUBJECT', 'FILE'], options: [] },
};

export async function schemaCommand(args: readonly string[]): Promise<number> {
  const parsed = parseClusterArguments(args, schemaDefinition.options);
  const { subcommand, operands } = selectSubcommand('schema', subcommands, parsed);
  const { values } = parsed;
  const [subject = '', file = ''] = operands;
  const version =
    values.version === 'latest' ? undefined : parseCount('--version', values.version, maxVersion);
  const format = parseChoice('--format', values.format, schemaDefinition.options.format);
  const request: SchemaRequest = { subject, file, version: version ?? 'latest', format };
  const isChange = subcommand === subcommands.register;
  return await withRegistry({ ...values, isChange }, (registry) => subcommand.run(registry, request));
}

async function listSubjects(registry: RegistryAdmin, { format }: SchemaRequest): Promise<number> {
  const [subjects, listed] = await Promise.all([registry.subjects(), registry.latestVersions('')]);
  const latestVersions = new Map(listed.map((latest) => [latest.subject, latest]));
  const rows = [];
  for (const subject of subjects.toSorted()) {
    // The list of latest versions omits other contexts, and is incomplete for a large registry.
    const latest = latestVersions.get(subject) ?? (await registry.version(subject, 'latest'));
    if (latest !== undefined)
      rows.push({ subject, version: latest.version, id: latest.id, type: latest.kind });
  }
  const cells = rows.map(({ subject, version, id, type }) => [subject, version, id, type]);
  await printTables(format, rows, [formatTable(['subject', 'version', 'id', 'type'], cells, getTerminal())]);
  return 0;
}

async function printSchema(registry: RegistryAdmin, request: SchemaRequest): Promise<number> {
  const { subject } = request;
  const found = await registry.version(subject, request.version);
  if (found === undefined) {
    const latest = (await registry.versions(subject)).at(-1);
    throw new UsageError(
      latest === undefined
        ? `subject not found: ${subject}. Run "eddy schema list" for the subjects`
        : `${subject} has no version ${request.version}. Its latest version is ${latest}`,
    );
  }
  const { version, id, kind: type, references, text: schema } = found;
  const result = { subject, version, id, type, references, schema };
  const { readableText } = await import('../../formats/schema/kinds.ts');
  const text = readableText({ kind: type, text: schema, references: [] });
  await printResult(request.format, [result], `${text.trimEnd()}\n`);
  return 0;
}

async function registerSchema(registry: RegistryAdmin, request: SchemaRequest): Promise<number> {
  const { subject, file } = request;
  const source = await readSource(registry, request);
  try {
    const existing = await lookUpSource(registry, subject, source);
    const { version, id } = existing ?? (await registerSource(registry, subject, source));
    const outcome = existing ? `${file} is already registered` : `Registered ${file}`;
    const text = `${outcome} as version ${version} of ${subject}, with ID ${id}.\n`;
    await printResult(request.format, [{ subject, version, id, created: existing === undefined }], text);
    return 0;
  } catch (error) {
    if (!(error instanceof RegistryError && error.failure === 'incompatible')) throw error;
    printErrorLines(error.message);
    return 1;
  }
}

async function checkSchema(registry: RegistryAdmin, request: SchemaRequest): Promise<number> {
  ignoreBrokenPipe();
  const { subject, file } = request;
  const status = await getRegistrationStatus(registry, subject, await readSource(registry, request));
  if (status.state === 'unlinked') {
    const missing = status.missing.join(', ');
    throw new UsageError(`${file} cannot be checked until its references are registered: ${missing}`);
  }
  const compatible = status.state !== 'incompatible';
  const reasons = compatible ? [] : status.reasons.map(({ message }) => message);
  const version = status.state === 'new' ? null : status.version;
  const text = [`${file} ${describeStatus(status)}.`, ...reasons.map((reason) => `  ${reason}`), ''];
  const result = { subject, compatible, state: status.state, version, reasons };
  await printResult(request.format, [result], text.join('\n'));
  return compatible ? 0 : 1;
}

function describeStatus(status: RegistrationStatus): string {
  if (status.state === 'new') return `would be the first version of ${status.subject}`;
  if (status.state === 'registered')
    return `is already registered as version ${status.version} of ${status.subject}`;
  return `is ${status.state} with ${status.subject}, whose latest version is ${status.version}`;
}

/**
 * Validates the schema too. Otherwise an invalid file would pass the check of a new subject.
 * @throws {UsageError} if the file is unreadable or invalid
 */
async function readSource(registry: RegistryAdmin, { subject, file }: SchemaRequest): Promise<SchemaSource> {
  const source = await readSchemaFile(file).catch((error: unknown) => {
    throw error instanceof SchemaError ? new UsageError(error.message) : error;
  });
  const { findSchemaProblems } = await import('../../formats/schema/kinds.ts');
  const problems = findSchemaProblems(source);
  const problem = problems.find(({ onlyIfNew }) => !onlyIfNew) ?? problems[0];
  if (problem === undefined || (problem.onlyIfNew && (await lookUpSource(registry, subject, source))))
    return source;
  throw new UsageError(`${file}: ${problem.message}`);
}
