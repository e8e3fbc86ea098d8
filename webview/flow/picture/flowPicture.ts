/** Renders a graph of services and topics. Nodes and labels are HTML buttons above an SVG of the arrows. */
import { computed } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { repeat } from 'lit-html/directives/repeat.js';
import { iconButton } from '../../controls/controls.ts';
import { renderLoading } from '../../controls/emptyState.ts';
import { icon } from '../../controls/icons.ts';
import { clusterLifetime, pageLifetime } from '../../page/lifetime.ts';
import { inlineStyle } from '../../rendering/inlineStyle.ts';
import { island } from '../../rendering/island.ts';
import { isNarrowWindow } from '../../rendering/windowSize.ts';
import { numbers } from '../../state/state.ts';
import { flow, flowPath, headline, stoppedBoxes } from '../flowState.ts';
import type { FlowLayout, Size } from './flowLayout.ts';
import { LayoutQueue } from './layoutQueue.ts';
import { edgeKey, findNeighbourhood, listFocusStops, nodeKey } from './navigation.ts';
import * as focus from './pictureFocus.ts';
import { limitGraph, omitOwnPublisher, type PictureGraph, toLayoutRequest } from './pictureGraph.ts';
import { type PictureContext, renderArrow, renderLabel, renderNode } from './pictureItems.ts';
import { findRevealedNodeId, followWorstProblem, revealStart } from './pictureScroll.ts';
import { runLayoutWorker } from './runLayoutWorker.ts';

/** The height that the toolbars and the smallest table take. */
const reservedHeight = 260;
const scrollBarHeight = 16;

const givenGraph = pageLifetime.signal(omitOwnPublisher({ nodes: [], edges: [] }));
const drawnGraph = computed(() => limitGraph(givenGraph.value));
/** The visible size of the picture, to which the overview is scaled. It is undefined until it is measured. */
const visibleSize = pageLifetime.signal<Size | undefined>(undefined);
/** True after Zoom to fit. Otherwise, the picture has its full size and scrolls. */
const isOverview = clusterLifetime.signal(false);
const layouts = new LayoutQueue(runLayoutWorker);
const resizeObserver = pageLifetime.variable<ResizeObserver | undefined>(undefined);
const textContext = pageLifetime.variable<CanvasRenderingContext2D | null | undefined>(undefined);

/** The picture is an island, so that hovering does not render the rest of the view. */
export function flowPicture(graph: PictureGraph): TemplateResult {
  givenGraph.value = omitOwnPublisher(graph);
  layouts.request({ ...toLayoutRequest(drawnGraph.peek(), measureName), isVertical: isNarrowWindow.value });
  return html`<div class="flow-picture-frame">${island(renderPicture)}</div>`;
}

function renderPicture(): TemplateResult {
  const { layout, error } = layouts.state.value;
  if (layout !== undefined) return renderLayout(layout);
  return html`${renderNotice(error)}<div class="flow-picture" aria-busy=${error === undefined}>${error === undefined ? renderLoading() : nothing}</div>`;
}

function renderLayout(layout: FlowLayout): TemplateResult {
  const markedIds = flowPath.value?.nodeIds ?? [];
  const problemId = findRevealedNodeId(headline.value?.problems ?? [], layout.nodes, markedIds);
  const problemKey = problemId === undefined ? undefined : nodeKey(problemId);
  const path = markedIds.join();
  followWorstProblem({ layout, problemKey, path, isOverview: isOverview.value });
  // A picture takes space from the table only if its whole height then fits.
  const canFit = layout.height <= window.innerHeight - reservedHeight;
  const preferredHeight = canFit ? layout.height + scrollBarHeight : 0;
  const fittingScale = getFittingScale(layout, visibleSize.value ?? layout);
  const scale = isOverview.value ? fittingScale : 1;
  return html`${renderNotice(undefined)}
    <div class="flow-picture ${scale > fittingScale ? 'flow-scrolling' : ''}" ${inlineStyle({ height: `${preferredHeight}px` })} ${ref(observeSize)}>
      ${renderDrawing(drawnGraph.value, layout, scale)}
    </div>
    ${fittingScale < 1 ? renderZoomButton() : nothing}`;
}

function getFittingScale({ width, height }: Size, space: Size): number {
  return Math.floor(1_000 * Math.min(1, space.width / width, space.height / height)) / 1_000;
}

function renderZoomButton(): TemplateResult {
  const button = iconButton({
    icon: isOverview.value ? 'zoom-in' : 'zoom-out',
    label: isOverview.value ? l10n.t('Zoom to a readable size') : l10n.t('Zoom to fit'),
    onPress: () => {
      isOverview.value = !isOverview.value;
    },
  });
  return html`<div class="flow-zoom">${button}</div>`;
}

function renderNotice(error: string | undefined): TemplateResult | typeof nothing {
  if (error !== undefined) {
    const text = l10n.t('Eddy could not lay out the picture: {0}. The table lists all groups.', error);
    return html`<p class="flow-picture-notice warn" role="alert">${icon('warning')} ${text}</p>`;
  }
  const [given, drawn] = [givenGraph.value, drawnGraph.value];
  if (drawn.nodes.length === given.nodes.length && drawn.edges.length === given.edges.length) return nothing;
  const text = l10n.t(
    'The picture is limited to {0} of {1} services and topics and {2} of {3} arrows, problems first. Use the filter to see the others.',
    ...[drawn.nodes, given.nodes, drawn.edges, given.edges].map(({ length }) => numbers.value.count(length)),
  );
  return html`<p class="flow-picture-notice muted">${icon('info')} ${text}</p>`;
}

/** While the next layout is computed, `layout` lacks the new nodes and edges, and they are not drawn yet. */
function renderDrawing(graph: PictureGraph, layout: FlowLayout, scale: number): TemplateResult {
  const stops = listFocusStops(graph, layout);
  const tabStop = focus.findTabStop(stops);
  focus.preserveFocus(tabStop);
  const context = createContext(graph, tabStop?.key);
  const nodes = withGeometry(graph.nodes, layout.nodes);
  const edges = withGeometry(graph.edges, layout.edges);
  return html`<div
    class="flow-drawing ${context.highlighted.size > 1 ? 'flow-highlighting' : ''}"
    role="toolbar"
    aria-orientation=${layout.isVertical ? 'vertical' : 'horizontal'}
    aria-label=${l10n.t('Services and topics. The arrow keys move along the flow.')}
    ${inlineStyle({ width: `${layout.width}px`, height: `${layout.height}px`, zoom: String(scale), '--scale': String(scale) })}
    ${ref(revealStart)}
    @pointerover=${focus.onPointerOver}
    @pointerleave=${focus.onPointerLeave}
    @focusin=${(event: FocusEvent) => focus.onFocusIn(event, stops)}
    @focusout=${focus.onFocusOut}
    @keydown=${(event: KeyboardEvent) => focus.onKeyDown(event, stops, layout.isVertical)}
  >
    <svg width=${layout.width} height=${layout.height} aria-hidden="true">
      ${repeat(edges, getId, ([edge, route]) => renderArrow(edge, route, context))}
    </svg>
    ${repeat(nodes, getId, ([node, box]) => renderNode(node, box, context))}
    ${repeat(edges, getId, ([edge, { label }]) => (label ? renderLabel(edge, { ...label, ...layout.labelSize }, context) : nothing))}
  </div>`;
}

function createContext(graph: PictureGraph, tabStop: string | undefined): PictureContext {
  const activeItem = focus.getActiveItem();
  const { nodeIds = [], edgeIds = [] } = flowPath.value ?? {};
  return {
    tabStop,
    highlighted: activeItem === undefined ? new Set() : findNeighbourhood(graph.edges, activeItem),
    marked: new Set([...nodeIds.map(nodeKey), ...edgeIds.map(edgeKey)]),
    publishedTopics: givenGraph.value.publishedTopics,
    canCreateTopics: flow.value?.canCreateTopics ?? false,
    stoppedBoxes: stoppedBoxes.value,
    nodesById: new Map(graph.nodes.map((node) => [node.id, node])),
  };
}

function withGeometry<Item extends { readonly id: string }, Geometry>(
  items: readonly Item[],
  geometries: ReadonlyMap<string, Geometry>,
): (readonly [Item, Geometry])[] {
  return items.flatMap((item) => {
    const geometry = geometries.get(item.id);
    return geometry === undefined ? [] : [[item, geometry] as const];
  });
}

function getId([{ id }]: readonly [{ readonly id: string }, unknown]): string {
  return id;
}

function observeSize(picture: Element | undefined): void {
  resizeObserver.value?.disconnect();
  if (picture === undefined) {
    queueMicrotask(focus.clearActiveItem);
    return;
  }
  // A new scale changes the observed height, which is an error within the observer's callback.
  resizeObserver.value = new ResizeObserver(() =>
    requestAnimationFrame(() => {
      // The height includes the horizontal scroll bar, which disappears when the picture fits.
      const { height } = picture.getBoundingClientRect();
      if (height > 0) visibleSize.value = { width: picture.clientWidth, height };
    }),
  );
  resizeObserver.value.observe(picture);
}

function measureName(name: string): number {
  if (textContext.value === undefined) {
    textContext.value = document.createElement('canvas').getContext('2d');
    if (textContext.value !== null)
      textContext.value.font = `600 13px ${getComputedStyle(document.body).fontFamily}`;
  }
  return textContext.value?.measureText(name).width ?? 0;
}
