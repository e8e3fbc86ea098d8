/**
 * Adapts the `.kafka` language service to VS Code's providers for completion, hover, folding and the outline.
 */

import * as vscode from 'vscode';
import {
  getCompletions,
  shouldTriggerCompletion,
  triggerCharacters,
} from '../../../formats/kafkaFile/service/complete.ts';
import { getCursorContext } from '../../../formats/kafkaFile/service/cursorContext.ts';
import { getHover } from '../../../formats/kafkaFile/service/hover.ts';
import {
  dataNeededForCompletion,
  dataNeededForHover,
  type LocalizableText,
} from '../../../formats/kafkaFile/service/serviceData.ts';
import {
  getFoldingRanges,
  getOutline,
  type OutlineItem,
} from '../../../formats/kafkaFile/service/structure.ts';
import type { CompletionSuggestion } from '../../../formats/kafkaFile/service/suggestion.ts';
import { topicLinks } from '../../code/topicHover.ts';
import { languageId, parseDocument } from '../../common/blocks.ts';
import { escapeMarkdown } from '../../common/escapeMarkdown.ts';
import { spanToRange } from '../../common/openBlock.ts';
import type { KafkaFileDependencies } from '../dependencies.ts';
import type { WorkspaceEnvironments } from '../environments.ts';
import type { LensOwner } from '../lensOwner.ts';
import { LanguageDataLoader } from './languageDataLoader.ts';

export function registerLanguage(
  dependencies: KafkaFileDependencies,
  environments: WorkspaceEnvironments,
  lensOwner: LensOwner,
): vscode.Disposable {
  const loader = new LanguageDataLoader(dependencies, environments);
  const { languages } = vscode;
  return vscode.Disposable.from(
    loader,
    languages.registerCompletionItemProvider(
      languageId,
      {
        provideCompletionItems: (document, position, _token, { triggerCharacter }) =>
          lensOwner.isEddy ? provideCompletions(document, position, triggerCharacter, loader) : undefined,
      },
      ...triggerCharacters,
    ),
    languages.registerHoverProvider(languageId, {
      provideHover: (document, position) =>
        lensOwner.isEddy ? provideHover(document, position, loader) : undefined,
    }),
    languages.registerFoldingRangeProvider(languageId, {
      provideFoldingRanges: (document) =>
        getFoldingRanges(parseDocument(document)).map((span) => {
          const { start, end } = spanToRange(document, span);
          return new vscode.FoldingRange(start.line, end.line);
        }),
    }),
    languages.registerDocumentSymbolProvider(languageId, {
      provideDocumentSymbols: (document) =>
        getOutline(parseDocument(document)).map((item) => toDocumentSymbol(document, item)),
    }),
  );
}

async function provideCompletions(
  document: vscode.TextDocument,
  position: vscode.Position,
  trigger: string | undefined,
  loader: LanguageDataLoader,
): Promise<vscode.CompletionList | undefined> {
  const context = getCursorContext(parseDocument(document), document.offsetAt(position));
  if (trigger !== undefined && !shouldTriggerCompletion(context, trigger)) return undefined;
  const { data, timedOut } = await loader.load(document.uri, context, dataNeededForCompletion(context));
  // The document may have changed while the data was loading. VS Code expects ranges that refer to the text
  // at the time of the request.
  const toPosition = (offset: number) => position.translate(0, offset - context.offset);
  const items = getCompletions(context, data).map((suggestion, index) =>
    toCompletionItem(
      suggestion,
      new vscode.Range(toPosition(suggestion.span.start), toPosition(suggestion.span.end)),
      index,
    ),
  );
  return new vscode.CompletionList(items, timedOut);
}

const itemKinds: Readonly<Record<CompletionSuggestion['kind'], keyof typeof vscode.CompletionItemKind>> = {
  keyword: 'Keyword',
  property: 'Property',
  value: 'EnumMember',
  name: 'Reference',
  file: 'File',
  function: 'Function',
  variable: 'Variable',
  field: 'Field',
};

function toCompletionItem(
  suggestion: CompletionSuggestion,
  range: vscode.Range,
  index: number,
): vscode.CompletionItem {
  const {
    label,
    kind,
    detail = '',
    documentation,
    insertText = label,
    filterText = label,
    retriggers,
  } = suggestion;
  return {
    label: { label, description: detail },
    kind: vscode.CompletionItemKind[itemKinds[kind]],
    range,
    insertText,
    filterText,
    sortText: String(index).padStart(6, '0'),
    ...(documentation && { documentation: localize(documentation) }),
    ...(retriggers && { command: { title: '', command: 'editor.action.triggerSuggest' } }),
  };
}

async function provideHover(
  document: vscode.TextDocument,
  position: vscode.Position,
  loader: LanguageDataLoader,
): Promise<vscode.Hover | undefined> {
  const context = getCursorContext(parseDocument(document), document.offsetAt(position));
  const { data } = await loader.load(document.uri, context, dataNeededForHover(context), hoverTimeoutMs);
  const result = getHover(context, data);
  if (result === undefined) return undefined;
  const text = new vscode.MarkdownString();
  for (const sentence of result.sentences) text.appendMarkdown(`${escapeMarkdown(localize(sentence))}\n\n`);
  if (result.code !== undefined) text.appendCodeblock(result.code, 'text');
  const { topic } = data;
  const links = topic?.layout !== undefined && topic.isSelected ? [topicLinks(topic.name)] : [];
  return new vscode.Hover([text, ...links], spanToRange(document, result.span));
}

/**
 * A hover can wait longer than completion, because it shows a loading indicator and does not block typing.
 */
const hoverTimeoutMs = 5000;

const symbolKinds: Readonly<Record<OutlineItem['kind'], keyof typeof vscode.SymbolKind>> = {
  producer: 'Event',
  consumer: 'Interface',
  variable: 'Variable',
  step: 'Function',
};

function toDocumentSymbol(document: vscode.TextDocument, item: OutlineItem): vscode.DocumentSymbol {
  const range = spanToRange(document, item);
  const kind = vscode.SymbolKind[symbolKinds[item.kind]];
  return new vscode.DocumentSymbol(item.name, item.detail, kind, range, range.with({ end: range.start }));
}

function localize([template, ...values]: LocalizableText): string {
  return vscode.l10n.t(template, ...values);
}
