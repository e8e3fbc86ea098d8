/** Renders the nodes, the arrows and their labels at the positions of the layout. */

import * as l10n from '@vscode/l10n';
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { classMap } from 'lit-html/directives/class-map.js';
import type { FlowEdge, FlowNode, ServiceNode } from '../../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../../controls/icons.ts';
import { menuItem, withPopover } from '../../controls/moreMenu.ts';
import { inlineStyle } from '../../rendering/inlineStyle.ts';
import { isReadOnly, numbers } from '../../state/state.ts';
import { describeReadOnly } from '../../texts/describeReadOnly.ts';
import { describeLatestReason } from '../describeLatestReason.ts';
import { summarizeReaders } from '../describeReaders.ts';
import {
  assignToService,
  canAssign,
  canMarkAsFalse,
  canOpenCode,
  createTopics,
  markAsFalse,
  openCode,
  openGroup,
  openMessages,
  openPublish,
  openUnresolved,
} from '../flowActions.ts';
import { describeDeadLetterCount } from '../listProblems.ts';
import type { StoppedBox } from '../stoppedBoxes.ts';
import {
  describeEdge,
  describeNode,
  isInferred,
  summarizeNode,
  summarizeReading,
} from './describePicture.ts';
import type { EdgeRoute, NodeBox } from './flowLayout.ts';
import { countDeadLetters, deadLettersKey, edgeKey, nodeKey } from './navigation.ts';
import { splitName } from './splitName.ts';

export interface PictureContext {
  /** The key of the only item that Tab reaches. */
  readonly tabStop: string | undefined;
  /** The keys of the hovered or focused item and its neighbours. */
  readonly highlighted: ReadonlySet<string>;
  /** The keys of the marked path. */
  readonly marked: ReadonlySet<string>;
  /** The node IDs of the topics to which the user has published with Eddy. */
  readonly publishedTopics: ReadonlySet<string>;
  readonly canCreateTopics: boolean;
  readonly nodesById: ReadonlyMap<string, FlowNode>;
  readonly stoppedBoxes: readonly StoppedBox[];
}

interface NodeAction {
  readonly hint: string;
  /** Absent if the action is disabled. The hint is then the reason. */
  readonly run?: () => void;
}

/** Names of topics often share a long prefix, so a long name is cut before its last characters. */
const nameTailLength = 10;
const maxListedGroups = 100;

export function renderNode(node: FlowNode, box: NodeBox, context: PictureContext): TemplateResult {
  const stopped = context.stoppedBoxes.find((item) => item.node.id === node.id);
  if (stopped !== undefined) return renderStoppedBox(stopped, box, context);
  const key = nodeKey(node.id);
  const isMarked = context.marked.has(key);
  const action = findAction(node, context);
  const lines = describeNode(node);
  if (context.publishedTopics.has(node.id)) lines.push(l10n.t('{0} publishes to {1}', 'Eddy', node.name));
  if (isMarked) lines.push(l10n.t('On the marked path'));
  if (action !== undefined) lines.push(action.hint);
  // The tag of the dead letters has its own icon.
  const hasWarningIcon = node.needsAttention && countDeadLetters(node) === 0;
  const isMissing = node.state === 'missing';
  const canPublish = node.state === 'exists';
  const showsCreate = isMissing && action !== undefined;
  // The accessible name must contain the visible text, which the tooltip of a missing topic does not repeat.
  const missingText = showsCreate ? `${summarizeNode(node)} · ${l10n.t('Create')}` : summarizeNode(node);
  const label = isMissing ? lines.toSpliced(1, 0, missingText) : lines;
  const classes = {
    'flow-node': true,
    'flow-topic': node.type === 'topic',
    'flow-foreign': node.type === 'service' && node.origin !== 'code',
    'flow-unseen': node.state !== 'exists' && node.state !== 'running',
    'flow-missing': isMissing,
    'flow-problem': node.needsAttention,
    'flow-marked': isMarked,
    'flow-near': context.highlighted.has(key),
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!canPublish || event.key !== 'Enter' || !event.shiftKey) return;
    event.preventDefault();
    openPublish(node.name);
  };
  return html`<div class=${classMap(classes)} data-item=${key} title=${lines.join('\n')} ${place(box)} @keydown=${denyOnRequest(node)} @contextmenu=${(event: Event) => correctNode(node, event)}>
    <button
      type="button"
      class="flow-face"
      data-stop=${key}
      tabindex=${context.tabStop === key ? 0 : -1}
      aria-label=${label.join('\n')}
      aria-disabled=${action?.run === undefined ? 'true' : nothing}
      aria-keyshortcuts=${canPublish ? 'Shift+Enter' : nothing}
      @click=${action?.run}
      @keydown=${onKeyDown}
    >
      <b>${splitName(node.name).map(renderNameLine)}</b>
      <span class="flow-summary">${hasWarningIcon ? icon('warning', 'warn') : nothing}${summarizeNode(node)}${
        showsCreate ? html` · <span class="link">${l10n.t('Create')}</span>` : nothing
      }</span>
    </button>
    ${canPublish ? renderPublishButton(node.name) : nothing}${renderDenyBadge(node)}${renderTags(node, context)}
  </div>`;
}

/** The box expands to a list, because a box for each group would push the services out of view. */
function renderStoppedBox(
  { node, topic, edges }: StoppedBox,
  box: NodeBox,
  context: PictureContext,
): TemplateResult {
  const key = nodeKey(node.id);
  const classes = {
    'flow-problem': node.needsAttention,
    'flow-marked': edges.some(
      ({ service }) => context.marked.has(nodeKey(service)) && !context.nodesById.has(service),
    ),
    'flow-near': context.highlighted.has(key),
  };
  const items = node.groups
    .slice(0, maxListedGroups)
    .map(({ id }) =>
      menuItem({ label: id, tooltip: l10n.t('Show in Groups'), onPress: () => openGroup(id, topic) }),
    );
  const omittedCount = node.groups.length - items.length;
  if (omittedCount > 0) items.push(html`<p class="muted">${l10n.t('and {0} more', omittedCount)}</p>`);
  const button = html`<button type="button" class="flow-face" id=${node.id} popovertarget="${node.id}-popover" data-stop=${key} tabindex=${context.tabStop === key ? 0 : -1}>
    <b>${splitName(node.name).map(renderNameLine)}</b>
    <span class="flow-summary">${icon('chevron-down')}${l10n.t('Show all')}</span>
  </button>`;
  return html`<div class="flow-node flow-unseen ${classMap(classes)}" data-item=${key} ${place(box)}>${withPopover(node.id, button, html`${items}`)}</div>`;
}

function findAction(node: FlowNode, { canCreateTopics }: PictureContext): NodeAction | undefined {
  if (node.type === 'service') {
    if (canOpenCode(node)) return { hint: l10n.t('Go to code'), run: () => openCode(node.id) };
    const group = node.groups[0]?.id;
    if (group !== undefined)
      return { hint: l10n.t('Show in Groups'), run: () => openGroup(group, undefined) };
    if (node.origin === 'code' || !canAssign(node)) return undefined;
    return { hint: l10n.t('Assign to Service…'), run: () => assignToService(node.id) };
  }
  if (node.state === 'exists')
    return { hint: l10n.t('Open in Messages'), run: () => openMessages(node.name) };
  if (node.state !== 'missing' || node.mismatchedWith !== undefined) return undefined;
  if (isReadOnly.value) return { hint: describeReadOnly(l10n.t('The cluster is read-only.')) };
  if (!canCreateTopics) return undefined;
  return { hint: l10n.t('Create the topic'), run: () => createTopics([node.name]) };
}

function renderNameLine(line: string): TemplateResult {
  const characters = [...line];
  const tail = characters.length > 2 * nameTailLength ? characters.splice(-nameTailLength) : [];
  return html`<span><span class="cut">${characters.join('')}</span>${tail.join('')}</span>`;
}

function renderPublishButton(topic: string): TemplateResult {
  const label = l10n.t('Publish to {0}', topic);
  return html`<button type="button" class="flow-publish" tabindex="-1" aria-label=${label} title="${label} (Shift+Enter)" @click=${() => openPublish(topic)}>${icon('send')}</button>`;
}

function renderDenyBadge(node: FlowNode): TemplateResult | typeof nothing {
  if (!canMarkAsFalse(node)) return nothing;
  const label = l10n.t('Hide as Incorrect…');
  return html`<button type="button" class="flow-deny" tabindex="-1" aria-label=${label} title="${label} (Delete)" @click=${() => markAsFalse(node.id)}>${icon('circle-slash')}</button>`;
}

/** A box without code has no statement to deny, so its correction is an assignment. */
function correctNode(node: FlowNode, event: Event): void {
  if (node.type === 'service' && !canMarkAsFalse(node) && canAssign(node)) {
    event.preventDefault();
    assignToService(node.id);
  } else denyOnRequest(node)(event);
}

/** Returns a listener for a right click and for the Delete key, which is Backspace on a Mac. */
function denyOnRequest(item: FlowNode | FlowEdge): (event: Event) => void {
  return (event) => {
    if (event instanceof KeyboardEvent && event.key !== 'Delete' && event.key !== 'Backspace') return;
    if (!canMarkAsFalse(item)) return;
    event.preventDefault();
    markAsFalse(item.id);
  };
}

/** The tags overlap the lower border, so they do not change the size of the node. */
function renderTags(node: FlowNode, context: PictureContext): TemplateResult | typeof nothing {
  const foldedCount = node.foldedTopics.length;
  const isUnresolved = node.type === 'service' && (node.unresolvedUses?.length ?? 0) > 0;
  const isMismatched = node.type === 'topic' && node.mismatchedWith !== undefined;
  const hasOwnMessages = context.publishedTopics.has(node.id);
  const hasTag = foldedCount > 0 || isInferred(node) || isUnresolved || isMismatched || hasOwnMessages;
  if (!hasTag) return nothing;
  const hasDeadLetters = countDeadLetters(node) > 0;
  const folded = foldedCount === 1 ? l10n.t('+1 topic') : l10n.t('+{0} topics', foldedCount);
  return html`<div class="flow-tags">
    ${hasOwnMessages ? html`<span aria-hidden="true">${l10n.t('your messages')}</span>` : nothing}
    ${isInferred(node) ? html`<span aria-hidden="true">${l10n.t('inferred')}</span>` : nothing}
    ${isUnresolved ? renderUnresolvedTag(node) : nothing}
    ${isMismatched ? html`<span aria-hidden="true">${l10n.t('mismatched')}</span>` : nothing}
    ${hasDeadLetters ? renderDeadLetters(node, context) : nothing}
    ${foldedCount > 0 && !hasDeadLetters ? html`<span aria-hidden="true">${folded}</span>` : nothing}
  </div>`;
}

/** The keyboard reaches the same lines through the table of services. */
function renderUnresolvedTag(service: ServiceNode): TemplateResult {
  const text = l10n.t('unresolved topic');
  if (!canOpenCode(service)) return html`<span aria-hidden="true">${text}</span>`;
  return html`<span aria-hidden="true" class="link" @click=${() => openUnresolved(service.id)}>${text}</span>`;
}

/** If a node has several dead-letter topics, the button opens the one with the most messages. */
function renderDeadLetters(node: FlowNode, { tabStop }: PictureContext): TemplateResult {
  const key = deadLettersKey(node.id);
  const text = describeDeadLetterCount(numbers.value.shortCount(countDeadLetters(node)));
  const [fullest] = node.foldedTopics
    .filter(({ kind }) => kind === 'deadLetter')
    .sort((a, b) => (b.messageCount ?? 0) - (a.messageCount ?? 0));
  const topic = fullest?.name ?? '';
  const hint = [l10n.t('Open {0} in Messages', topic), describeLatestReason(topic)]
    .filter(Boolean)
    .join('\n');
  return html`<button type="button" data-stop=${key} tabindex=${tabStop === key ? 0 : -1} aria-label="${text}. ${hint}" title=${hint} @click=${() => openMessages(topic)}>${icon('warning')}${text}</button>`;
}

export function renderArrow(edge: FlowEdge, route: EdgeRoute, context: PictureContext): TemplateResult {
  const key = edgeKey(edge.id);
  const classes = {
    'flow-arrow': true,
    'flow-long': route.isLong === true,
    'flow-unseen': !edge.isSeen,
    'flow-remembered': edge.lastSeenAt !== undefined && !edge.isUnsubscribed,
    'flow-unsubscribed': edge.isUnsubscribed === true,
    'flow-problem': edge.readings.some((reading) => reading.needsAttention),
    'flow-marked': context.marked.has(key),
    'flow-near': context.highlighted.has(key),
  };
  return svg`<g class=${classMap(classes)} data-item=${key} @click=${() => openEdge(edge, context)} @contextmenu=${denyOnRequest(edge)}>
    <title>${describe(edge, context)}</title>
    <path class="flow-halo" d=${route.line} /><path class="flow-line" d=${route.line} /><path class="flow-head" d=${route.arrowhead} />
  </g>`;
}

/** The label shows the worst group of the edge. */
export function renderLabel(
  edge: FlowEdge,
  box: NodeBox,
  context: PictureContext,
): TemplateResult | typeof nothing {
  const [worst, ...others] = edge.readings;
  if (worst === undefined) return renderLabelWithoutGroup(edge, box, context);
  const key = edgeKey(edge.id);
  const { lag, status } = summarizeReading(worst, others);
  const groupCount = edge.readings.length;
  const detail = status ?? (groupCount > 1 ? l10n.t('worst of {0} groups', groupCount) : undefined);
  const classes = {
    'flow-label': true,
    'flow-problem': worst.needsAttention,
    'flow-near': context.highlighted.has(key),
  };
  const description = `${describe(edge, context)}\n${l10n.t('Show in Groups')}`;
  return html`<div class=${classMap(classes)} ${place(box)}>
    <button
      type="button"
      data-item=${key}
      data-stop=${key}
      tabindex=${context.tabStop === key ? 0 : -1}
      aria-label="${lag} ${detail ?? ''}. ${description}"
      title=${description}
      @click=${() => openEdge(edge, context)}
      @keydown=${denyOnRequest(edge)}
      @contextmenu=${denyOnRequest(edge)}
    >${worst.needsAttention ? icon('warning') : nothing}${lag}${detail === undefined ? nothing : html` <small>${detail}</small>`}</button>
  </div>`;
}

function renderLabelWithoutGroup(
  edge: FlowEdge,
  box: NodeBox,
  context: PictureContext,
): TemplateResult | typeof nothing {
  const { isUnsubscribed = false, readers = [] } = edge;
  const status = summarizeReaders(readers);
  if (status === undefined && !isUnsubscribed) return nothing;
  const key = edgeKey(edge.id);
  const text = isUnsubscribed ? l10n.t('not subscribed') : l10n.t('no group');
  const classes = {
    'flow-label': true,
    'flow-unsubscribed': isUnsubscribed,
    'flow-near': context.highlighted.has(key),
  };
  const description = describe(edge, context);
  return html`<div class=${classMap(classes)} ${place(box)}>
    <button
      type="button"
      data-item=${key}
      data-stop=${key}
      tabindex=${context.tabStop === key ? 0 : -1}
      aria-label="${text}. ${description}"
      title=${description}
      @click=${() => openEdge(edge, context)}
      @keydown=${denyOnRequest(edge)}
      @contextmenu=${denyOnRequest(edge)}
    >${text}${status === undefined ? nothing : html` <small>${status}</small>`}</button>
  </div>`;
}

function describe(edge: FlowEdge, { nodesById }: PictureContext): string {
  const [service, topic] = [nodesById.get(edge.service), nodesById.get(edge.topic)];
  return describeEdge(edge, service?.name ?? '', topic?.name ?? '').join('\n');
}

/** An arrow opens its worst group. Without a group, it opens the place in the code that uses the topic. */
function openEdge({ service, topic, readings }: FlowEdge, { nodesById }: PictureContext): void {
  const [worst] = readings;
  const node = nodesById.get(service);
  if (worst !== undefined) openGroup(worst.groupId, worst.topic);
  else if (node?.type === 'service' && canOpenCode(node)) openCode(service, nodesById.get(topic)?.name);
}

function place({ x, y, width, height }: NodeBox): ReturnType<typeof inlineStyle> {
  return inlineStyle({
    left: `${x - width / 2}px`,
    top: `${y - height / 2}px`,
    width: `${width}px`,
    height: `${height}px`,
  });
}
