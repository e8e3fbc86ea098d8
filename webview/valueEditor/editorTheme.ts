/** The styles of the value editor. Its colours are variables of the page, so they follow the theme. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const colour = (name: string): string => `var(--vscode-${name})`;
const border = '1px solid var(--vscode-editorWidget-border, var(--line))';
const widget = {
  background: colour('editorWidget-background'),
  color: colour('foreground'),
  fontFamily: colour('font-family'),
};
/** Only the high contrast themes have a foreground for the selection. */
const selected = {
  background: colour('editor-selectionBackground'),
  color: 'var(--vscode-editor-selectionForeground, currentColor)',
};

/** The default underline is a `data:` image, which the content security policy blocks. */
function underline(name: string): Record<string, string> {
  return {
    backgroundImage: 'none',
    textDecoration: `underline wavy ${colour(name)}`,
    textDecorationSkipInk: 'none',
  };
}

export const editorTheme: Extension = [
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.propertyName, color: colour('debugTokenExpression-name') },
      { tag: tags.string, color: colour('debugTokenExpression-string') },
      { tag: tags.number, color: colour('debugTokenExpression-number') },
      { tag: [tags.bool, tags.null], color: colour('debugTokenExpression-boolean') },
    ]),
  ),
  EditorView.theme({
    '&': { height: '100%', color: colour('input-foreground') },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': {
      fontFamily: 'var(--mono)',
      fontSize: 'var(--vscode-editor-font-size, 12px)',
      lineHeight: 'max(18px, 1.25em)',
    },
    '.cm-content': { caretColor: colour('input-foreground') },
    '.cm-content ::selection': selected,
    '.cm-line': { paddingLeft: '2px' },
    '.next-id': { textDecoration: 'underline dotted' },
    '.template, .template *': { color: colour('textLink-foreground') },
    '.cm-content[aria-disabled=true] *': { color: colour('disabledForeground') },
    '.cm-placeholder': { color: colour('input-placeholderForeground') },
    '.cm-specialChar': { color: colour('errorForeground') },
    '.cm-gutters': { background: 'none', border: 'none', color: 'var(--muted)' },
    '.cm-foldPlaceholder': { ...widget, border },
    '&.cm-focused .cm-matchingBracket': { background: 'none', outline: '1px solid var(--muted)' },
    '&.cm-focused .cm-nonmatchingBracket': { background: 'none' },
    '.cm-lintRange-error': underline('editorError-foreground'),
    '.cm-lintRange-warning': underline('editorWarning-foreground'),
    '.cm-searchMatch': { background: 'none', outline: `1px solid ${colour('focusBorder')}` },
    '.cm-searchMatch-selected': { outlineWidth: '2px' },
    '.cm-tooltip': { ...widget, border },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': {
      background: colour('list-activeSelectionBackground'),
      color: colour('list-activeSelectionForeground'),
      outline: '1px dotted var(--vscode-contrastActiveBorder, transparent)',
      outlineOffset: '-1px',
    },
    '.cm-panels': { ...widget, zIndex: 'auto' },
    '.cm-panels-bottom': { borderTop: border },
    '.cm-panel.cm-search label, .cm-textfield, .cm-button': { font: 'inherit', fontSize: '12px' },
    '.cm-panel.cm-search [name=close], .cm-dialog-close': { color: 'inherit' },
    // The editor has one selection, so it cannot select all matches.
    '.cm-search [name=select]': { display: 'none' },
    '.cm-textfield': { background: colour('input-background'), color: colour('input-foreground'), border },
    '.cm-button, .cm-button:active': {
      background: colour('button-secondaryBackground'),
      color: colour('button-secondaryForeground'),
      border,
    },
  }),
];
