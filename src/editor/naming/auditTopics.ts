/**
 * The Audit Topic Names command. It checks every topic on the selected cluster and opens a report that can be
 * saved or copied. The check runs in slices, so that the extension host stays responsive.
 */

import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { explainIncompleteList } from '../../base/kafka/completeness.ts';
import { auditNames, type NamingAudit } from '../../formats/naming/audit.ts';
import { type AuditFormat, type AuditSource, exportAudit } from '../../formats/naming/auditExport.ts';
import { formatAuditReport } from '../../formats/naming/auditReport.ts';
import type { NamingPolicy } from '../../formats/naming/policy.ts';
import type { Handlers } from '../commands/register.ts';
import type { TargetOf } from '../commands/targets.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { withProgress } from '../common/progress.ts';
import { pick } from '../common/quickInputs.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';
import { showsUtc, timeZoneOptions } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { Conventions } from './conventions.ts';

const scheme = 'eddy-audit';
/** The maximum time for which one slice blocks the event loop. */
const sliceMs = 8;

interface StoredAudit {
  readonly audit: NamingAudit;
  readonly source: AuditSource;
}

/** Provides the audit commands and the report documents. */
export class TopicAudits implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #conventions: Conventions;
  /** The latest report for each cluster, by document path. */
  readonly #reports = new Map<string, StoredAudit>();
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#changed.event;
  readonly commands = {
    'eddy.naming.audit': (target) => this.#run(target),
    'eddy.naming.exportAudit': (uri) => this.#export(uri),
  } satisfies Handlers;

  constructor(conventions: Conventions) {
    this.#conventions = conventions;
    this.#disposables.addAll(
      this.#changed,
      vscode.workspace.registerTextDocumentContentProvider(scheme, this),
    );
  }

  provideTextDocumentContent({ path }: vscode.Uri): string {
    const report = this.#reports.get(path);
    if (report === undefined)
      return `${vscode.l10n.t('This report is no longer available. Run Audit Topic Names again.')}\n`;
    const { audit, source } = report;
    const { language } = vscode.env;
    const timeFormat = new Intl.DateTimeFormat(language, {
      dateStyle: 'long',
      timeStyle: showsUtc() ? 'long' : 'short', // The long style includes the time zone.
      ...timeZoneOptions(),
    });
    const header = {
      cluster: source.cluster,
      time: timeFormat.format(new Date(source.at)),
      template: source.convention.template,
      completeness: source.completeness,
    };
    return formatAuditReport(audit, header, vsCodeDialogs.l10n);
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  async #run({ service }: TargetOf<'cluster'>): Promise<void> {
    const cluster = service.profile.name;
    const { topics, completeness } = await service.metadata();
    const names = topics.map(({ name }) => name);
    const rules = {
      ...this.#conventions.topicRules,
      originOf: (name: string) => this.#conventions.getOrigin(name),
    };
    const audit = await auditWithProgress(names, rules, cluster);
    if (audit === undefined) return;
    const { convention } = rules;
    // The audit knows only the cluster's topics, but suggestions must also differ from the workspace's.
    const audited = audit.names.map((item) => ({
      ...item,
      findings: this.#conventions.makeUnique(item.name, item.findings, names),
    }));
    await this.#show({
      audit: { ...audit, names: audited },
      source: { cluster, at: new Date().toISOString(), convention, completeness },
    });
  }

  async #show(report: StoredAudit): Promise<void> {
    const title = vscode.l10n.t('Topic Names on {0}', report.source.cluster).replaceAll('/', '∕');
    const uri = vscode.Uri.from({ scheme, path: `/${title}.md` });
    this.#reports.set(uri.path, report);
    this.#changed.fire(uri);
    await showTextDocument(await vscode.workspace.openTextDocument(uri), { preview: false });
  }

  async #export(argument: unknown): Promise<void> {
    const uri = argument instanceof vscode.Uri ? argument : vscode.window.activeTextEditor?.document.uri;
    const report = uri === undefined ? undefined : this.#reports.get(uri.path);
    if (report === undefined) {
      void showNotice(
        'info',
        vscode.l10n.t('This report is no longer available. Run Audit Topic Names again.'),
      );
      return;
    }
    // CSV has no place for this note.
    const placeholder = explainIncompleteList('topics', report.source.completeness, vscode.l10n) ?? '';
    const choice = await pick<{ readonly format: 'csv' | 'json'; readonly isSaved: boolean }>(
      [
        { label: vscode.l10n.t('Save as CSV…'), value: { format: 'csv', isSaved: true } },
        { label: vscode.l10n.t('Save as JSON…'), value: { format: 'json', isSaved: true } },
        { label: vscode.l10n.t('Copy as CSV'), value: { format: 'csv', isSaved: false } },
        { label: vscode.l10n.t('Copy as JSON'), value: { format: 'json', isSaved: false } },
      ],
      { title: vscode.l10n.t('Save or copy the results for all topic names'), placeholder },
    );
    if (choice === undefined) return;
    const text = exportAudit(report.audit, report.source, choice.format);
    if (choice.isSaved) await save(text, choice.format, report.source.cluster);
    else await copy(text, report.audit.names.length);
  }
}

/** Returns undefined if the user cancels. */
function auditWithProgress(
  names: readonly string[],
  rules: NamingPolicy,
  cluster: string,
): Promise<NamingAudit | undefined> {
  const title = vscode.l10n.t('Checking topic names on {1} ({0} in total)', names.length, cluster);
  return withProgress(title, async (signal, progress) => {
    const task = auditNames(names, rules);
    // The audit takes two steps for each name.
    const increment = 100 / (2 * Math.max(1, names.length));
    while (!signal.aborted) {
      const deadline = performance.now() + sliceMs;
      let steps = 0;
      while (performance.now() < deadline) {
        const step = task.next();
        if (step.done === true) return step.value;
        steps += 1;
      }
      progress.report({ message: '', increment: steps * increment });
      await yieldToEventLoop();
    }
    return undefined;
  });
}

async function save(text: string, format: AuditFormat, cluster: string): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const file = `topic-names-${cluster.replace(/[^\p{L}\p{N}]+/gu, '-')}.${format}`;
  const uri = await vscode.window.showSaveDialog({
    filters: format === 'json' ? { JSON: ['json'] } : { CSV: ['csv'] },
    ...(folder === undefined ? {} : { defaultUri: vscode.Uri.joinPath(folder, file) }),
  });
  if (uri === undefined) return;
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(text));
  showStatus(vscode.l10n.t('Saved {0}', vscode.workspace.asRelativePath(uri)));
}

async function copy(text: string, nameCount: number): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  showStatus(vscode.l10n.t('Topic names copied: {0}', nameCount));
}
