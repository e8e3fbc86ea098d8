/**
 * Shows registered schemas as read-only documents and diffs. The URI includes the registry's URL, because IDs
 * are valid only within one registry.
 */
import * as vscode from 'vscode';
import type { RegisteredSchema, RegistryAdmin } from '../../client/schemas/registryService.ts';
import { schemaFileName } from '../../client/schemas/schemaNames.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { showDiff, showTextDocument } from '../common/openEditor.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';
import { findSchema, type SchemaSelector, type SubjectSelector, toSchemaSelector } from './findSchema.ts';

const scheme = 'eddy-schema';

export class SchemaDocuments implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #clusters: ClusterAccess;
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  readonly #registration: vscode.Disposable;

  readonly onDidChange = this.#changed.event;

  constructor(clusters: ClusterAccess) {
    this.#clusters = clusters;
    this.#registration = vscode.workspace.registerTextDocumentContentProvider(scheme, this);
  }

  async provideTextDocumentContent({ query }: vscode.Uri): Promise<string> {
    const address: { readonly url: string } = JSON.parse(query);
    const registry = this.#clusters.current?.registry;
    if (registry?.url !== address.url)
      throw new Error(
        vscode.l10n.t(
          'This schema is in the registry {0}. Start or select its cluster, and try again.',
          address.url,
        ),
      );
    return await formatRegisteredSchema(registry, await findSchema(registry, toSchemaSelector(address)));
  }

  async open(registry: RegistryAdmin, selector: SchemaSelector): Promise<void> {
    await showTextDocument(await this.#load(registry, selector));
  }

  /**
   * Compares a version, by default the latest, with the previous one or with one that the user selects. The
   * older version is on the left.
   */
  async compare(
    registry: RegistryAdmin,
    selector: SubjectSelector,
    compareWith: 'previous' | 'selected',
  ): Promise<void> {
    const { subject } = selector;
    const load = registry.versions(subject).then((all) => all.toSorted((a, b) => b - a));
    const versions = await (compareWith === 'selected' ? loadForPrompt(load) : load);
    if (versions === undefined) return;
    const version = selector.version ?? versions[0] ?? 0;
    const otherVersions = versions.filter((candidate) =>
      compareWith === 'previous' ? candidate < version : candidate !== version,
    );
    if (otherVersions.length === 0 && versions.length > 1)
      return void showNotice(
        'info',
        vscode.l10n.t('Version {0} is the oldest version of {1}.', version, subject),
      );
    if (otherVersions.length === 0)
      return void showNotice('info', vscode.l10n.t('{0} has no other version to compare with.', subject));
    const otherVersion =
      compareWith === 'previous' || otherVersions.length === 1
        ? otherVersions[0]
        : await pickVersion(version, otherVersions);
    if (otherVersion === undefined) return;
    const older = Math.min(version, otherVersion);
    const newer = Math.max(version, otherVersion);
    const uris = await Promise.all([
      this.#load(registry, { subject, version: older }),
      this.#load(registry, { subject, version: newer }),
    ]);
    await showDiff(...uris, `${subject} v${older} ↔ v${newer}`);
  }

  async compareFile(registry: RegistryAdmin, selector: SchemaSelector, file: vscode.Uri): Promise<void> {
    await showDiff(await this.#load(registry, selector), file);
  }

  dispose(): void {
    this.#registration.dispose();
    this.#changed.dispose();
  }

  async #load(registry: RegistryAdmin, selector: SchemaSelector): Promise<vscode.Uri> {
    const schema = { ...selector, ...(await findSchema(registry, selector)) };
    const path = `/${schemaFileName(schema, schema.version === undefined ? '' : `.v${schema.version}`)}`;
    const uri = vscode.Uri.from({
      scheme,
      path,
      query: JSON.stringify({ url: registry.url, ...toSchemaSelector(schema) }),
    });
    // Invalidate the cached text. After a cluster restarts without its data, the same IDs and versions can
    // refer to other schemas.
    this.#changed.fire(uri);
    const document = await vscode.workspace.openTextDocument(uri);
    if (schema.kind === 'AVRO' && document.languageId === 'plaintext')
      await vscode.languages.setTextDocumentLanguage(document, 'json');
    return uri;
  }
}

/** Returns the schema's text, formatted for reading. */
export async function formatRegisteredSchema(
  registry: RegistryAdmin,
  schema: RegisteredSchema,
): Promise<string> {
  const { readableText } = await import('../../formats/schema/kinds.ts');
  return readableText(await registry.loadSource(schema));
}

async function pickVersion(version: number, otherVersions: readonly number[]): Promise<number | undefined> {
  const items = otherVersions.map((other) => ({ label: vscode.l10n.t('Version {0}', other), value: other }));
  return await pick(items, { title: vscode.l10n.t('Compare version {0} with', version) });
}
