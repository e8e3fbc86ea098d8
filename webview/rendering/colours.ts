/**
 * Resolves theme variables to colours for a canvas. A canvas cannot use CSS variables, so they are read again
 * when the theme changes.
 */

/**
 * Returns the value of the first `--vscode-*` variable that the theme defines, or the text colour if it
 * defines none.
 */
export function resolveColour(variables: readonly string[]): string {
  const style = getComputedStyle(document.body);
  const values = variables.map((variable) => style.getPropertyValue(variable).trim());
  return values.find((value) => value !== '') ?? style.color;
}

/** Returns the same colour with the given opacity. */
export function resolveTint(variables: readonly string[], percent: number): string {
  return `color-mix(in srgb, ${resolveColour(variables)} ${percent}%, transparent)`;
}

/**
 * Calls `onChange` when the theme changes. VS Code then rewrites the variables on <html> and the class on
 * <body>.
 */
export function watchTheme(onChange: () => void): void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['style', 'class'] });
  observer.observe(document.body, { attributes: true, attributeFilter: ['class', 'data-vscode-theme-id'] });
}
