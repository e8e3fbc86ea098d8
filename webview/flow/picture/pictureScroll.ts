/** Scrolls a picture that is larger than its view to the part that matters most. */
import { clusterLifetime } from '../../page/lifetime.ts';
import type { ListedProblem } from '../listProblems.ts';
import { findDensestArea } from './findDensestArea.ts';
import type { FlowLayout } from './flowLayout.ts';
import { getActiveItem, hasLastStop } from './pictureFocus.ts';

interface PictureState {
  readonly layout: FlowLayout;
  readonly isOverview: boolean;
  /** The key of the node that `findRevealedNodeId` returns. */
  readonly problemKey: string | undefined;
  /** The joined node IDs of the marked path. */
  readonly path: string;
}

const tagRoomPx = 16;

const lastState = clusterLifetime.variable<PictureState | undefined>(undefined);
/** The position after the last automatic scroll. Any other position is the user's choice. */
const revealedPosition = clusterLifetime.variable('');
/** Two problems can take turns as the worst one, so each moves the picture only once per layout. */
const revealedKeys = clusterLifetime.variable<readonly (string | undefined)[]>([]);

/** Returns the drawn node with the worst problem on the marked path, or else in the whole picture. */
export function findRevealedNodeId(
  problems: readonly ListedProblem[],
  drawnIds: Pick<ReadonlySet<string>, 'has'>,
  markedIds: readonly string[],
): string | undefined {
  const nodeIds = problems
    .filter(({ isNote }) => !isNote)
    .flatMap(({ nodeId }) => nodeId ?? [])
    .filter((nodeId) => drawnIds.has(nodeId));
  return nodeIds.find((nodeId) => markedIds.includes(nodeId)) ?? nodeIds[0];
}

/** Call this before each rendering. */
export function followWorstProblem(state: PictureState): void {
  const previous = lastState.value;
  lastState.value = state;
  if (previous?.layout !== state.layout) revealedKeys.value = [];
  const drawing = document.querySelector('.flow-drawing');
  if (previous === undefined || !drawing?.parentElement) return;
  if (shouldReveal(previous, state, drawing.parentElement)) revealStart(drawing);
}

/** Shows as much as possible of the marked path, or else of the running services. */
export function revealStart(drawing: Element | undefined): void {
  requestAnimationFrame(() => {
    const picture = drawing?.parentElement;
    const state = lastState.value;
    if (!picture || state === undefined) return;
    picture.scrollTo(0, 0);
    const view = picture.getBoundingClientRect();
    const { boxes, required } = findStart(picture, state);
    const centre = findDensestArea(
      boxes,
      { width: picture.clientWidth, height: picture.clientHeight - 2 * tagRoomPx },
      required,
    );
    if (centre === undefined) return;
    const fitsWidth = boxes.every(({ right }) => right <= view.left + picture.clientWidth);
    const fitsHeight = boxes.every(({ bottom }) => bottom + tagRoomPx <= view.top + picture.clientHeight);
    if (!fitsWidth) picture.scrollLeft = centre.x - view.x - picture.clientWidth / 2;
    if (!fitsHeight) picture.scrollTop = centre.y - view.y - picture.clientHeight / 2;
    revealedPosition.value = getPosition(picture);
    revealedKeys.value = [...new Set([...revealedKeys.value, state.problemKey])];
  });
}

function shouldReveal(previous: PictureState, state: PictureState, picture: Element): boolean {
  if (previous.isOverview !== state.isOverview) return true;
  if (previous.layout.isVertical !== state.layout.isVertical) return true;
  if (getActiveItem() !== undefined) return false;
  const hasScrolled = getPosition(picture) !== revealedPosition.value;
  if (state.path !== '' && state.path !== previous.path) return !hasScrolled || previous.path === '';
  if (state.problemKey === undefined) return !hasScrolled && previous.layout !== state.layout;
  // A picture whose only problem is out of view would look healthy.
  if (previous.problemKey === undefined) return true;
  return !hasScrolled && !revealedKeys.value.includes(state.problemKey);
}

/** The view must include the worst problem unless it is off the marked path, or else the last used item. */
function findStart(
  picture: Element,
  { problemKey }: PictureState,
): { boxes: DOMRect[]; required?: DOMRect | undefined } {
  const measure = (selector: string): DOMRect[] =>
    [...picture.querySelectorAll(selector)].map((item) => item.getBoundingClientRect());
  const marked = measure('.flow-node.flow-marked');
  const problemSelector = `[data-item="${CSS.escape(problemKey ?? '')}"]`;
  const [markedProblem] = measure(`.flow-marked${problemSelector}`);
  if (markedProblem) return { boxes: [markedProblem, ...marked], required: markedProblem };
  if (marked.length > 0) return { boxes: marked };
  const running = measure('.flow-node:not(.flow-topic, .flow-unseen)');
  const boxes = running.length > 0 ? running : measure('.flow-node');
  let [required] = measure(problemSelector);
  if (hasLastStop()) required ??= measure('[tabindex="0"]')[0];
  return { boxes: required ? [required, ...boxes] : boxes, required };
}

function getPosition({ scrollLeft, scrollTop }: Element): string {
  return `${scrollLeft},${scrollTop}`;
}
