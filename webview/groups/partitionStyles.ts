/**
 * The style of each partition in all views. It combines a colour, a dash pattern and a marker, so that colour
 * is never the only cue. Styles repeat after six partitions, and the number next to the marker distinguishes
 * them.
 */
import { html, type SVGTemplateResult, svg, type TemplateResult } from 'lit-html';

export interface PartitionStyle {
  /** A `--vscode-*` variable, followed by fallbacks for themes that do not define it. */
  readonly hue: readonly string[];
  /** The dash and gap lengths in pixels. Empty for a solid line. */
  readonly dash: readonly number[];
  /** The line width in pixels. */
  readonly width: number;
}

/**
 * The second style is orange. It prefers the theme's colour for class icons, because `charts.orange` is
 * translucent in VS Code's default themes. Red and yellow are reserved for errors and warnings.
 */
const styles: readonly PartitionStyle[] = [
  { hue: ['--vscode-charts-blue'], dash: [], width: 1.5 },
  { hue: ['--vscode-symbolIcon-classForeground', '--vscode-charts-orange'], dash: [6, 3], width: 1.5 },
  { hue: ['--vscode-charts-purple'], dash: [1.5, 3], width: 2 },
  { hue: ['--vscode-charts-green'], dash: [10, 3, 2, 3], width: 1.5 },
  { hue: ['--vscode-terminal-ansiCyan'], dash: [12, 4], width: 1.5 },
  { hue: ['--vscode-terminal-ansiBrightMagenta'], dash: [2, 2, 6, 2], width: 1.5 },
];

const shapes: readonly SVGTemplateResult[] = [
  svg`<circle cx="5" cy="5" r="4"></circle>`,
  svg`<rect x="1.3" y="1.3" width="7.4" height="7.4"></rect>`,
  svg`<path d="M5 .8L9.5 9h-9z"></path>`,
  svg`<path d="M5 .2L9.8 5L5 9.8L.2 5z"></path>`,
  svg`<path d="M5 9.2L.5 1h9z"></path>`,
  svg`<path d="M.2 7.5a4.8 5.5 0 0 1 9.6 0z"></path>`,
];

export function getPartitionStyle(partition: number): PartitionStyle {
  return styles[partition % styles.length] ?? { hue: ['--vscode-charts-foreground'], dash: [], width: 1.5 };
}

/** Returns the CSS class that sets a partition's colour and dash pattern. */
export function getPartitionClass(partition: number): string {
  return `p${partition % styles.length}`;
}

/**
 * Renders a partition's 10 px marker. It is decorative, because the number next to it identifies the
 * partition.
 */
export function renderPartitionMarker(partition: number): TemplateResult {
  return html`<svg class="mark ${getPartitionClass(partition)}" viewBox="0 0 10 10" aria-hidden="true">
    ${shapes[partition % shapes.length]}
  </svg>`;
}
