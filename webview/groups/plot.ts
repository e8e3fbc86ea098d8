/**
 * Draws time series with uPlot on a canvas that fills its element. Axes and text are HTML on top of it, so
 * that they stay readable and follow the theme.
 */
import uPlot from 'uplot';
import { resolveColour, resolveTint } from '../rendering/colours.ts';

export interface PlotLine {
  readonly values: readonly (number | null)[];
  /** `--vscode-*` variables. The first one that the theme defines is used. */
  readonly hue: readonly string[];
  readonly dash: readonly number[];
  readonly width: number;
  /** The opacity, in percent, of the area below the line. */
  readonly fill?: number;
}

interface PlotData {
  /** Seconds since the epoch. */
  readonly x: readonly number[];
  readonly lines: readonly PlotLine[];
  /** The ends of the time axis, in seconds. */
  readonly from: number;
  readonly to: number;
  readonly top: number;
}

export class Plot {
  readonly element: HTMLElement;
  readonly #onResize: ((width: number, height: number) => void) | undefined;
  #chart: uPlot | undefined;
  #data: PlotData | undefined;
  #styleKey = '';

  /** `onResize` receives the new size in pixels. */
  constructor(onResize?: (width: number, height: number) => void) {
    this.#onResize = onResize;
    this.element = document.createElement('div');
    this.element.className = 'canvas';
    this.element.setAttribute('aria-hidden', 'true');
    new ResizeObserver(() => this.#fit()).observe(this.element);
  }

  /** Draws new data. The chart is rebuilt only if the line styles or the theme have changed. */
  draw(data: PlotData, theme: number): void {
    this.#data = data;
    const styleKey = JSON.stringify([theme, data.lines.map((line) => [line.hue, line.dash])]);
    if (this.#chart === undefined || styleKey !== this.#styleKey) {
      this.#styleKey = styleKey;
      this.#rebuild(data);
    } else {
      this.#chart.setData(toAlignedData(data), false);
      this.#rescale(data);
    }
  }

  #rebuild(data: PlotData): void {
    this.#chart?.destroy();
    const { clientWidth: width, clientHeight: height } = this.element;
    this.#chart = new uPlot(buildOptions(data, width, height), toAlignedData(data), this.element);
    this.#rescale(data);
  }

  #rescale({ from, to, top }: PlotData): void {
    this.#chart?.batch(() => {
      this.#chart?.setScale('x', { min: from, max: to });
      this.#chart?.setScale('y', { min: 0, max: top });
    });
  }

  #fit(): void {
    const { clientWidth: width, clientHeight: height } = this.element;
    if (width > 0 && height > 0) {
      this.#chart?.setSize({ width, height });
      if (this.#data !== undefined) {
        this.#rescale(this.#data);
      }
      this.#onResize?.(width, height);
    }
  }
}

function buildOptions(data: PlotData, width: number, height: number): uPlot.Options {
  const lines = data.lines.map(
    (line): uPlot.Series => ({
      stroke: resolveColour(line.hue),
      width: line.width,
      dash: [...line.dash],
      spanGaps: false,
      points: { show: false },
      ...(line.fill === undefined ? {} : { fill: resolveTint(line.hue, line.fill) }),
    }),
  );
  return {
    width: Math.max(1, width),
    height: Math.max(1, height),
    padding: [0, 0, 0, 0],
    cursor: { show: false },
    legend: { show: false },
    axes: [{ show: false }, { show: false }],
    scales: { x: { time: false, auto: false }, y: { auto: false } },
    series: [{}, ...lines],
  };
}

function toAlignedData(data: PlotData): uPlot.AlignedData {
  return [data.x, ...data.lines.map((line) => line.values)].map((column) => [...column]) as uPlot.AlignedData;
}
