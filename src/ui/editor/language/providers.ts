/**
 * Completion, hover, folding and the outline of `.kafka` files: the answers of `kafkaFile/service/` in VS
 * Code's types.
 */

import * as vscode from 'vscode';
import { complete, shouldTriggerCompletion, triggerCharacters } from '../../../kafkaFile/service/complete.ts';
import { contextAt } from '../../../kafkaFile/service/cursorContext.ts';
import { getHover } from '../../../kafkaFile/service/hover.ts';
import {
  dataNeededForCompletion,
  dataNeededForHover,
  type LocalizableText,
} from '../../../kafkaFile/service/serviceData.ts';
import { getFoldingRanges, getOutline, type OutlineItem } from '../../../kafkaFile/service/structure.ts';
import type { CompletionSuggestion } from '../../../kafkaFile/service/suggestion.ts';
import { topicLinks } from '../../code/topicHover.ts';
import { languageId, parseDocument } from '../../common/blocks.ts';
import { spanToRange } from '../../common/openBlock.ts';
import type { KafkaFileDependencies } from '../dependencies.ts';
import type { WorkspaceEnvironments } from '../environments.ts';
import type { LensOwner } from '../lensOwner.ts';
import { FactFinder } from './factFinder.ts';

export function registerLanguage(
  dependencies: KafkaFileDependencies,
  environments: WorkspaceEnvironments,
  owner: LensOwner,
): vscode.Disposable {
  const finder = new FactFinder(dependencies, environments);
  const { languages } = vscode;
  return vscode.Disposable.from(
    finder,
    languages.registerCompletionItemProvider(
      languageId,
      {
        provideCompletionItems: (document, position, _token, { triggerCharacter }) =>
          owner.isOurs ? completionAt(document, position, triggerCharacter, finder) : undefined,
      },
      ...triggerCharacters,
    ),
    languages.registerHoverProvider(languageId, {
      provideHover: (document, position) => (owner.isOurs ? hoverAt(document, position, finder) : undefined),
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
        getOutline(parseDocument(document)).map((item) => symbolOf(document, item)),
    }),
  );
}

async function completionAt(
  document: vscode.TextDocument,
  position: vscode.Position,
  trigger: string | undefined,
  finder: FactFinder,
): Promise<vscode.CompletionList | undefined> {
  const context = contextAt(parseDocument(document), document.offsetAt(position));
  if (trigger !== undefined && !shouldTriggerCompletion(context, trigger)) return undefined;
  const { facts, isLate } = await finder.find(document.uri, context, dataNeededForCompletion(context));
  // The document may have changed meanwhile, and the editor expects ranges in the text that it asked about.
  const at = (offset: number) => position.translate(0, offset - context.offset);
  const items = complete(context, facts).map((suggestion, index) =>
    itemOf(suggestion, new vscode.Range(at(suggestion.span.start), at(suggestion.span.end)), index),
  );
  return new vscode.CompletionList(items, isLate);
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

function itemOf(suggestion: CompletionSuggestion, range: vscode.Range, index: number): vscode.CompletionItem {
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
    ...(documentation && { documentation: translated(documentation) }),
    ...(retriggers && { command: { title: '', command: 'editor.action.triggerSuggest' } }),
  };
}

async function hoverAt(
  document: vscode.TextDocument,
  position: vscode.Position,
  finder: FactFinder,
): Promise<vscode.Hover | undefined> {
  const context = contextAt(parseDocument(document), document.offsetAt(position));
  const { facts } = await finder.find(document.uri, context, dataNeededForHover(context), hoverPatience);
  const found = getHover(context, facts);
  if (found === undefined) return undefined;
  const text = new vscode.MarkdownString();
  for (const sentence of found.sentences) {
    // `appendText` makes each blank a no-break space, so that a sentence would not wrap.
    text.appendMarkdown(`${translated(sentence).replace(/[!-/:-@[-`{-~]/g, '\\$&')}\n\n`);
  }
  if (found.code !== undefined) text.appendCodeblock(found.code, 'text');
  const { topic } = facts;
  const links = topic?.layout !== undefined && topic.isSelected ? [topicLinks(topic.name)] : [];
  return new vscode.Hover([text, ...links], spanToRange(document, found.span));
}

/** In milliseconds. A hover says that it is loading, and holds up nothing. */
const hoverPatience = 5000;

const symbolKinds: Readonly<Record<OutlineItem['kind'], keyof typeof vscode.SymbolKind>> = {
  producer: 'Event',
  consumer: 'Interface',
  variable: 'Variable',
  step: 'Function',
};

function symbolOf(document: vscode.TextDocument, item: OutlineItem): vscode.DocumentSymbol {
  const range = spanToRange(document, item);
  const kind = vscode.SymbolKind[symbolKinds[item.kind]];
  return new vscode.DocumentSymbol(item.name, item.detail, kind, range, range.with({ end: range.start }));
}

function translated([template, ...values]: LocalizableText): string {
  return vscode.l10n.t(template, ...values);
}
